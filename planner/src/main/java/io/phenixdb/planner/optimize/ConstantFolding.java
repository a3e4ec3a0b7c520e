package io.phenixdb.planner.optimize;

import io.phenixdb.parser.expression.MomentTexts;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexExecutor;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.NlsString;

/**
 * Computes constants while conditions are simplified. Values with a time zone and casts of texts to
 * dates and times are left to the executor: they depend on the session, and Calcite reads texts by
 * other rules. Stateless.
 */
final class ConstantFolding implements RexExecutor {
  @Override
  public void reduce(RexBuilder builder, List<RexNode> constants, List<RexNode> reduced) {
    if (constants.stream().anyMatch(constant -> isZoned(constant) || readsText(constant))) {
      reduced.addAll(constants);
    } else {
      RexUtil.EXECUTOR.reduce(builder, constants, reduced);
    }
  }

  private static boolean isZoned(RexNode constant) {
    SqlTypeName type = constant.getType().getSqlTypeName();
    return type == SqlTypeName.TIMESTAMP_TZ || type == SqlTypeName.TIME_TZ;
  }

  /** Whether a cast makes a date, time or interval of a text that is not in the plain form. */
  private static boolean readsText(RexNode constant) {
    RelDataType type = constant.getType();
    return (SqlTypeUtil.isDatetime(type) || SqlTypeUtil.isInterval(type))
        && constant instanceof RexCall cast
        && cast.getOperands().size() == 1
        && cast.getOperands().getFirst() instanceof RexLiteral literal
        && literal.getValue() instanceof NlsString text
        && !(SqlTypeUtil.isDatetime(type) && isCanonical(text.getValue(), type.getSqlTypeName()));
  }

  private static boolean isCanonical(String text, SqlTypeName type) {
    return MomentTexts.isPlain(text, type) && MomentTexts.completed(text).equals(text);
  }
}
