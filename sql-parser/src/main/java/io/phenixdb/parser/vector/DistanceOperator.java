package io.phenixdb.parser.vector;

import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.InferTypes;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlTypeFamily;

/**
 * An infix distance such as {@code a <-> b}: returns DOUBLE, takes operands of any type (the
 * planner checks that they are vectors), gives a {@code ?} operand the other operand's type.
 *
 * <p>It binds tighter than comparisons and LIKE, looser than {@code +} and {@code -}.
 */
public final class DistanceOperator extends SqlBinaryOperator {

  /** Between the comparisons (30), LIKE (32) and the sums (40) of Calcite's table. */
  private static final int PRECEDENCE = 36;

  DistanceOperator(String symbol) {
    super(
        symbol,
        SqlKind.OTHER,
        PRECEDENCE,
        true,
        ReturnTypes.DOUBLE_NULLABLE,
        InferTypes.FIRST_KNOWN,
        OperandTypes.family(SqlTypeFamily.ANY, SqlTypeFamily.ANY));
  }
}
