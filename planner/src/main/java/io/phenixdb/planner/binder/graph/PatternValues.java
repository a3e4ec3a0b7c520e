package io.phenixdb.planner.binder.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.rewrite.graph.ElementKeys;
import io.phenixdb.planner.rewrite.graph.ElementKind;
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
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** The values that the expressions of one scope have read so far. Each gets one column. */
final class PatternValues {
  private static final String VALUE = "value";

  private final PatternContext context;
  private final ElementTables tables;
  private final Map<List<Object>, PatternValue> known = new LinkedHashMap<>();

  private final Map<Counter, RexInputRef> counters = new EnumMap<>(Counter.class);

  /** A number, from 1, that no table has. */
  enum Counter {
    MATCH,
    /** The rows of one match. */
    ROW
  }

  PatternValues(PatternContext context) {
    this.context = context;
    this.tables = context.tables();
  }

  List<PatternValue> all() {
    return List.copyOf(known.values());
  }

  RexInputRef counter(Counter counter) {
    ExpressionBinder binder = context.binder();
    return counters.computeIfAbsent(
        counter, _ -> binder.algebra().newColumn(binder.make().type(DataType.BIGINT, false)));
  }

  /** A counter, or null if no expression reads it. */
  @Nullable RexInputRef findCounter(Counter counter) {
    return counters.get(counter);
  }

  /** Whether some columns include one of these values. */
  boolean defineAny(ImmutableBitSet ids) {
    return Stream.concat(
            known.values().stream().map(PatternValue::reference), counters.values().stream())
        .anyMatch(column -> ids.get(column.getIndex()));
  }

  /** Whether some columns include a value that exists only once the matches have become rows. */
  boolean includeRowValue(ImmutableBitSet ids) {
    return Stream.concat(
            known.values().stream()
                .filter(value ->
                    value.element() instanceof ElementVariable each && each.iterates != null)
                .map(PatternValue::reference),
            counters.values().stream())
        .anyMatch(column -> ids.get(column.getIndex()));
  }

  /** A property, which is NULL in the tables that lack it. 42703 if all with fitting labels do. */
  Column property(ElementVariable element, String name, SqlNode place) {
    List<Object> meaning = List.of("property", name);
    List<Object> key = List.of(element, meaning);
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
          key, inCommonType(element, sampled, meaning, syntax(element.kind, name, place), place));
    }
    return requireNonNull(known.get(key)).column().named(name);
  }

  private boolean has(ElementVariable element, int table, String property) {
    return tables.property(element.kind, table, property) != null;
  }

  private ElementSyntax syntax(ElementKind kind, String name, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    return (alias, position) -> {
      TableDefinition table = tables.table(kind, position);
      if (!(tables.property(kind, position, name) instanceof Property property)) {
        return SqlLiteral.createNull(names.position());
      }
      return property.expressionSql() instanceof String expression
          ? StoredExpression.of(
              table.id(),
              expression,
              tree -> Calls.withNames(tree, column -> names.name(alias, column.names.getLast())))
          : names.column(alias, table, property.column());
    };
  }

  /** Values without a common type are read as texts. */
  private PatternValue inCommonType(
      ElementVariable element,
      List<Integer> sampled,
      Object meaning,
      ElementSyntax syntax,
      SqlNode place) {
    try {
      return ofElement(element, sampled, meaning, syntax, place);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.DATATYPE_MISMATCH) {
        throw e;
      }
      return ofElement(
          element,
          sampled,
          List.of("text", meaning),
          (alias, table) -> Trees.cast(syntax.in(alias, table), DataType.VARCHAR),
          place);
    }
  }

  /**
   * Another value of an element.
   *
   * @param meaning is equal for the same value
   */
  RexNode of(ElementVariable element, Object meaning, ElementSyntax syntax, SqlNode place) {
    return value(element, meaning, syntax, place).reference();
  }

  private PatternValue value(
      ElementVariable element, Object meaning, ElementSyntax syntax, SqlNode place) {
    return known.computeIfAbsent(
        List.of(element, meaning),
        _ ->
            ofElement(
                element,
                element.tables.isEmpty() ? tables.all(element.kind) : element.tables,
                meaning,
                syntax,
                place));
  }

  /** The value that another element has, of this element. */
  RexNode like(PatternValue other, ElementVariable element, SqlNode place) {
    DataType type = other.type();
    return of(
        element,
        List.of(other.meaning(), type),
        (alias, table) -> Trees.cast(other.syntax().in(alias, table), type),
        place);
  }

  /** The element itself, as JSON. */
  PatternValue json(ElementVariable element, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    ElementSyntax json =
        new ElementJson(tables, element.kind, names, name -> syntax(element.kind, name, place));
    return value(element, "json", json, place);
  }

  /** The identifier of an element in a type. */
  RexNode key(ElementVariable element, DataType type, SqlNode place) {
    Names names = new Names(place.getParserPosition());
    return of(
        element,
        List.of("key", type),
        (alias, table) -> {
          ElementKeys keys = new ElementKeys(tables);
          SqlNode value = keys.identifier(element.kind, table, alias, names);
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
    return inTable(
        element,
        table,
        List.of("key", column),
        (alias, _) ->
            key.isEmpty()
                ? names.name(alias, HiddenColumns.ROW_ID)
                : names.column(alias, tables.table(element.kind, table), key.get(column)),
        place);
  }

  /** A value of the elements of one table, which is NULL for others. */
  RexNode inTable(
      ElementVariable element, int table, Object meaning, ElementSyntax syntax, SqlNode place) {
    return of(
        element,
        List.of(table, meaning),
        (alias, own) ->
            own == table ? syntax.in(alias, own) : SqlLiteral.createNull(place.getParserPosition()),
        place);
  }

  /** The position of an element's table in its graph. */
  RexNode table(ElementVariable element, SqlNode place) {
    return of(element, "table", (_, table) -> Trees.number(table), place);
  }

  private PatternValue ofElement(
      ElementVariable element,
      List<Integer> sampled,
      Object meaning,
      ElementSyntax syntax,
      SqlNode place) {
    Names names = new Names(place.getParserPosition());
    List<SqlNode> branches = new ArrayList<>();
    for (int table : sampled) {
      branches.add(
          SelectBuilder.select(names.as(syntax.in(element.name, table), VALUE))
              .from(context.table(element, table, names))
              .build());
    }
    if (branches.isEmpty()) {
      branches.add(SelectBuilder.select(Trees.nullOf(DataType.VARCHAR)).build());
    } else if (element.iterates != null || element.previousOf != null) {
      // The elements of an array may be NULL, and the first edge has no previous one.
      branches.add(SelectBuilder.select(SqlLiteral.createNull(names.position())).build());
    }
    BoundQuery query = context.described(Trees.unionAll(branches));
    Relation sample = context.binder().algebra().relation(query.rel());
    BoundQuery.Output output = query.columns().getFirst();
    return new PatternValue(
        element,
        meaning,
        syntax,
        sample,
        new Column(
            VALUE, sample.column(0), output.origin(), null, output.computed(), output.domainId()));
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
                  column,
                  (_, _) -> Trees.name(link.pathAlias(), column),
                  sample,
                  new Column(VALUE, sample.column(0)));
            })
        .reference();
  }
}
