package io.phenixdb.planner.rewrite.tiering;

import io.phenixdb.parser.expression.IntervalLiterals;
import java.math.BigDecimal;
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

  /** It in words, such as "30 days". */
  String words() {
    String unit = amount().unit().toLowerCase(java.util.Locale.ROOT);
    return amount().number() + " " + unit + (amount().number().equals("1") ? "" : "s");
  }
}
