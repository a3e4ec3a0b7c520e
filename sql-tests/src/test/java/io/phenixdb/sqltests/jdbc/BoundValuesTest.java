package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.util.Arrays;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver sends the value that was bound, and returns the value that is stored. */
class BoundValuesTest extends BothUrls {
  private interface Setter {
    void set(PreparedStatement statement) throws SQLException;
  }

  private static Calendar zone(String id) {
    return Calendar.getInstance(TimeZone.getTimeZone(id), Locale.ROOT);
  }

  private void check(String expected, String expression, Setter setter) throws SQLException {
    for (String url : urls()) {
      try (Connection connection = connect(url);
          PreparedStatement statement = connection.prepareStatement("SELECT " + expression)) {
        run(connection, "SET TIME ZONE 'UTC'");
        setter.set(statement);
        assertEquals(List.of(expected), rows(statement.executeQuery()), expression);
      }
    }
  }

  @Test
  void theCallerMayReuseItsBuffers() throws SQLException {
    check(
        "01|01|01",
        "encode(?, 'hex'), encode((?::bytea[])[1], 'hex'), encode((?::bytea[])[1], 'hex')",
        statement -> {
          byte[] buffer = {1};
          statement.setObject(1, buffer);
          statement.setObject(2, List.of(buffer));
          var array = statement.getConnection().createArrayOf("bytea", new byte[][] {buffer});
          buffer[0] = 3;
          statement.setArray(3, array);
        });
  }

  @Test
  void setObjectConvertsToItsTargetType() throws SQLException {
    for (Object afternoon :
        List.of(
            Timestamp.valueOf("2024-05-06 15:30:00"),
            LocalDateTime.parse("2024-05-06T15:30"),
            "2024-05-06 15:30:00")) {
      check("true", "DATE '2024-05-06' = ?", s -> s.setObject(1, afternoon, Types.DATE));
      check("15:30:00", "?", s -> s.setObject(1, afternoon, java.sql.JDBCType.TIME));
    }
    check("9", "to_jsonb(?)", s -> s.setObject(1, "9", Types.INTEGER));
    check("\"9\"", "to_jsonb(?)", s -> s.setObject(1, 9, Types.VARCHAR));
    check("true", "to_jsonb(?)", s -> s.setObject(1, 1, Types.BOOLEAN));
    check("3.5", "? / 2", s -> s.setObject(1, 7, Types.DOUBLE));
    check("1", "?", s -> s.setObject(1, 1.9, Types.BIGINT));
    check("1.3", "?", s -> s.setObject(1, 1.25, Types.NUMERIC, 1));
    assertState("22P02", () -> check("", "?", s -> s.setObject(1, "x", Types.INTEGER)));
  }

  @Test
  void aCalendarGivesTheZone() throws SQLException {
    long midnight = Instant.parse("2024-05-05T15:00:00Z").toEpochMilli();
    Calendar tokyo = zone("Asia/Tokyo");
    check(
        "2024-05-05 15:00:00+00",
        "?::timestamptz",
        s -> s.setDate(1, new Date(midnight + 1), tokyo));
    check("2024-05-06", "?::date", s -> s.setDate(1, new Date(midnight), tokyo));
    check("12:00:00+09", "?::timetz", s -> s.setObject(1, OffsetTime.parse("12:00+09:00")));
    check(
        "2024-05-05 15:00:00+00|2024-05-06 00:00:00",
        "?::timestamptz, ?::timestamp WHERE 1 = ANY (ARRAY[?])",
        s -> {
          s.setTimestamp(1, new Timestamp(midnight), tokyo);
          s.setTimestamp(2, new Timestamp(midnight), tokyo);
          s.setInt(3, 1);
        });
    for (String url : urls()) {
      try (Connection connection = connect(url);
          ResultSet row =
              connection
                  .createStatement()
                  .executeQuery("SELECT TIMESTAMPTZ '2024-05-06 08:00+09'")) {
        row.next();
        assertEquals(midnight, row.getDate(1, tokyo).getTime());
        assertEquals(-3_600_000, row.getTime(1, tokyo).getTime());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0044-03-15%s BC", "0001-12-31%s BC", "1000-01-01%s", "1850-06-01%s"})
  void earlyDatesAreWrittenAsTheyWereRead(String day) throws SQLException {
    String expected =
        String.join(
            "|", day.formatted(""), day.formatted(" 12:00:00.25"), day.formatted(" 12:00:00+00"));
    String select =
        "SELECT '%s'::date, '%s'::timestamp, '%s'::timestamptz"
            .formatted((Object[]) expected.split("\\|"));
    for (Calendar calendar : Arrays.asList(null, zone("America/New_York"))) {
      check(
          expected,
          "?::date, ?::timestamp, ?::timestamptz",
          statement -> {
            try (ResultSet row = statement.getConnection().createStatement().executeQuery(select)) {
              row.next();
              statement.setDate(1, row.getDate(1, calendar), calendar);
              statement.setTimestamp(2, row.getTimestamp(2, calendar), calendar);
              statement.setTimestamp(3, row.getTimestamp(3, calendar), calendar);
            }
          });
    }
  }

  @Test
  void aJulianDateKeepsItsFields() throws SQLException {
    Calendar utc = zone("UTC");
    utc.clear();
    utc.set(1000, Calendar.JANUARY, 1);
    check(
        "1000-01-01 00:00:00+00",
        "?::timestamptz",
        s -> s.setTimestamp(1, new Timestamp(utc.getTimeInMillis())));
    check("1000-01-01 00:00:00+00", "?::timestamptz", s -> s.setObject(1, utc));
    assertState("22008", () -> check("", "?::date", s -> s.setDate(1, Date.valueOf("1000-02-29"))));
  }
}
