package io.phenixdb.planner.rewrite.tiering;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The time after which a rule moves rows. Immutable.
 *
 * @param months months part
 * @param micros microseconds part
 */
public record TierAge(long months, long micros) {
  private static final long MICROS_PER_SECOND = 1_000_000L;
  private static final long MICROS_PER_DAY = 86_400 * MICROS_PER_SECOND;

  private record Amount(String number, String unit) {}

  private Amount amount() {
    if (months != 0) {
      return new Amount(Long.toString(months), "MONTH");
    }
    return micros % MICROS_PER_DAY == 0
        ? new Amount(Long.toString(micros / MICROS_PER_DAY), "DAY")
        : new Amount(BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString(), "SECOND");
  }

  /** It as an interval in SQL. */
  public String sql() {
    return "INTERVAL '" + amount().number() + "' " + amount().unit();
  }

  /** It as an interval literal. */
  public SqlNode interval() {
    SqlParserPos position = SqlParserPos.ZERO;
    SqlIntervalQualifier unit =
        new SqlIntervalQualifier(TimeUnit.valueOf(amount().unit()), null, position);
    return IntervalLiterals.qualified(position, 1, amount().number(), unit);
  }

  /**
   * An expression for the time that has this age now, as a column has it that is written in a zone.
   */
  public SqlNode timeIn(DataType type, ZoneId zone) {
    SqlNode inUtc = Trees.minus(at(Trees.call("now"), "UTC"), interval());
    if (type.kind() == TypeKind.TIMESTAMP_TZ) {
      return at(inUtc, "UTC");
    }
    // As a text, an offset would have the sign of POSIX.
    return Trees.cast(
        zone.normalized() instanceof ZoneOffset offset
            ? Trees.plus(
                inUtc,
                Trees.cast(Trees.text(offset.getTotalSeconds() + " seconds"), DataType.INTERVAL))
            : at(at(inUtc, "UTC"), zone.getId()),
        type);
  }

  private static SqlNode at(SqlNode time, String zone) {
    return Trees.apply(FunctionOperator.AT_TIME_ZONE, time, Trees.text(zone));
  }

  /** It in words, such as "30 days". */
  String words() {
    String unit = amount().unit().toLowerCase(java.util.Locale.ROOT);
    return amount().number() + " " + unit + (amount().number().equals("1") ? "" : "s");
  }
}
