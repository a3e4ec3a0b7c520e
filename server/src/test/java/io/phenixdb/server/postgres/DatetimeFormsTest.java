package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Infinite values and the settings DateStyle and IntervalStyle, through PostgreSQL's driver. */
class DatetimeFormsTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** Threshold -1 makes the driver ask for binary values. */
  @ParameterizedTest
  @ValueSource(strings = {"0", "-1"})
  void infiniteValuesComeBackAsTheyWereGiven(String threshold) throws SQLException {
    Object[] values = {
      LocalDate.MAX,
      LocalDate.MIN,
      LocalDateTime.MAX,
      LocalDateTime.MIN,
      OffsetDateTime.MAX,
      OffsetDateTime.MIN
    };
    try (Connection connection = server.connect("prepareThreshold", threshold);
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT ?::date, ?::date, ?::timestamp, ?::timestamp, ?::timestamptz, ?::timestamptz")) {
      for (int i = 0; i < values.length; i++) {
        query.setObject(i + 1, values[i]);
      }
      ResultSet rows = query.executeQuery();
      assertTrue(rows.next());
      for (int i = 0; i < values.length; i++) {
        assertEquals(values[i], rows.getObject(i + 1, values[i].getClass()));
      }
    }
  }

  @Test
  void copyAndParametersFollowTheStyles() throws SQLException, IOException {
    try (Connection connection = server.connect("stringtype", "unspecified");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TEMPORARY TABLE job (day DATE, took INTERVAL)");
      statement.execute("SET datestyle = 'ISO, DMY'; SET intervalstyle = iso_8601");
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      copy.copyIn("COPY job FROM STDIN", new StringReader("03/04/2025\t90 min\n-infinity\tP1D\n"));
      StringWriter copied = new StringWriter();
      copy.copyOut("COPY (SELECT * FROM job ORDER BY day) TO STDOUT", copied);
      assertEquals("-infinity\tP1D\n2025-04-03\tPT1H30M\n", copied.toString());
      try (PreparedStatement query =
          connection.prepareStatement("SELECT took FROM job WHERE day = ?")) {
        query.setString(1, "3/4/25");
        assertEquals("PT1H30M", text(query.executeQuery()));
        statement.execute("SET intervalstyle = sql_standard");
        assertEquals("1:30:00", text(query.executeQuery()));
        statement.execute("RESET ALL");
        assertEquals("01:30:00", text(statement.executeQuery("SELECT MIN(took) FROM job")));
      }
    }
  }

  private static String text(ResultSet rows) throws SQLException {
    assertTrue(rows.next());
    return rows.getString(1);
  }
}
