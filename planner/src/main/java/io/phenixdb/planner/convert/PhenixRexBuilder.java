package io.phenixdb.planner.convert;

import io.phenixdb.parser.CancelPoint;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.rewrite.call.PreciseLiterals;
import io.phenixdb.planner.type.EnumSqlType;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.NlsString;

/**
 * Makes expressions in forms that Calcite's rules treat well: casts of strings to enumerations, of
 * which there are no literals, and {@code IS NOT FALSE} over single conditions. Of {@code (a > 1
 * AND a IS NOT NULL) IS NOT FALSE} the simplifier would drop the second condition, which alone
 * makes it false for NULL.
 */
final class PhenixRexBuilder extends RexBuilder {
  private static final int LONG_TEXT = 100;

  PhenixRexBuilder(RelDataTypeFactory types) {
    super(types);
  }

  @Override
  public RexNode makeCall(
      SqlParserPos position, SqlOperator operator, List<? extends RexNode> operands) {
    CancelPoint.check();
    return operator.getKind() == SqlKind.IS_NOT_FALSE
        ? isNotFalse(position, operator, operands.getFirst())
        : super.makeCall(position, operator, operands);
  }

  @Override
  public RexNode makeCall(
      SqlParserPos position, RelDataType type, SqlOperator operator, List<RexNode> operands) {
    CancelPoint.check();
    return operator.getKind() == SqlKind.IS_NOT_FALSE
        ? isNotFalse(position, operator, operands.getFirst())
        : super.makeCall(position, type, operator, operands);
  }

  /** A conjunction is not false when no part of it is, a disjunction when any part is not. */
  private RexNode isNotFalse(SqlParserPos position, SqlOperator operator, RexNode condition) {
    if (condition.getKind() != SqlKind.AND && condition.getKind() != SqlKind.OR) {
      return super.makeCall(position, operator, List.of(condition));
    }
    RexCall call = (RexCall) condition;
    List<RexNode> parts =
        call.getOperands().stream().map(part -> isNotFalse(position, operator, part)).toList();
    return super.makeCall(position, call.getOperator(), parts);
  }

  @Override
  public RexNode makeCast(
      SqlParserPos position,
      RelDataType type,
      RexNode value,
      boolean matchNullability,
      boolean safe,
      RexLiteral format) {
    if (type instanceof EnumSqlType enumeration
        && value instanceof RexLiteral literal
        && !literal.isNull()) {
      return makeCall(
          typeFactory.createTypeWithNullability(type, false),
          ConversionCall.assignment(enumeration.dataType()),
          List.of(value));
    }
    if (!safe
        && value instanceof RexLiteral literal
        && (losesDigits(literal, type) || isLongText(literal, type))) {
      return makeCall(type, ConversionCall.to(type), List.of(value));
    }
    return super.makeCast(position, type, value, matchNullability, safe, format);
  }

  /**
   * Calcite would take minutes for a number or date of a million digits; the executor has a limit.
   */
  private static boolean isLongText(RexLiteral literal, RelDataType type) {
    return (SqlTypeUtil.isNumeric(type) || SqlTypeUtil.isDatetime(type))
        && literal.getValue() instanceof NlsString text
        && text.getValue().length() > LONG_TEXT;
  }

  /** Whether Calcite, which counts milliseconds and cuts digits off, would fold a cast wrongly. */
  private static boolean losesDigits(RexLiteral literal, RelDataType type) {
    boolean text = SqlTypeUtil.isCharacter(literal.getType());
    if (literal.isNull() || !(text || SqlTypeUtil.isDatetime(literal.getType()))) {
      return false;
    }
    return SqlTypeUtil.isInterval(type)
        ? text
        : SqlTypeUtil.isDatetime(type)
            && type.getSqlTypeName() != SqlTypeName.DATE
            && PreciseLiterals.fractionDigits(literal.toString())
                > Math.min(PreciseLiterals.MILLISECOND_DIGITS, type.getPrecision());
  }
}
