package io.phenixdb.planner.statement.query;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.statement.ExecuteNamed;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Binds the arguments of an EXECUTE to the parameters of its statement.
 *
 * <p>A constant argument takes the place of its parameter, so that the plan can depend on its
 * value. Any other is computed once, by a query that runs before the statement. A parameter without
 * a declared type has the type of its argument. Used once.
 */
public final class ExecuteArguments {
  private static final String TABLE = "$arguments";

  private final SqlNode whole;
  private final ExecuteNamed execute;
  private final NamedStatement named;

  /** The arguments, cast to the declared types. */
  private final List<SqlNode> values = new ArrayList<>();

  /** The indexes of those that are computed. */
  private final List<Integer> computed;

  /**
   * The arguments for a statement; 42601 if it takes more or fewer.
   *
   * @param whole an EXECUTE, or a statement that contains one
   */
  public ExecuteArguments(SqlNode whole, NamedStatement named) {
    this.whole = whole;
    this.execute = Calls.within(whole, ExecuteNamed.class).getFirst();
    this.named = named;
    List<SqlNode> given = execute.arguments;
    if (given.size() != named.parameters()) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "statement \"%s\" takes %s values and EXECUTE gives %s"
              .formatted(execute.name, named.parameters(), given.size()));
    }
    for (SqlNode value : given) {
      values.add(values.size() < named.types().size() ? cast(value, values.size()) : value);
    }
    // The client's parameters all belong to one plan.
    boolean anyComputed = given.stream().anyMatch(ExecuteArguments::isComputed);
    this.computed =
        IntStream.range(0, given.size())
            .filter(i -> isComputed(given.get(i)) || (anyComputed && hasParameter(given.get(i))))
            .boxed()
            .toList();
  }

  /** The number of a parameter of a named statement, from 1; 0 for any other node. */
  public static int parameterNumber(SqlNode node) {
    return node instanceof SqlIdentifier name
            && name.isSimple()
            && name.getSimple().matches("\\$[1-9][0-9]{0,3}")
        ? Integer.parseInt(name.getSimple().substring(1))
        : 0;
  }

  private SqlNode cast(SqlNode value, int index) {
    return SqlStdOperatorTable.CAST.createCall(
        value.getParserPosition(), value, StoredSql.type(named.types().get(index)));
  }

  private static boolean isComputed(SqlNode argument) {
    return !Calls.names(argument).isEmpty()
        || Calls.anyIn(
            argument,
            call ->
                call.isA(SqlKind.QUERY)
                    || (call.getOperator() instanceof SqlFunction
                        && call.getKind() != SqlKind.CAST));
  }

  private static boolean hasParameter(SqlNode node) {
    return !Calls.within(node, SqlDynamicParam.class).isEmpty();
  }

  /** A command has no parameters, so the query of a new table computes the arguments itself. */
  private boolean fillsTable() {
    return !Calls.within(whole, CreateTable.class).isEmpty();
  }

  /** The query for the values of the parameters of {@link #statement}; null if it needs none. */
  public @Nullable SqlNode query() {
    return computed.isEmpty() || fillsTable() ? null : computedValues();
  }

  private SqlNode computedValues() {
    return Selects.of(
        computed.stream()
            .map(i -> Trees.as(CopyingShuttle.copy(values.get(i)), column(i)))
            .toList(),
        null,
        null);
  }

  private static String column(int index) {
    return "argument" + (index + 1);
  }

  /** The whole statement, with the named one in the place of EXECUTE. */
  public SqlNode statement(QueryPlanning queries) {
    List<PlannedStatement.ResultColumn> types =
        computed.isEmpty() ? List.of() : queries.columns(computedValues());
    SqlNode body =
        StoredSql.prepared(
            named.sql(),
            leaf -> {
              if (leaf instanceof SqlDynamicParam
                  && (!computed.isEmpty() || hasParameter(execute))) {
                throw StatementErrors.unsupported(
                    execute,
                    "a statement with ? cannot take computed values or parameters",
                    "write $1, $2 in PREPARE");
              }
              int number = parameterNumber(leaf);
              return number == 0 ? leaf : value(number - 1, types);
            });
    if (fillsTable() && !body.isA(SqlKind.QUERY)) {
      throw StatementErrors.at(
          execute, SqlState.WRONG_OBJECT_TYPE, "statement \"" + execute.name + "\" is no query");
    }
    return inWhole(fillsTable() && !computed.isEmpty() ? withValues(body) : body);
  }

  /** The whole statement with the arguments as they are written, for statistics and the advisor. */
  public String text() {
    return CanonicalText.of(
        inWhole(
            StoredSql.prepared(
                named.sql(),
                leaf ->
                    parameterNumber(leaf) == 0
                        ? leaf
                        : CopyingShuttle.copy(values.get(parameterNumber(leaf) - 1)))));
  }

  private SqlNode inWhole(SqlNode bound) {
    return requireNonNull(
        whole.accept(
            new SqlShuttle() {
              @Override
              public @Nullable SqlNode visit(SqlCall call) {
                return call instanceof ExecuteNamed ? bound : super.visit(call);
              }
            }));
  }

  private SqlNode withValues(SqlNode query) {
    SqlParserPos position = SqlParserPos.ZERO;
    SqlNode item =
        new SqlWithItem(
            position,
            Trees.name(TABLE),
            null,
            computedValues(),
            SqlLiteral.createBoolean(false, position));
    return new SqlWith(position, SqlNodeList.of(item), query);
  }

  private SqlNode value(int index, List<PlannedStatement.ResultColumn> types) {
    int position = computed.indexOf(index);
    if (position < 0) {
      return asConstant(CopyingShuttle.copy(values.get(index)));
    }
    if (fillsTable()) {
      return Selects.of(List.of(Trees.name(column(index))), Trees.name(TABLE), null);
    }
    SqlNode parameter = new SqlDynamicParam(position, SqlParserPos.ZERO);
    DataType type = types.get(position).type();
    return index < named.types().size()
        ? cast(parameter, index)
        : type.kind() == TypeKind.NULL ? parameter : Trees.cast(parameter, type);
  }

  /** A bare integer in ORDER BY or GROUP BY would be the position of a column. */
  private static SqlNode asConstant(SqlNode value) {
    if (value instanceof SqlNumericLiteral number && number.isInteger()) {
      int bits = number.getValueAs(BigDecimal.class).toBigInteger().bitLength();
      return bits < Long.SIZE
          ? Trees.cast(value, bits < Integer.SIZE ? DataType.INTEGER : DataType.BIGINT)
          : value;
    }
    return value;
  }
}
