package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** infinity and -infinity as Java values. */
@Tag("long")
class InfiniteTimesTest extends BothUrls {
  private static final String ECHO =
      "SELECT CAST(? AS DATE), CAST(? AS TIMESTAMP), CAST(? AS TIMESTAMP WITH TIME ZONE)";

  @Test
  void theyAreTheLimitsOfJavaTime() throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url);
          PreparedStatement echo = connection.prepareStatement(ECHO)) {
        run(connection, "SET TIME ZONE 'Asia/Tokyo'");
        check(echo, "infinity", List.of(LocalDate.MAX, LocalDateTime.MAX, OffsetDateTime.MAX));
        check(echo, "-infinity", List.of(LocalDate.MIN, LocalDateTime.MIN, OffsetDateTime.MIN));
      }
    }
  }

  private static void check(PreparedStatement echo, String text, List<Object> values)
      throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      echo.setObject(i + 1, values.get(i));
    }
    try (ResultSet row = echo.executeQuery()) {
      assertTrue(row.next());
      for (int i = 0; i < values.size(); i++) {
        assertEquals(values.get(i), row.getObject(i + 1, values.get(i).getClass()));
      }
      // The classes of java.sql have values for them too.
      echo.setDate(1, row.getDate(1));
      echo.setTimestamp(2, row.getTimestamp(2));
      echo.setTimestamp(3, row.getTimestamp(3));
    }
    assertEquals(List.of(String.join("|", text, text, text)), rows(echo.executeQuery()));
  }

  @Test
  void anArrayHoldsThem() throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url);
          PreparedStatement query =
              connection.prepareStatement(
                  "SELECT CAST('{infinity,-infinity}' AS TIMESTAMP ARRAY)");
          ResultSet row = query.executeQuery()) {
        assertTrue(row.next());
        assertEquals("{infinity,-infinity}", row.getString(1));
        Timestamp[] limits = {
          new Timestamp(9_223_372_036_825_200_000L), new Timestamp(-9_223_372_036_832_400_000L)
        };
        assertArrayEquals(limits, (Object[]) row.getArray(1).getArray());
      }
    }
  }
}
