package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.Selects;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.InferTypes;
import org.jspecify.annotations.Nullable;

/**
 * {@code x op ANY (values)} and {@code x op ALL (values)} for an operator that stands for a
 * function. Its call is {@code TRUE = ANY (SELECT x op value FROM values)}, which is NULL for an
 * array that is NULL.
 */
public final class QuantifiedOperator extends SqlBinaryOperator {

  private static final String VALUE = "$value";

  private final SqlOperator operator;
  private final boolean all;

  /** An operator before ANY or ALL. */
  public QuantifiedOperator(SqlOperator operator, boolean all) {
    super(
        operator.getName(),
        SqlKind.OTHER,
        operator.getLeftPrec(),
        true,
        null,
        InferTypes.FIRST_KNOWN,
        null);
    this.operator = operator;
    this.all = all;
  }

  @Override
  @SuppressWarnings("NullAway") // both operands are there, Calcite's annotation does not say so
  public SqlCall createCall(
      @Nullable SqlLiteral functionQualifier,
      SqlParserPos position,
      @Nullable SqlNode... operands) {
    SqlNode values = operands[1];
    boolean query = values.isA(SqlKind.QUERY);
    SqlNode name = new SqlIdentifier(VALUE, position);
    SqlNode from =
        SqlStdOperatorTable.AS.createCall(
            position,
            query ? values : SqlStdOperatorTable.UNNEST.createCall(position, values),
            name,
            name);
    SqlNodeList items = SqlNodeList.of(operator.createCall(position, operands[0], name));
    SqlCall result =
        (all ? SqlStdOperatorTable.ALL_EQ : SqlStdOperatorTable.SOME_EQ)
            .createCall(
                position,
                SqlLiteral.createBoolean(true, position),
                Selects.of(position, items, from, null));
    return query
        ? result
        : new SqlCase(
            position,
            null,
            SqlNodeList.of(SqlStdOperatorTable.IS_NOT_NULL.createCall(position, values)),
            SqlNodeList.of(result),
            SqlLiteral.createNull(position));
  }
}
