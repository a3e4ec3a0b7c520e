package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Constraints hold against rows that the snapshot of a transaction lacks. */
class ConcurrentConstraintsTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void theSecondOfTwoOverlappingBookingsFails() throws SQLException {
    assertEquals(
        "23P01",
        failureOfLaterCommit(
            "CREATE TABLE booking (room INT, during INT4RANGE, EXCLUDE USING gist (room WITH =, during WITH &&))",
            "INSERT INTO booking VALUES (1, '[9,12)')",
            "INSERT INTO booking VALUES (1, '[11,13)')"));
  }

  @Test
  void theSecondOfTwoEqualDeferredKeysFails() throws SQLException {
    assertEquals(
        "23505",
        failureOfLaterCommit(
            "CREATE TABLE seat (number INT UNIQUE DEFERRABLE INITIALLY DEFERRED)",
            "INSERT INTO seat VALUES (1)",
            "INSERT INTO seat VALUES (1)"));
  }

  private static String failureOfLaterCommit(String table, String earlier, String later)
      throws SQLException {
    try (Connection first = server.connect("preferQueryMode", "simple");
        Connection second = server.connect("preferQueryMode", "simple");
        Statement one = first.createStatement();
        Statement two = second.createStatement()) {
      one.execute(table);
      one.execute("BEGIN");
      two.execute("BEGIN ISOLATION LEVEL REPEATABLE READ");
      one.execute(earlier);
      two.execute("SELECT 1; SET LOCAL lock_timeout = 1; SAVEPOINT early");
      one.execute("SET CONSTRAINTS ALL IMMEDIATE");
      assertEquals(
          "55P03",
          assertThrows(
                  SQLException.class, () -> two.execute("SET CONSTRAINTS ALL IMMEDIATE; " + later))
              .getSQLState());
      two.execute("ROLLBACK TO early");
      one.execute("COMMIT");
      two.execute(later);
      return assertThrows(SQLException.class, () -> two.execute("COMMIT")).getSQLState();
    }
  }
}
