package io.phenixdb.planner.statement.definition;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.rewrite.routine.Polymorphism;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.PlanningLimits;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * A stored text with the binder's findings. Confined to one statement.
 *
 * @param context in which it was bound
 */
public record ResolvedText(
    StoredText text, SqlNode tree, ResolvedNames names, PlanningContext context) {
  /** Binds a text; raises what a statement with it would. */
  static ResolvedText of(StoredText text, PlanningContext context, QueryPlanning queries) {
    SqlNode tree = parse(text);
    ResolvedNames names =
        PlanningLimits.within(
            text.sql().length(),
            PhenixParser.depth(tree),
            () -> queries.in(context).resolvedNames(asQuery(text, tree, context, queries)));
    DataType target = text.kind().isView() ? null : text.target(context.catalog());
    for (SqlLiteral literal : Calls.find(tree, SqlLiteral.class, _ -> true)) {
      // Columns of different types may share the text of a default, and so its binding.
      if (names.literals.get(literal.getParserPosition()) instanceof DataType type
          && !type.equals(target)) {
        type.parts()
            .filter(part -> part.definedId() != 0)
            .forEach(part -> names.use(Reference.to(part.definedId())));
      }
    }
    return new ResolvedText(text, tree, names, context);
  }

  /** The findings as the catalog stores them. */
  public Binding binding() {
    return new Binding(text.ownerId(), text.sql(), List.copyOf(names.references));
  }

  /** How many names are columns of the row that the text is evaluated for. */
  public long ownRowUses() {
    return names.parts.values().stream()
        .flatMap(Set::stream)
        .filter(ResolvedNames.Part::ofOwnRow)
        .count();
  }

  /** The names and types of its result. */
  List<ResolvedNames.Output> shape() {
    return names.result;
  }

  /** The syntax tree of a text. */
  static SqlNode parse(StoredText text) {
    String sql = text.sql();
    return switch (text.kind()) {
      case VIEW, MATERIALIZED_VIEW, CONTINUOUS_AGGREGATE -> StoredSql.query(sql);
      case BODY -> StoredSql.statement(sql);
      case SIGNATURE ->
          Polymorphism.is(sql)
                  || sql.contains("%")
                  || sql.equals(FunctionDefinition.VOID)
                  || sql.equalsIgnoreCase(FunctionDefinition.RECORD)
              ? Trees.type(DataType.VARCHAR)
              : StoredSql.type(sql);
      default -> StoredSql.expression(sql);
    };
  }

  /** A query in which the names of a text mean what they mean in its definition. */
  public static SqlNode asQuery(
      StoredText text, SqlNode tree, PlanningContext context, QueryPlanning queries) {
    if (text.kind().isView()) {
      return tree;
    }
    SqlNode value =
        text.target(context.catalog()) instanceof DataType type ? Assigned.to(type, tree) : tree;
    return switch (text.owner(context.catalog())) {
      case TableDefinition table when text.kind() == Kind.TRIGGER ->
          over(List.of(TriggerFunctions.NEW, TriggerFunctions.OLD), table, tree);
      case TableDefinition table when text.kind() != Kind.DEFAULT ->
          select(value, row(table, table.name().name()));
      case ViewDefinition view -> select(value, row(view, view.name().name()));
      case TypeDefinition domain when text.kind() == Kind.DOMAIN_CHECK ->
          select(
              value,
              Trees.as(
                  select(Trees.nullOf(domain.type()), null),
                  "$domain",
                  List.of(TypeDefinition.VALUE)));
      case FunctionDefinition function when text.kind() == Kind.BODY ->
          select(
              Trees.apply(SqlStdOperatorTable.EXISTS, tree),
              parameters(function, new RoutineTypes(context, queries.in(context))));
      // A function may return the rows of a view, which is no type.
      case FunctionDefinition _ when tree instanceof SqlDataTypeSpec type ->
          type.getTypeNameSpec() instanceof SqlUserDefinedTypeNameSpec
                  && context.find(type.getTypeName().names, context.catalog()::view) != null
              ? select(Trees.number(1), type.getTypeName())
              : select(
                  Trees.apply(
                      SqlStdOperatorTable.CAST, SqlLiteral.createNull(SqlParserPos.ZERO), type),
                  null);
      default -> select(value, null);
    };
  }

  /** A query in which an expression sees a row of a table under each of some names. */
  static SqlNode over(List<String> rows, TableDefinition table, SqlNode expression) {
    SqlNode query = select(expression, rows.isEmpty() ? null : row(table, rows.getFirst()));
    return rows.size() > 1 ? over(rows.subList(1, rows.size()), table, query) : query;
  }

  private static @Nullable SqlNode parameters(FunctionDefinition function, RoutineTypes types) {
    List<SqlNode> items = new ArrayList<>();
    int number = 0;
    for (FunctionDefinition.Parameter parameter : function.inputs()) {
      SqlNode value = Trees.nullOf(types.scalar(parameter.type()));
      Stream.of("$" + ++number, parameter.name())
          .filter(name -> !name.isEmpty())
          .forEach(name -> items.add(Trees.as(value, name)));
    }
    return items.isEmpty() ? null : Trees.as(Selects.of(items, null, null), function.name().name());
  }

  private static SqlNode row(SchemaMember table, String alias) {
    return Trees.as(
        OnlyName.withPartitions(
            new SqlIdentifier(Trees.name(table.name()).names, ResolvedNames.OWN_ROW)),
        alias);
  }

  private static SqlNode select(SqlNode item, @Nullable SqlNode from) {
    return Selects.of(List.of(Trees.as(item, "value")), from, null);
  }
}
