package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementTables;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.rewrite.graph.PathExpandFunction;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/** The values that the expressions of one scope have read so far. Each gets one column. */
final class PatternValues {
  private static final String VALUE = "value";

  private final PatternContext context;
  private final ElementTables tables;
  private final Map<List<Object>, PatternValue> known = new LinkedHashMap<>();

  PatternValues(PatternContext context) {
    this.context = context;
    this.tables = context.tables();
  }

  List<PatternValue> all() {
    return List.copyOf(known.values());
  }

  /** A property, which is NULL in the tables that lack it. 42703 if all with fitting labels do. */
  Column property(ElementVariable element, String name, SqlNode place) {
    List<Object> key = List.of(element, "property", name);
    if (!known.containsKey(key)) {
      List<Integer> sampled = new ArrayList<>(element.tables);
      if (sampled.stream().noneMatch(table -> has(element, table, name))) {
        sampled.addAll(element.labelled);
      }
      if (sampled.stream().noneMatch(table -> has(element, table, name))) {
        throw StatementErrors.at(
            place,
            SqlState.UNDEFINED_COLUMN,
            "no %s that %s can be has a property \"%s\""
                .formatted(element.kind.word(), element.name, name));
      }
      known.put(
          key, inCommonType(element, sampled, table -> syntax(element, table, name, place), place));
    }
    return requireNonNull(known.get(key)).column().named(name);
  }

  private boolean has(ElementVariable element, int table, String property) {
    return tables.property(element.kind, table, property) != null;
  }

  private SqlNode syntax(ElementVariable element, int position, String name, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    TableDefinition table = tables.table(element.kind, position);
    if (!(tables.property(element.kind, position, name) instanceof Property property)) {
      return SqlLiteral.createNull(names.position());
    }
    return property.expressionSql() instanceof String expression
        ? StoredExpression.of(
            table.id(),
            expression,
            tree ->
                Calls.withNames(tree, column -> names.name(element.name, column.names.getLast())))
        : names.column(element.name, table, property.column());
  }

  /** Values without a common type are read as texts. */
  private PatternValue inCommonType(
      ElementVariable element, List<Integer> sampled, IntFunction<SqlNode> syntax, SqlNode place) {
    try {
      return ofElement(element, sampled, syntax, place);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATATYPE_MISMATCH) {
        throw e;
      }
      return ofElement(
          element, sampled, table -> Trees.cast(syntax.apply(table), DataType.VARCHAR), place);
    }
  }

  /**
   * Another value of an element.
   *
   * @param meaning is equal for the same value
   */
  RexNode of(ElementVariable element, Object meaning, IntFunction<SqlNode> syntax, SqlNode place) {
    return known
        .computeIfAbsent(
            List.of(element, meaning),
            _ ->
                ofElement(
                    element,
                    element.tables.isEmpty() ? tables.all(element.kind) : element.tables,
                    syntax,
                    place))
        .reference();
  }

  /** The identifier of an element in a type. */
  RexNode key(ElementVariable element, DataType type, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    return of(
        element,
        List.of("key", type),
        table -> {
          ElementKeys keys = new ElementKeys(tables);
          SqlNode value = keys.identifier(element.kind, table, element.name, names);
          return keys.commonType(element.kind, List.of(table)).equals(type)
              ? value
              : names.text(value);
        },
        place);
  }

  /** One column of the key of a table, which is NULL for an element of another table. */
  RexNode keyColumn(ElementVariable element, int table, int column, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    List<Integer> key = tables.key(element.kind, table);
    return of(
        element,
        List.of("key", table, column),
        own ->
            own != table
                ? SqlLiteral.createNull(names.position())
                : key.isEmpty()
                    ? names.name(element.name, HiddenColumns.ROW_ID)
                    : names.column(
                        element.name, tables.table(element.kind, table), key.get(column)),
        place);
  }

  /** The position of an element's table in its graph. */
  RexNode table(ElementVariable element, SqlNode place) {
    return of(element, "table", Trees::number, place);
  }

  private PatternValue ofElement(
      ElementVariable element, List<Integer> sampled, IntFunction<SqlNode> syntax, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    List<SqlNode> branches =
        sampled.stream()
            .<SqlNode>map(table ->
                SelectBuilder.select(names.as(syntax.apply(table), VALUE))
                    .from(context.table(element, table, names))
                    .build())
            .toList();
    BoundQuery query =
        context.described(
            branches.isEmpty()
                ? SelectBuilder.select(Trees.nullOf(DataType.VARCHAR)).build()
                : Trees.unionAll(branches));
    Relation sample = context.binder().algebra().relation(query.rel());
    BoundQuery.Output output = query.columns().getFirst();
    return new PatternValue(
        element,
        syntax,
        sample,
        new Column(VALUE, sample.column(0), output.origin(), null, output.computed()));
  }

  /** A column of the paths of a link. */
  RexNode ofPath(PatternLink link, PathOutput output) {
    return ofPath(
        link,
        requireNonNull(link.path()).demands().column(output),
        output.type(),
        output.nullable());
  }

  /** The number of edges of the paths of a link. */
  RexNode length(PatternLink link) {
    return ofPath(link, PathExpandFunction.LENGTH, DataType.INTEGER, false);
  }

  private RexNode ofPath(PatternLink link, String column, DataType type, boolean nullable) {
    return known
        .computeIfAbsent(
            List.of(link.pathAlias(), column),
            _ -> {
              Algebra algebra = context.binder().algebra();
              Relation sample =
                  algebra.withoutRows(
                      List.of(algebra.newColumn(context.binder().make().type(type, nullable))));
              return new PatternValue(
                  null,
                  _ -> Trees.name(link.pathAlias(), column),
                  sample,
                  new Column(VALUE, sample.column(0)));
            })
        .reference();
  }
}
