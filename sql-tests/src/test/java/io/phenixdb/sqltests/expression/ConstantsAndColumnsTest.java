package io.phenixdb.sqltests.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.sqltests.expression.ExpressionCampaign.Difference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A folded constant is what the same expression gives over columns. */
class ConstantsAndColumnsTest {
  /** The differences that docs/reference/postgresql-compatibility.md lists. */
  private static final Pattern KNOWN =
      Pattern.compile(
          String.join(
              "|",
              // Constant digits decide the scale of a rounded DECIMAL.
              "^(ROUND|TRUNC|TRUNCATE)\\(.*\\(DECIMAL\\), not .*\\(DECIMAL\\)",
              // A literal interval carries whole days.
              "^(EXTRACT|DATE_TRUNC|JUSTIFY|TO_CHAR|ROW).*'25 hours'",
              // It is also one number of microseconds, and overflows as a number does.
              "gave 22003 .* INTERVAL DAY TO SECOND, not 22008",
              // A date plus a constant interval without a time of day is a date.
              "AS interval\\).* gave (?<day>\\S+)( BC)? \\(DATE\\), not \\k<day> 00:00:00( BC)? \\(",
              // Only a column keeps the padding of CHAR.
              "char\\(.* gave (?<text>.*) \\((VAR)?CHAR\\), not \\k<text> +\\(",
              "^(PG_TYPEOF|PG_COLUMN_SIZE).* char\\(",
              // A constant interval has the narrowest type, which reads a bare number as days.
              "^MAKE_INTERVAL.* gave 0 00:00:00 .* not 0-0 ",
              "^(?=.*AS interval\\)).*CAST\\('\\d+' AS (text|varchar)"));

  @Test
  void constantsGiveWhatColumnsGive() throws SQLException {
    check(39, 300);
  }

  /** With {@code -Dphenix.test.scale=200} it compares a million expressions. */
  @Test
  @Tag("long")
  void soDoManyMore() throws SQLException {
    check(Long.getLong("phenix.test.seed", 40), 5_000 * Integer.getInteger("phenix.test.scale", 1));
  }

  private static void check(long seed, int count) throws SQLException {
    ExpressionCampaign campaign = new ExpressionCampaign(seed);
    try (Connection database = DriverManager.getConnection("jdbc:phenix:mem:")) {
      campaign.compareConstantsWithColumns(database, count);
    }
    List<String> found =
        Stream.of(
                Difference.INTERNAL_ERROR,
                Difference.VALUE,
                Difference.SPELLING,
                Difference.REFUSED,
                Difference.ACCEPTED,
                Difference.SQLSTATE)
            .flatMap(difference -> campaign.found(difference).stream())
            .filter(KNOWN.asPredicate().negate())
            .toList();
    assertEquals("", String.join("\n", found), "seed " + seed);
  }
}
