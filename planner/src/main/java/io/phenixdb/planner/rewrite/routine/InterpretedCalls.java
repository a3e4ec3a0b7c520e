package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Calls of the user-defined functions that the executor interprets. A function that returns rows
 * gives them as one array, which the statement takes apart:
 *
 * <pre>
 * f(a)        is interpreted(CAST(a AS int))
 * FROM f(a)   is FROM LATERAL (SELECT CAST(r ->> 0 AS int) AS x, ... FROM UNNEST(packed(a)) AS r)
 * </pre>
 *
 * Confined to one statement.
 */
public final class InterpretedCalls {
  private static final String ROW = "$row";
  private static final SqlParserPos NOWHERE = SqlParserPos.ZERO;

  private final PlanningContext context;
  private final RoutineTypes types;

  /** Calls in a statement or in a stored definition. */
  public InterpretedCalls(PlanningContext context, QueryPlanning queries) {
    this.context = context;
    this.types = new RoutineTypes(context, queries);
  }

  /**
   * Whether the body of a function takes the place of its call: it is one query, and runs as its
   * caller does.
   */
  public static boolean isInlined(FunctionDefinition function) {
    FunctionDefinition.Options options = function.traits();
    if (function.language() != FunctionDefinition.Language.SQL
        || options.procedure()
        || options.aggregate() != null
        || options.definer()
        || options.restricted()
        || !options.settings().isEmpty()
        || FunctionDefinition.VOID.equals(function.result())
        || function.parameters().stream().anyMatch(each -> each.mode() != null)) {
      return false;
    }
    return isOneQuery(function.body());
  }

  /** Whether a body in SQL is a single query that locks no rows. */
  public static boolean isOneQuery(String body) {
    return Body.split(body).size() == 1
        && StoredSql.statement(body) instanceof SqlCall query
        && query.isA(SqlKind.QUERY)
        && !Calls.anyIn(query, RowLock.class::isInstance);
  }

  /** See {@link Overloads#meansBuiltIn}. */
  public boolean meansBuiltIn(
      List<FunctionDefinition> candidates,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf) {
    return UserFunctionNames.mayBeBuiltIn(call, context)
        && Overloads.meansBuiltIn(candidates, call, typeOf, types);
  }

  /** The function that a call means among those of its name; see {@link Overloads#choose}. */
  public FunctionDefinition choose(
      List<FunctionDefinition> candidates,
      SqlCall call,
      Function<SqlNode, @Nullable DataType> typeOf) {
    FunctionDefinition chosen = Overloads.choose(candidates, call, typeOf, types);
    context.note(names -> {
      names.use(Reference.to(chosen.id()));
      names.calls.put(
          call.getOperator(),
          new ResolvedNames.Overload(
              chosen,
              call.getOperator() instanceof SqlUnresolvedFunction
                  ? Overloads.casts(chosen, call, typeOf, types)
                  : Map.of()));
    });
    return Polymorphism.isOf(chosen) ? Polymorphism.instance(chosen, call, typeOf) : chosen;
  }

  /** The value of a call in an expression; for a function that returns rows, a call of UNNEST. */
  public SqlNode value(FunctionDefinition function, SqlCall call) {
    DeclaredType result = result(function, call);
    DataType type =
        switch (result) {
          case DeclaredType.Scalar scalar -> scalar.type();
          // A record of unknown columns comes as its text.
          case DeclaredType.Row row when row.fields().isEmpty() -> DataType.VARCHAR;
          case DeclaredType.Row row when function.outputs().size() == 1 ->
              row.fields().getFirst().type();
          case DeclaredType.Row row -> DataType.of(row.asValue());
        };
    if (!function.rows()) {
      return call(function, InterpretedFunction.Shape.VALUE, type, call);
    }
    SqlNode values = call(function, InterpretedFunction.Shape.VALUES, DataType.array(type), call);
    return FunctionOperator.call("unnest", call.getParserPosition(), List.of(values));
  }

  /** The records of a call as an array of a row type; null if the function declares its columns. */
  public @Nullable SqlNode records(FunctionDefinition function, SqlCall call, RowType type) {
    return result(function, call).equals(DeclaredType.Row.RECORD)
        ? call(function, InterpretedFunction.Shape.VALUES, DataType.array(DataType.of(type)), call)
        : null;
  }

  /** The rows of a call in FROM, as a query. */
  public SqlNode rows(FunctionDefinition function, SqlCall call) {
    String name = function.name().name();
    DeclaredType result = result(function, call);
    List<DeclaredType.Field> fields =
        switch (result) {
          case DeclaredType.Scalar scalar -> List.of(new DeclaredType.Field(name, scalar.type()));
          case DeclaredType.Row row -> row.fields();
        };
    if (fields.isEmpty()) {
      throw StatementErrors.at(
          call,
          SqlState.SYNTAX_ERROR,
          name + " returns records, so it needs a column definition list",
          "write " + name + "(...) AS t (a INT, b TEXT)");
    }
    List<String> names = Trees.numbered("f", fields.size());
    List<SqlNode> items = new ArrayList<>();
    List<RowType.Field> packed = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      DataType type = fields.get(i).type();
      items.add(Trees.as(Trees.cast(Trees.name(ROW, names.get(i)), type), fields.get(i).name()));
      packed.add(new RowType.Field(names.get(i), type));
    }
    // UNNEST makes a column of each field of a row.
    DataType first = fields.getFirst().type();
    DataType element =
        fields.size() == 1 && first.row() == null ? first : DataType.of(RowType.of(packed));
    SqlNode all = call(function, InterpretedFunction.Shape.VALUES, DataType.array(element), call);
    return Selects.of(
        items, Trees.as(SqlStdOperatorTable.UNNEST.createCall(NOWHERE, all), ROW, names), null);
  }

  private DeclaredType result(FunctionDefinition function, SqlCall call) {
    if (function.isOfTriggers()) {
      throw StatementErrors.unsupported(call, function.name().name() + " is for triggers", null);
    }
    if (function.traits().procedure()) {
      throw StatementErrors.at(
          call,
          SqlState.WRONG_OBJECT_TYPE,
          function.name().name() + " is a procedure",
          "run it with CALL");
    }
    return types.result(function);
  }

  private SqlNode call(
      FunctionDefinition function, InterpretedFunction.Shape shape, DataType type, SqlCall call) {
    return new InterpretedCall(function(function, shape), type)
        .createCall(call.getParserPosition(), arguments(function, call));
  }

  /** A function as this statement calls it; 42501 when the user may not. */
  public InterpretedFunction function(
      FunctionDefinition function, InterpretedFunction.Shape shape) {
    new AccessCheck(context).requireFunction(function);
    DefinitionScope scope = context.inside(function).definition();
    return new InterpretedFunction(
        function,
        shape,
        scope == null ? null : new InterpretedFunction.Site(context.user(), scope.schemas()));
  }

  /** The arguments of a call, in the order and the types of the function's inputs. */
  public List<SqlNode> arguments(FunctionDefinition function, SqlCall call) {

    List<SqlNode> given =
        Overloads.arguments(function, call, sql -> StoredExpression.defaultOf(function, sql));
    return IntStream.range(0, given.size())
        .mapToObj(i ->
            RoutineTypes.isRecord(function.inputs().get(i).type())
                ? given.get(i)
                : Trees.cast(given.get(i), types.scalar(function.inputs().get(i).type())))
        .toList();
  }
}
