package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.storage.column.type.Interval;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * The planner's types for intervals of days and time. They differ in which fields a value may have,
 * which decides how it is added: a day keeps the time on the clock, 24 hours do not. Stateless.
 */
public final class IntervalTypes {
  /** The first arguments of MAKE_INTERVAL: years, months, weeks and days. */
  private static final int FIELDS_OF_DATE = 4;

  private IntervalTypes() {}

  static RelDataType of(Expressions make, boolean days, boolean time) {
    return make.types()
        .createSqlIntervalType(
            new SqlIntervalQualifier(
                days ? TimeUnit.DAY : TimeUnit.HOUR,
                time ? TimeUnit.SECOND : null,
                SqlParserPos.ZERO));
  }

  /** The type that holds the values of two. */
  static RelDataType union(Expressions make, RelDataType left, RelDataType right) {
    return of(make, hasDays(left) || hasDays(right), hasTime(left) || hasTime(right));
  }

  /** Whether the values of a type may have days. */
  public static boolean hasDays(RelDataType type) {
    SqlIntervalQualifier qualifier = type.getIntervalQualifier();
    return qualifier != null && qualifier.getStartUnit() == TimeUnit.DAY;
  }

  /** Whether the values of a type may have hours, minutes or seconds. */
  public static boolean hasTime(RelDataType type) {
    return SqlTypeName.DAY_INTERVAL_TYPES.contains(type.getSqlTypeName())
        && type.getSqlTypeName() != SqlTypeName.INTERVAL_DAY;
  }

  /** Whether an INTERVAL is known to have months and days alone. */
  public static boolean isWholeDays(RexNode interval) {
    if (!(interval instanceof RexCall call)) {
      return false;
    }
    if (call.getOperator() instanceof ConstantOperator known) {
      return known.constant().value() instanceof byte[] value
          && Interval.decode(value).micros() == 0;
    }
    return BuiltinOperator.functionOf(call) == IntervalFunction.MAKE_INTERVAL
        && call.getOperands().stream()
            .skip(FIELDS_OF_DATE)
            .allMatch(field ->
                Literals.inspect(field) instanceof Number amount && amount.doubleValue() == 0);
  }
}
