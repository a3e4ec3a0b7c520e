package io.phenixdb.sqltests.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.sqltests.expression.ExpressionCampaign.Difference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A folded constant is what the same expression gives over columns. */
class ConstantsAndColumnsTest {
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
            .toList();
    assertEquals("", String.join("\n", found), "seed " + seed);
  }
}
