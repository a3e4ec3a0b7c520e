package io.phenixdb.planner.syntax;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Builds the expressions of the queries that some clauses and commands are defined by. The nodes
 * have no position in the statement. A node may be used in several places; {@link
 * SelectBuilder#build} copies it. Stateless.
 */
public final class Trees {

  private Trees() {}

  /** A name of one or more parts, exactly as given. */
  public static SqlIdentifier name(String... parts) {
    return new SqlIdentifier(List.of(parts), ZERO);
  }

  public static SqlIdentifier name(List<String> parts) {
    return new SqlIdentifier(parts, ZERO);
  }

  /** The name of an object with its schema. */
  public static SqlIdentifier name(QualifiedName name) {
    return name(name.schema(), name.name());
  }

  /** Simple names. */
  public static List<SqlNode> names(List<String> names) {
    return names.stream().<SqlNode>map(name -> name(name)).toList();
  }

  /** The columns of one item of FROM. */
  public static List<SqlNode> columns(String alias, List<String> names) {
    return names.stream().<SqlNode>map(name -> name(alias, name)).toList();
  }

  /** {@code prefix0}, {@code prefix1} and so on. */
  public static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  /** {@code *}. */
  public static SqlIdentifier star() {
    return SqlIdentifier.star(ZERO);
  }

  public static SqlNodeList list(List<? extends SqlNode> nodes) {
    return new SqlNodeList(nodes, ZERO);
  }

  public static SqlNode number(long value) {
    return number(BigDecimal.valueOf(value));
  }

  public static SqlNode number(BigDecimal value) {
    SqlNumericLiteral magnitude = SqlLiteral.createExactNumeric(value.abs().toPlainString(), ZERO);
    return value.signum() < 0 ? SqlLiteral.createNegative(magnitude, ZERO) : magnitude;
  }

  /** A string literal, or NULL. */
  public static SqlNode text(@Nullable String value) {
    return value == null ? SqlLiteral.createNull(ZERO) : SqlLiteral.createCharString(value, ZERO);
  }

  public static SqlNode truth(boolean value) {
    return SqlLiteral.createBoolean(value, ZERO);
  }

  /** A type, as in a cast or the definition of a column. */
  public static SqlDataTypeSpec type(DataType type) {
    return new SqlDataTypeSpec(new ResolvedTypeName(type), ZERO);
  }

  /** An explicit cast, at the position of its operand. */
  public static SqlNode cast(SqlNode value, DataType type) {
    return SqlStdOperatorTable.CAST.createCall(value.getParserPosition(), value, type(type));
  }

  /** A NULL of a type. */
  public static SqlNode nullOf(DataType type) {
    SqlNode nothing = SqlLiteral.createNull(ZERO);
    return type.kind() == TypeKind.NULL ? nothing : cast(nothing, type);
  }

  /** A call of a built-in function, whose name is in lower case as the parser would leave it. */
  public static SqlCall call(String function, SqlNode... arguments) {
    return call(function, List.of(arguments));
  }

  public static SqlCall call(String function, List<SqlNode> arguments) {
    return FunctionOperator.call(function, ZERO, arguments);
  }

  /** A call of a function whose name is looked up, and may have a schema. */
  public static SqlCall call(SqlIdentifier function, List<SqlNode> arguments) {
    return new SqlUnresolvedFunction(
            function, null, null, null, null, SqlFunctionCategory.USER_DEFINED_FUNCTION)
        .createCall(ZERO, arguments);
  }

  /** An operator with its operands. */
  public static SqlCall apply(SqlOperator operator, SqlNode... operands) {
    return operator.createCall(ZERO, operands);
  }

  public static SqlNode equal(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.EQUALS, left, right);
  }

  /** {@code left IS NOT DISTINCT FROM right}. */
  public static SqlNode same(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.IS_NOT_DISTINCT_FROM, left, right);
  }

  public static SqlNode less(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.LESS_THAN, left, right);
  }

  public static SqlNode atMost(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.LESS_THAN_OR_EQUAL, left, right);
  }

  public static SqlNode greater(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.GREATER_THAN, left, right);
  }

  public static SqlNode plus(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.PLUS, left, right);
  }

  public static SqlNode minus(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.MINUS, left, right);
  }

  public static SqlNode times(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.MULTIPLY, left, right);
  }

  public static SqlNode divided(SqlNode left, SqlNode right) {
    return apply(SqlStdOperatorTable.DIVIDE, left, right);
  }

  public static SqlNode isNotNull(SqlNode value) {
    return apply(SqlStdOperatorTable.IS_NOT_NULL, value);
  }

  public static SqlNode not(SqlNode condition) {
    return apply(SqlStdOperatorTable.NOT, condition);
  }

  public static SqlNode and(SqlNode... conditions) {
    return and(List.of(conditions));
  }

  /** TRUE for no conditions. */
  public static SqlNode and(List<SqlNode> conditions) {
    return conditions.isEmpty() ? truth(true) : balanced(SqlStdOperatorTable.AND, conditions);
  }

  /** FALSE for no conditions. */
  public static SqlNode or(List<SqlNode> conditions) {
    return conditions.isEmpty() ? truth(false) : balanced(SqlStdOperatorTable.OR, conditions);
  }

  /** The depth is logarithmic, so that long lists do not exhaust the stack. */
  private static SqlNode balanced(SqlOperator operator, List<SqlNode> operands) {
    int half = (operands.size() + 1) / 2;
    return operands.size() == 1
        ? operands.getFirst()
        : apply(
            operator,
            balanced(operator, operands.subList(0, half)),
            balanced(operator, operands.subList(half, operands.size())));
  }

  /** The conjunction of a comparison of the nodes at each index of two lists. */
  public static SqlNode pairwise(
      BinaryOperator<SqlNode> comparison, List<SqlNode> left, List<SqlNode> right) {
    return and(
        IntStream.range(0, left.size())
            .mapToObj(i -> comparison.apply(left.get(i), right.get(i)))
            .toList());
  }

  /** {@code CASE WHEN condition THEN result ELSE otherwise END}. */
  public static SqlNode when(SqlNode condition, SqlNode result, @Nullable SqlNode otherwise) {
    return new SqlCase(
        ZERO,
        null,
        SqlNodeList.of(condition),
        SqlNodeList.of(result),
        Objects.requireNonNullElse(otherwise, SqlLiteral.createNull(ZERO)));
  }

  /** {@code function OVER (PARTITION BY partition ORDER BY order)}. */
  public static SqlNode over(SqlNode function, List<SqlNode> partition, List<SqlNode> order) {
    return apply(SqlStdOperatorTable.OVER, function, window(partition, order));
  }

  /** A window with the default frame. */
  private static SqlWindow window(List<SqlNode> partition, List<SqlNode> order) {
    SqlLiteral inRows = SqlLiteral.createBoolean(false, ZERO);
    return SqlWindow.create(
        null, null, list(partition), list(order), inRows, null, null, null, ZERO);
  }

  /** A select item or an item of FROM under a name. */
  public static SqlNode as(SqlNode node, String alias) {
    return as(node, alias, List.of());
  }

  /** An item of FROM with names for it and for its columns. */
  public static SqlNode as(SqlNode node, String alias, List<String> columns) {
    List<SqlNode> operands = new ArrayList<>(List.of(node, name(alias)));
    operands.addAll(names(columns));
    return SqlStdOperatorTable.AS.createCall(ZERO, operands);
  }

  /** Each node under the name at its index. */
  public static List<SqlNode> aliased(List<SqlNode> nodes, List<String> aliases) {
    return IntStream.range(0, nodes.size())
        .mapToObj(i -> as(nodes.get(i), aliases.get(i)))
        .toList();
  }

  /** A row of VALUES, or a row value. */
  public static SqlNode row(List<SqlNode> fields) {
    return SqlStdOperatorTable.ROW.createCall(ZERO, fields);
  }

  /** VALUES with some {@link #row}s. */
  public static SqlNode values(List<SqlNode> rows) {
    return SqlStdOperatorTable.VALUES.createCall(ZERO, rows);
  }

  /** VALUES with one row for each integer from {@code first} to {@code last}. */
  public static SqlNode integers(int first, int last) {
    return values(
        IntStream.rangeClosed(first, last).mapToObj(i -> row(List.of(number(i)))).toList());
  }

  /** The rows of all of some queries, at least one. */
  public static SqlNode unionAll(List<SqlNode> queries) {
    return queries.stream()
        .reduce((left, right) -> apply(SqlStdOperatorTable.UNION_ALL, left, right))
        .orElseThrow();
  }

  /** {@code WITH name (columns) AS (definition) body}; without columns it has the definition's. */
  public static SqlNode with(String name, List<String> columns, SqlNode definition, SqlNode body) {
    SqlWithItem item =
        new SqlWithItem(
            ZERO,
            name(name),
            columns.isEmpty() ? null : list(names(columns)),
            definition,
            SqlLiteral.createBoolean(false, ZERO));
    return new SqlWith(ZERO, SqlNodeList.of(item), body);
  }

  /** A query in the order of one expression, with at most some rows unless that is null. */
  public static SqlNode ordered(SqlNode query, SqlNode key, @Nullable SqlNode limit) {
    return new SqlOrderBy(ZERO, query, SqlNodeList.of(CopyingShuttle.copy(key)), null, limit);
  }

  public static SqlNode parameter(int index) {
    return new SqlDynamicParam(index, ZERO);
  }

  /** DEFAULT, as the value of a column. */
  public static SqlNode defaultValue() {
    return apply(SqlStdOperatorTable.DEFAULT);
  }

  /**
   * An INSERT into some columns, or into all if none is named. Identities take the given values.
   */
  public static SqlNode insert(QualifiedName table, List<String> columns, SqlNode rows) {
    return new InsertStatement(
        ZERO,
        name(table),
        columns.isEmpty() ? null : list(names(columns)),
        rows,
        new InsertStatement.Clauses(
            null, false, InsertStatement.Overriding.SYSTEM_VALUE, null, null));
  }

  /** An item of WITH that only has a name; its rows are computed elsewhere. */
  public static SqlWithItem withItem(String name) {
    return new SqlWithItem(
        ZERO, name(name), null, name(name), SqlLiteral.createBoolean(false, ZERO));
  }
}
