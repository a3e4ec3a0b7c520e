package io.phenixdb.planner.rewrite.time;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.logical.operator.TimeBucketCalls;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.parser.SqlParserUtil;
import org.jspecify.annotations.Nullable;

/**
 * The call that cuts the time of a continuous aggregate into buckets.
 *
 * @param time the column among its operands
 * @param shortestMicros no bucket is shorter, but for a change of clocks
 * @param longestMicros none is longer, but for a change of clocks
 * @param zoned whether they may follow the clocks of a zone, if the time has one
 */
record Buckets(
    SqlCall call, SqlIdentifier time, long shortestMicros, long longestMicros, boolean zoned) {
  private static final long DAY = 86_400_000_000L;

  /** More than clocks are ever set back. */
  private static final long CLOCK_CHANGE = DAY / 8;

  /** The buckets of a select item; null when it is no TIME_BUCKET or DATE_TRUNC of a column. */
  static @Nullable Buckets of(SqlNode item) {
    if (!(item instanceof SqlCall call)
        || call.operandCount() < 2
        || !(call.operand(1) instanceof SqlIdentifier time)) {
      return null;
    }
    String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    SqlCall arranged = function.equals("TIME_BUCKET") ? TimeBucketCalls.arranged(call) : call;
    List<SqlNode> more = arranged.getOperandList().subList(2, arranged.operandCount());
    SqlNode width =
        switch (function) {
          case "TIME_BUCKET" -> arranged.operand(0);
          case "DATE_TRUNC" -> unit(call.operand(0));
          default -> null;
        };
    if (!(width instanceof SqlIntervalLiteral literal)
        || more.stream().anyMatch(operand -> !AggregateQuery.columnsIn(operand).isEmpty())) {
      return null;
    }
    var length = literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    boolean zoned = TimeBucketCalls.mayHaveZone(arranged);
    if (length.getIntervalQualifier().isYearMonth()) {
      long months = SqlParserUtil.intervalToMonths(length);
      return new Buckets(call, time, months * 28 * DAY, months * 31 * DAY, zoned);
    }
    long micros = SqlParserUtil.intervalToMillis(length) * 1_000;
    // What is finer than a millisecond has been cut off.
    boolean whole = !length.getIntervalLiteral().matches(".*\\.\\d{3}0*[1-9].*");
    return new Buckets(call, time, micros, whole ? micros : micros + 1_000, zoned);
  }

  private static @Nullable SqlNode unit(SqlNode name) {
    if (!(name instanceof SqlCharStringLiteral text)) {
      return null;
    }
    String unit = text.getValueAs(String.class);
    String length = unit.equalsIgnoreCase("quarter") ? "3 months" : "1 " + unit;
    try {
      return IntervalLiterals.of(name.getParserPosition(), length);
    } catch (ParseError noUnit) {
      return null;
    }
  }

  /** The bucket of another time. */
  SqlNode bucketOf(SqlNode otherTime) {
    List<SqlNode> operands = new ArrayList<>(call.getOperandList());
    operands.set(1, otherTime);
    return call.getOperator().createCall(SqlParserPos.ZERO, operands);
  }

  /** Whether all buckets of a type of time are {@link #length} long. */
  boolean areEven(DataType type) {
    return !followClocks(type) && shortestMicros == longestMicros && type.kind() != TypeKind.DATE;
  }

  /** A length that no bucket exceeds, in the unit of a type of time. */
  long length(DataType type) {
    return type.kind() == TypeKind.DATE
        ? longestMicros / DAY + 2
        : longestMicros + (followClocks(type) ? DAY : 0);
  }

  /** A lower bound for the distance of two times with a whole bucket between them. */
  long gap(DataType type) {
    return type.kind() == TypeKind.DATE ? shortestMicros / DAY : shortestMicros;
  }

  /** How far buckets can be out of the order of their times. */
  long margin(DataType type) {
    return followClocks(type) ? CLOCK_CHANGE : 0;
  }

  private boolean followClocks(DataType type) {
    return zoned && type.kind() == TypeKind.TIMESTAMP_TZ;
  }
}
