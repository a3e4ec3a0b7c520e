package io.phenixdb.planner.routine;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.query.QueryPlanning;
import io.phenixdb.planner.resolve.NameQualifier;
import io.phenixdb.planner.resolve.UserFunctionNames;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Calls of functions that users have defined, as what their bodies say:
 *
 * <pre>
 * add1(a)       is CAST(CAST(a AS int) + 1 AS int)
 * name_of(a)    is (SELECT result.value FROM (SELECT CAST(a AS int) AS p0) AS arguments,
 *                     LATERAL (SELECT name FROM t WHERE id = arguments.p0 LIMIT 1) AS result (value))
 * FROM f(a)     is FROM LATERAL (the same without LIMIT) AS f (columns)
 * </pre>
 *
 * Arguments that name columns are computed outside of a body with tables, where the names could
 * mean others. Confined to one statement.
 */
public final class FunctionCalls {
  private static final String ARGUMENTS = "$arguments";
  private static final String RESULT = "$result";
  private static final int MAX_DEPTH = 40;

  private final PlanningContext context;
  private final Function<SqlNode, List<String>> columns;
  private final QueryPlanning queries;
  private final InterpretedCalls interpreted;
  private int depth;

  /**
   * Calls in a statement.
   *
   * @param columns tells the columns of a query
   */
  public FunctionCalls(
      PlanningContext context, Function<SqlNode, List<String>> columns, QueryPlanning queries) {
    this.queries = queries;
    this.interpreted = new InterpretedCalls(context, queries);
    this.context = context;
    this.columns = columns;
  }

  /** The function that users have defined under the name of a call, or null. */
  public @Nullable FunctionDefinition find(SqlNode node) {
    List<FunctionDefinition> candidates = UserFunctionNames.candidates(node, context);
    return candidates.isEmpty()
        ? null
        : interpreted.choose(candidates, (SqlCall) node, this::evidentType);
  }

  /** The type of a literal or a cast; null for anything else. */
  private @Nullable DataType evidentType(SqlNode value) {
    return switch (value) {
      case SqlNumericLiteral number ->
          number.isInteger() ? DataType.INTEGER : DataType.decimal(38, 16);
      case SqlLiteral literal when literal.getValue() instanceof Boolean -> DataType.BOOLEAN;
      case SqlCall cast when cast.getKind() == SqlKind.CAST -> queries.type(cast.operand(1));
      default -> null;
    };
  }

  /**
   * Rewrites what a call has become, which may hold further calls.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 54001 for a function that calls itself
   */
  public @Nullable SqlNode within(FunctionDefinition function, SqlNode body, SqlShuttle rewriting) {
    if (++depth > MAX_DEPTH) {
      throw StatementErrors.at(
          null,
          SqlState.STATEMENT_TOO_COMPLEX,
          "function " + function.name().name() + " calls itself: write WITH RECURSIVE");
    }
    try {
      return body.accept(rewriting);
    } finally {
      depth--;
    }
  }

  /** The value of a call in an expression. */
  public SqlNode value(FunctionDefinition function, SqlCall call) {
    if (!InterpretedCalls.isInlined(function)) {
      return interpreted.value(function, call);
    }
    if (function.rows() || function.isOfTriggers() || function.result() == null) {
      throw StatementErrors.unsupported(
          call,
          function.name().name()
              + (function.isOfTriggers() ? " is for triggers" : " returns rows: it stands in FROM"),
          null);
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> arguments = arguments(function, call);
    SqlNode body = body(function);
    boolean plain = isPlain(body);
    SqlNode value;
    if (plain && mayRepeat(arguments)) {
      SqlNode expression = ((SqlSelect) body).getSelectList().get(0);
      value = with(function, arguments, Set.of()).in(unnamed(expression));
    } else {
      value = new Bound(function, arguments, position).value(plain ? body : first(body));
    }
    value = cast(function, value, function.result(), position);
    return function.strict() ? whenKnown(arguments, value, position) : value;
  }

  /** The rows of a call in FROM, with an alias and names for their columns. */
  public SqlNode rows(FunctionDefinition function, SqlCall call) {
    if (!InterpretedCalls.isInlined(function)) {
      return interpreted.rows(function, call);
    }
    SqlParserPos position = call.getParserPosition();
    List<SqlNode> arguments = arguments(function, call);
    SqlNode body = body(function);
    SqlNode rows =
        new Bound(function, arguments, position).rows(function.rows() ? body : first(body));
    List<SqlNode> operands = new ArrayList<>();
    operands.add(SqlStdOperatorTable.LATERAL.createCall(position, rows));
    operands.add(new SqlIdentifier(function.name().name(), position));
    boolean scalar =
        function.result() != null && !isRelation(function.result(), context.inside(function));
    if (scalar) {
      operands.add(new SqlIdentifier(function.name().name(), position));
    }
    return SqlStdOperatorTable.AS.createCall(position, operands);
  }

  private static boolean isRelation(String type, PlanningContext context) {
    List<String> names = List.of(type.toLowerCase(java.util.Locale.ROOT).split("\\."));
    return context.find(names, context.catalog()::table) != null
        || context.find(names, context.catalog()::view) != null;
  }

  private static SqlSelect select(
      List<SqlNode> items, @Nullable SqlNode from, SqlParserPos position) {
    return new SqlSelect(
        position,
        null,
        new SqlNodeList(items, position),
        from,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private SqlNode body(FunctionDefinition function) {
    List<String> parameters = function.parameters().stream().map(Parameter::name).toList();
    return qualified(function, FunctionBody.parse(function.body(), parameters));
  }

  /** A part of a function's definition with full names, which no WITH of the caller can capture. */
  private SqlNode qualified(FunctionDefinition function, SqlNode part) {
    return new NameQualifier(context.inside(function)).qualify(part);
  }

  /** The arguments in the types and order of the parameters. */
  private List<SqlNode> arguments(FunctionDefinition function, SqlCall call) {
    List<Parameter> parameters = function.parameters();
    SqlNode[] values = new SqlNode[parameters.size()];
    SqlParserPos position = call.getParserPosition();
    for (int i = 0; i < call.operandCount(); i++) {
      SqlNode operand = call.operand(i);
      int index = i;
      if (operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
        SqlCall named = (SqlCall) operand;
        String name = ((SqlIdentifier) named.operand(1)).getSimple();
        index = parameters.stream().map(Parameter::name).toList().indexOf(name);
        operand = named.operand(0);
      }
      if (index < 0 || index >= values.length || values[index] != null) {
        throw wrongArguments(function, call);
      }
      values[index] = operand;
    }
    List<SqlNode> typed = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      String otherwise = parameters.get(i).defaultSql();
      if (values[i] == null && otherwise == null) {
        throw wrongArguments(function, call);
      }
      SqlNode value =
          values[i] == null
              ? qualified(function, PhenixParser.parseExpression(Objects.requireNonNull(otherwise)))
              : values[i];
      String type = parameters.get(i).type();
      typed.add(isOf(value, type) ? value : cast(function, value, type, position));
    }
    return typed;
  }

  /** Whole numbers need no cast, and stay numbers that functions take as their digits. */
  private static boolean isOf(SqlNode value, String type) {
    return value instanceof SqlNumericLiteral number
        && number.isInteger()
        && type.matches("(?i)int|integer|int4");
  }

  private static SqlNode unwrapped(SqlNode argument) {
    return argument.getKind() == SqlKind.CAST ? ((SqlCall) argument).operand(0) : argument;
  }

  private static RuntimeException wrongArguments(FunctionDefinition function, SqlCall call) {
    List<String> parameters = new ArrayList<>();
    function.parameters().forEach(p -> parameters.add((p.name() + " " + p.type()).strip()));
    return StatementErrors.at(
        call,
        SqlState.UNDEFINED_FUNCTION,
        "the arguments do not fit "
            + function.name().name()
            + "("
            + String.join(", ", parameters)
            + ")");
  }

  /** {@code CAST(value AS type)}. */
  public static SqlNode cast(SqlNode value, String type, SqlParserPos position) {
    SqlCall cast = (SqlCall) PhenixParser.parseExpression("CAST(NULL AS " + type + ")");
    SqlDataTypeSpec target = cast.operand(1);
    return cast.getOperator().createCall(position, value, target);
  }

  /** A cast to a type that a function declares. */
  private SqlNode cast(
      FunctionDefinition function, SqlNode value, String type, SqlParserPos position) {
    SqlCall cast = (SqlCall) cast(value, type, position);
    return cast.getOperator().createCall(position, value, qualified(function, cast.operand(1)));
  }

  private static SqlNode whenKnown(List<SqlNode> arguments, SqlNode value, SqlParserPos position) {
    return arguments.stream()
        .map(argument -> SqlStdOperatorTable.IS_NULL.createCall(position, argument))
        .reduce((a, b) -> SqlStdOperatorTable.OR.createCall(position, a, b))
        .<SqlNode>map(missing ->
            new SqlCase(
                position,
                null,
                SqlNodeList.of(missing),
                SqlNodeList.of(SqlLiteral.createNull(position)),
                value))
        .orElse(value);
  }

  /** Whether a body is one expression that reads no table. */
  private static boolean isPlain(SqlNode body) {
    return body instanceof SqlSelect select
        && select.getFrom() == null
        && select.getWhere() == null
        && select.getSelectList().size() == 1
        && !contains(select.getSelectList(), SqlSelect.class);
  }

  /** Whether arguments may be written several times: they are short and always the same. */
  private static boolean mayRepeat(List<SqlNode> arguments) {
    return arguments.stream()
        .allMatch(argument -> {
          SqlNode value = unwrapped(argument);
          return value instanceof SqlIdentifier
              || value instanceof SqlLiteral
              || value instanceof SqlDynamicParam;
        });
  }

  private static boolean contains(SqlNode node, Class<? extends SqlNode> wanted) {
    boolean[] found = {false};
    node.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            found[0] |= wanted.isInstance(call);
            return found[0] ? null : super.visit(call);
          }

          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            found[0] |= wanted.isInstance(name);
            return null;
          }
        });
    return found[0];
  }

  private static SqlNode unnamed(SqlNode item) {
    return item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
  }

  /** A query's first row. */
  private static SqlNode first(SqlNode query) {
    SqlParserPos position = query.getParserPosition();
    SqlNode one = SqlLiteral.createExactNumeric("1", position);
    if (query instanceof SqlOrderBy ordered) {
      return ordered.fetch != null
          ? ordered
          : new SqlOrderBy(position, ordered.query, ordered.orderList, ordered.offset, one);
    }
    return new SqlOrderBy(position, query, SqlNodeList.EMPTY, null, one);
  }

  private NamedValues with(
      FunctionDefinition function, List<SqlNode> values, Set<String> ofTables) {
    Map<String, SqlNode> named = new HashMap<>();
    Map<String, SqlNode> counts = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      SqlNode value = values.get(i);
      for (String name : List.of(function.parameters().get(i).name(), "$" + (i + 1))) {
        named.put(name, value);
        counts.put(name, unwrapped(value));
      }
    }
    named.remove("");
    return new NamedValues(named, counts, function.name().name(), ofTables);
  }

  /** A body with its arguments. */
  private final class Bound {
    private final FunctionDefinition function;
    private final List<SqlNode> arguments;
    private final SqlParserPos position;
    private final boolean outside;

    Bound(FunctionDefinition function, List<SqlNode> arguments, SqlParserPos position) {
      this.function = function;
      this.arguments = arguments;
      this.position = position;
      this.outside =
          !mayRepeat(arguments)
              || arguments.stream()
                  .anyMatch(each -> contains(unwrapped(each), SqlIdentifier.class));
    }

    private SqlNode body(SqlNode query) {
      List<SqlNode> values = arguments;
      if (outside) {
        values = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
          values.add(new SqlIdentifier(List.of(ARGUMENTS, "p" + i), position));
        }
      }
      return with(function, values, ofTables(query)).in(query);
    }

    /** The scalar subquery of a query of one row. */
    SqlNode value(SqlNode query) {
      SqlNode body = body(query);
      SqlIdentifier value = new SqlIdentifier(List.of(RESULT, "value"), position);
      SqlNode result =
          SqlStdOperatorTable.AS.createCall(
              position,
              outside ? SqlStdOperatorTable.LATERAL.createCall(position, body) : body,
              new SqlIdentifier(RESULT, position),
              new SqlIdentifier("value", position));
      return SqlStdOperatorTable.SCALAR_QUERY.createCall(
          position, select(List.of(value), from(result), position));
    }

    /** All rows, in the types that RETURNS TABLE declares. */
    SqlNode rows(SqlNode query) {
      SqlNode body = body(query);
      if (!outside && function.columns().isEmpty()) {
        return body;
      }
      List<SqlNode> named = new ArrayList<>();
      named.add(outside ? SqlStdOperatorTable.LATERAL.createCall(position, body) : body);
      named.add(new SqlIdentifier(RESULT, position));
      List<SqlNode> items = new ArrayList<>();
      for (Parameter column : function.columns()) {
        SqlIdentifier name = new SqlIdentifier(column.name(), position);
        SqlNode value = new SqlIdentifier(List.of(RESULT, column.name()), position);
        named.add(name);
        items.add(
            SqlStdOperatorTable.AS.createCall(
                position, cast(function, value, column.type(), position), name));
      }
      if (items.isEmpty()) {
        items.add(SqlIdentifier.star(List.of(RESULT, ""), position, List.of(position, position)));
      }
      return select(items, from(SqlStdOperatorTable.AS.createCall(position, named)), position);
    }

    private SqlNode from(SqlNode result) {
      if (!outside) {
        return result;
      }
      List<SqlNode> items = new ArrayList<>();
      for (int i = 0; i < arguments.size(); i++) {
        items.add(
            SqlStdOperatorTable.AS.createCall(
                position, arguments.get(i), new SqlIdentifier("p" + i, position)));
      }
      SqlNode given =
          SqlStdOperatorTable.AS.createCall(
              position, select(items, null, position), new SqlIdentifier(ARGUMENTS, position));
      return new SqlJoin(
          position,
          given,
          SqlLiteral.createBoolean(false, position),
          org.apache.calcite.sql.JoinType.COMMA.symbol(position),
          result,
          org.apache.calcite.sql.JoinConditionType.NONE.symbol(position),
          null);
    }
  }

  /** The columns of all tables that a query reads. */
  private Set<String> ofTables(SqlNode query) {
    Set<String> names = new java.util.HashSet<>();
    query.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlSelect select) {
              add(select.getFrom(), names);
            }
            return super.visit(call);
          }
        });
    return names;
  }

  private void add(@Nullable SqlNode from, Set<String> names) {
    switch (from) {
      case SqlJoin join -> {
        add(join.getLeft(), names);
        add(join.getRight(), names);
      }
      case SqlCall alias when alias.getKind() == SqlKind.AS -> add(alias.operand(0), names);
      case SqlIdentifier name
          when context.find(name.names, context.catalog()::table) != null
              || context.find(name.names, context.catalog()::view) != null ->
          names.addAll(
              columns.apply(
                  select(
                      List.of(SqlIdentifier.star(name.getParserPosition())),
                      name,
                      name.getParserPosition())));
      case null, default -> {}
    }
  }
}
