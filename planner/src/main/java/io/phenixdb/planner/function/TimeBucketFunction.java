package io.phenixdb.planner.function;

import static org.apache.calcite.sql.type.SqlTypeFamily.CHARACTER;
import static org.apache.calcite.sql.type.SqlTypeFamily.DATETIME;
import static org.apache.calcite.sql.type.SqlTypeFamily.DATETIME_INTERVAL;
import static org.apache.calcite.sql.type.SqlTypeFamily.INTEGER;

import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.type.TypeMapping;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.sql.type.SqlOperandTypeChecker;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeTransforms;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/**
 * {@code TIME_BUCKET(width, time [, zone] [, origin] [, offset])}, and {@code TIME_BUCKET(width,
 * number [, offset])} of integers. The types of the optional arguments tell them apart. All
 * arguments also have TimescaleDB's names.
 */
public final class TimeBucketFunction extends SqlFunction {
  /** The operator of calls whose third argument, if it is a text, is the zone. */
  static final TimeBucketFunction INSTANCE = new TimeBucketFunction(3);

  private static final TimeBucketFunction WITHOUT_ZONE = new TimeBucketFunction(2);

  /** The position at which a text is the origin. */
  private final int origin;

  private TimeBucketFunction(int origin) {
    super(
        "TIME_BUCKET",
        SqlKind.OTHER_FUNCTION,
        ReturnTypes.ARG1.andThen(SqlTypeTransforms.TO_NULLABLE),
        null,
        OperandTypes.or(
            ofTime(),
            ofTime(CHARACTER),
            ofTime(DATETIME),
            ofTime(DATETIME_INTERVAL),
            ofTime(CHARACTER, DATETIME),
            ofTime(CHARACTER, DATETIME_INTERVAL),
            ofTime(DATETIME, DATETIME_INTERVAL),
            ofTime(CHARACTER, DATETIME, DATETIME_INTERVAL),
            OperandTypes.family(INTEGER, INTEGER),
            OperandTypes.family(INTEGER, INTEGER, INTEGER)),
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.origin = origin;
  }

  private static SqlOperandTypeChecker ofTime(SqlTypeFamily... more) {
    List<SqlTypeFamily> families = new ArrayList<>(List.of(DATETIME_INTERVAL, DATETIME));
    families.addAll(List.of(more));
    return OperandTypes.family(families);
  }

  /**
   * A call as it is written, with all arguments by position and texts of intervals as intervals.
   */
  public static SqlCall arranged(SqlCall call) {
    if (call.getOperator() instanceof TimeBucketFunction) {
      return call;
    }
    SqlNode origin = named(call, "origin");
    SqlNode offset = named(call, "offset");
    List<SqlNode> operands = new ArrayList<>(NamedNotation.positional(call).getOperandList());
    int last = operands.size() - 1;
    if (last > 0) {
      operands.set(0, interval(operands.getFirst()));
    }
    if (offset != null || last == 4) {
      operands.set(last, interval(operands.get(last)));
      if (SqlUtil.isNullLiteral(operands.get(last - 1), false) && last > 2) {
        operands.remove(last - 1); // a NULL only skips the origin, as in TimescaleDB
      }
    }
    boolean originIsThird = origin != null && operands.indexOf(origin) == 2;
    return (SqlCall)
        (originIsThird ? WITHOUT_ZONE : INSTANCE).createCall(call.getParserPosition(), operands);
  }

  private static @Nullable SqlNode named(SqlCall call, String name) {
    for (SqlNode operand : call.getOperandList()) {
      if (operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
          && ((SqlCall) operand).<SqlIdentifier>operand(1).getSimple().equalsIgnoreCase(name)) {
        return ((SqlCall) operand).operand(0);
      }
    }
    return null;
  }

  private static SqlNode interval(SqlNode operand) {
    return operand instanceof SqlCharStringLiteral text
        ? IntervalLiterals.of(text.getParserPosition(), text.getValueAs(String.class))
        : operand;
  }

  /** Whether an arranged call names its time zone by a literal. */
  public static boolean hasZone(SqlCall call) {
    return call.operandCount() > 2
        && call.operand(2) instanceof SqlCharStringLiteral
        && !(call.getOperator() instanceof TimeBucketFunction function && function.origin == 2);
  }

  @Override
  public RelDataType deriveType(SqlValidator validator, SqlValidatorScope scope, SqlCall call) {
    if (call.operandCount() > origin && call.operand(origin) instanceof SqlCharStringLiteral text) {
      RelDataType time = validator.deriveType(scope, call.operand(1));
      if (SqlTypeUtil.isDatetime(time)) {
        call.setOperand(
            origin,
            ConversionCall.assignment(TypeMapping.dataType(time))
                .createCall(text.getParserPosition(), text));
      }
    }
    return DateTimeOperators.typeOf(this, validator, scope, call);
  }
}
