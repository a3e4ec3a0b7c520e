package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What functions do that takes a second session, a second role or a restart to see. */
class RoutineSessionsTest {
  @TempDir private Path folder;

  private Connection open() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder);
  }

  private static String state(Connection connection, String sql) {
    return assertThrows(SQLException.class, () -> Answers.rows(connection, sql)).getSQLState();
  }

  private static boolean holds(Connection connection, String call) throws SQLException {
    return Answers.rows(connection, "SELECT 1 WHERE " + call).size() == 1;
  }

  @Test
  void advisoryLocksAreCountedAndEndWithTheirSessionOrTransaction() throws SQLException {
    try (Connection second = open()) {
      try (Connection first = open()) {
        Answers.run(
            first,
            "SELECT pg_advisory_lock(1)",
            "SELECT pg_advisory_lock(1)",
            "SELECT pg_advisory_lock_shared(2, 3)");
        assertTrue(holds(first, "pg_advisory_unlock(1)"));
        assertFalse(holds(second, "pg_try_advisory_lock(1)"));
        assertFalse(holds(second, "pg_try_advisory_lock(2, 3)"));
        assertTrue(holds(second, "pg_try_advisory_lock_shared(2, 3)"));
        Answers.run(first, "BEGIN", "SELECT pg_advisory_xact_lock(4)");
        assertFalse(holds(second, "pg_try_advisory_xact_lock(4)"));
        Answers.run(first, "ROLLBACK");
        assertTrue(holds(second, "pg_try_advisory_xact_lock(4)"));
      }
      assertTrue(holds(second, "pg_try_advisory_lock(1)"));
    }
  }

  @Test
  void waitingEndsWithTheLockOrWithTheTime() throws SQLException {
    try (Connection first = open();
        Connection second = open()) {
      Answers.run(first, "SELECT pg_advisory_lock(1)");
      Answers.run(second, "SET statement_timeout = 200");
      assertEquals("57014", state(second, "SELECT pg_advisory_lock(1)"));
      assertEquals("57014", state(second, "SELECT pg_sleep(60)"));
      Answers.run(second, "RESET statement_timeout");
      var waiting =
          CompletableFuture.supplyAsync(() -> Answers.of(second, "SELECT pg_advisory_lock(1)"));
      Answers.run(first, "SELECT pg_advisory_unlock_all()");
      var unused = waiting.join();
      assertFalse(holds(first, "pg_try_advisory_lock(1)"));
    }
  }

  @Test
  void aDefinersFunctionKeepsItsRightsAndSettingsOverARestart() throws SQLException {
    String body =
        " RETURNS TEXT LANGUAGE plpgsql %s AS $$ BEGIN RETURN (SELECT words FROM note); END $$";
    try (Connection owner = open()) {
      Answers.run(
          owner,
          "CREATE USER ann",
          "CREATE SCHEMA vault",
          "CREATE TABLE vault.note (words TEXT)",
          "INSERT INTO vault.note VALUES ('secret')",
          "CREATE FUNCTION as_owner()" + body.formatted("SECURITY DEFINER SET search_path = vault"),
          "CREATE FUNCTION as_caller()" + body.formatted("SET search_path = vault"));
    }
    try (Connection ann = open()) {
      Answers.run(ann, "SET ROLE ann");
      assertEquals(List.of("secret | "), Answers.rows(ann, "SELECT as_owner()"));
      // The search path skips a schema that she may not use.
      assertEquals("42P01", state(ann, "SELECT as_caller()"));
      assertEquals("42501", state(ann, "SELECT * FROM vault.note"));
      assertEquals(List.of("main | "), Answers.rows(ann, "SELECT current_schema()"));
      Answers.run(
          ann, "RESET ROLE", "REVOKE EXECUTE ON FUNCTION as_owner() FROM PUBLIC", "SET ROLE ann");
      assertEquals("42501", state(ann, "SELECT as_owner()"));
    }
  }
}
