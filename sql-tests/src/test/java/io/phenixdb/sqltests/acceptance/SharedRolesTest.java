package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Concurrent transactions of several databases on the roles that they share. */
class SharedRolesTest {
  private static final String LOCKED = "error 55P03";
  private static final String NEEDED = "error 2BP01";

  @TempDir private Path folder;
  private Connection main;
  private Connection other;

  @BeforeEach
  void open() throws SQLException {
    main = DriverManager.getConnection("jdbc:phenix:" + folder);
    Answers.run(main, "CREATE DATABASE other", "CREATE ROLE payroll", "CREATE ROLE clerk LOGIN");
    other = DriverManager.getConnection("jdbc:phenix:" + folder + ";database=other");
    Answers.run(other, "CREATE TABLE salary (amount INT)", "CREATE TYPE mood AS ENUM ('ok')");
  }

  @AfterEach
  void close() throws SQLException {
    other.close();
    main.close();
  }

  private static String outcome(Connection connection, String sql) {
    return Answers.of(connection, sql).getFirst();
  }

  private void assertInBoth(String answer, String query) throws SQLException {
    assertEquals(List.of(answer + " | "), Answers.rows(main, query));
    assertEquals(List.of(answer + " | "), Answers.rows(other, query));
  }

  @Test
  void concurrentChangesOfOneRoleBothHold() throws SQLException {
    for (int round = 1; round <= 20; round++) {
      Answers.run(main, "GRANT payroll TO clerk");
      String limit = "ALTER ROLE clerk CONNECTION LIMIT " + round;
      CompletableFuture<String> altered =
          CompletableFuture.supplyAsync(() -> outcome(other, limit), Thread.ofPlatform()::start);
      Answers.run(main, "REVOKE payroll FROM clerk");
      assertEquals("count 0", altered.join());
      assertInBoth(
          "false | " + round,
          "SELECT pg_has_role('clerk', 'payroll', 'member'), rolconnlimit FROM pg_roles WHERE rolname = 'clerk'");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GRANT SELECT ON salary TO clerk",
        "ALTER TABLE salary OWNER TO clerk",
        "ALTER TYPE mood OWNER TO clerk",
        "CREATE SCHEMA desk AUTHORIZATION clerk",
        "CREATE POLICY own ON salary TO clerk USING (true)",
        "ALTER DEFAULT PRIVILEGES FOR ROLE payroll GRANT SELECT ON TABLES TO clerk"
      })
  void aRoleIsNotDroppedOrChangedBesideItsUseInAnotherDatabase(String use) throws SQLException {
    Answers.run(main, "SET lock_timeout = 20", "BEGIN", "DROP ROLE clerk");
    Answers.run(other, "SET lock_timeout = 20");
    assertEquals(LOCKED, outcome(other, use));
    Answers.run(main, "ROLLBACK");

    Answers.run(other, "BEGIN", use);
    assertEquals(LOCKED, outcome(main, "ALTER ROLE clerk NOLOGIN"));
    Answers.run(main, "CREATE ROLE unrelated");
    Answers.run(other, "COMMIT");
    assertEquals(NEEDED, outcome(main, "DROP ROLE clerk"));
    Answers.run(main, "ALTER ROLE clerk NOLOGIN");
    assertInBoth("false", "SELECT rolcanlogin FROM pg_roles WHERE rolname = 'clerk'");
  }

  @Test
  void anOldSnapshotDoesNotUndoAChangeOfAnotherDatabase() throws SQLException {
    Answers.run(main, "GRANT payroll TO clerk");
    Answers.run(other, "BEGIN ISOLATION LEVEL REPEATABLE READ", "INSERT INTO salary VALUES (1)");
    Answers.run(main, "REVOKE payroll FROM clerk");
    Answers.of(other, "ALTER ROLE clerk CONNECTION LIMIT 5");
    Answers.of(other, "COMMIT");
    assertInBoth("false", "SELECT pg_has_role('clerk', 'payroll', 'member')");
  }

  @Test
  void aSavepointReleasesTheLockAndItsChangeIsNotShared() throws SQLException {
    Answers.run(other, "BEGIN", "SAVEPOINT s", "DROP ROLE clerk", "ROLLBACK TO SAVEPOINT s");
    Answers.run(main, "SET lock_timeout = 20", "ALTER ROLE clerk NOLOGIN");
    Answers.run(other, "COMMIT");
    assertInBoth("false", "SELECT rolcanlogin FROM pg_roles WHERE rolname = 'clerk'");
  }

  @Test
  void aRoleThatOneTransactionDropsAndCreatesAgainHasNoMembers() throws SQLException {
    Answers.run(main, "GRANT payroll TO clerk");
    Answers.run(other, "BEGIN", "DROP ROLE payroll", "CREATE ROLE payroll");
    Answers.run(other, "CREATE ROLE brief", "DROP ROLE brief", "COMMIT");
    assertInBoth("false", "SELECT pg_has_role('clerk', 'payroll', 'member')");
    assertInBoth("0", "SELECT count(*) FROM pg_roles WHERE rolname = 'brief'");
  }

  @Test
  void aDatabaseThatIsCreatedDuringAChangeGetsIt() throws SQLException {
    Answers.run(other, "BEGIN", "CREATE ROLE late");
    Answers.run(main, "CREATE DATABASE third");
    Answers.run(other, "COMMIT");
    try (Connection third =
        DriverManager.getConnection("jdbc:phenix:" + folder + ";database=third")) {
      assertEquals(
          List.of("late | "),
          Answers.rows(third, "SELECT rolname FROM pg_roles WHERE rolname = 'late'"));
    }
  }
}
