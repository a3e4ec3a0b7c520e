package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class RoutineTest {

  /** Once from the log, and once from the manifest. */
  @Test
  void functionsAndForeignKeysAreThereAfterAnOpening(@TempDir Path directory) {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(directory))) {
      Session session = database.connect("me");
      run(session, "CREATE FUNCTION add1(x int) RETURNS int LANGUAGE sql AS 'SELECT x + 1'");
      run(session, "CREATE TABLE a (id INT PRIMARY KEY)");
      run(session, "CREATE TABLE b (a INT REFERENCES a ON UPDATE CASCADE INITIALLY DEFERRED)");
      run(session, "INSERT INTO a VALUES (0)");
      run(session, "INSERT INTO b VALUES (0)");
    }
    for (int opening = 1; opening < 3; opening++) {
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(directory))) {
        Session session = database.connect("me");
        run(session, "UPDATE a SET id = add1(id)");
        assertEquals(List.of(List.of(opening)), rows(session, "SELECT a FROM b"));
        run(session, "BEGIN");
        run(session, "INSERT INTO b VALUES (9)");
        assertState(SqlState.FOREIGN_KEY_VIOLATION, () -> run(session, "COMMIT"));
        run(session, "CHECKPOINT");
      }
    }
  }

  /** Once from the log, and once from the manifest and a backup. */
  @Test
  void triggersAreThereAfterAnOpeningAndARestore(@TempDir Path directory) {
    Path first = directory.resolve("first");
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(first))) {
      Session session = database.connect("me");
      run(session, "CREATE TABLE t (a INT, n INT)");
      run(
          session,
          "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS"
              + " 'BEGIN NEW.n := TG_ARGV[0]::int; RETURN NEW; END'");
      run(
          session,
          "CREATE TRIGGER f BEFORE INSERT OR UPDATE OF a ON t FOR EACH ROW"
              + " WHEN (NEW.a > 1) EXECUTE FUNCTION f('7')");
    }
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(first))) {
      Session session = database.connect("me");
      run(session, "INSERT INTO t VALUES (1, 1), (2, 2)");
      assertEquals(List.of(List.of(8)), rows(session, "SELECT SUM(n)::int FROM t"));
      run(session, "BACKUP DATABASE TO '" + directory.resolve("backup") + "'");
    }
    Path second = directory.resolve("second");
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      Session session = database.connect("me");
      String from = "RESTORE DATABASE FROM '" + directory.resolve("backup") + "' TO '";
      run(session, from + second + "'");
    }
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(second))) {
      Session session = database.connect("me");
      run(session, "UPDATE t SET a = 3");
      assertEquals(List.of(List.of(14)), rows(session, "SELECT SUM(n)::int FROM t"));
    }
  }

  @Test
  void aFunctionReadsWithTheRightsOfItsCaller() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      Session owner = database.connect("phenix");
      run(owner, "CREATE USER phenix PASSWORD 'long enough to pass' SUPERUSER");
      run(owner, "CREATE TABLE secret (a INT)");
      run(owner, "CREATE FUNCTION peek() RETURNS int LANGUAGE sql AS 'SELECT MAX(a) FROM secret'");
      run(owner, "CREATE USER clerk PASSWORD 'long enough to pass'");
      Session clerk = database.connect("clerk");
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> rows(clerk, "SELECT peek()"));
      run(owner, "GRANT SELECT ON secret TO clerk");
      assertEquals(1, rows(clerk, "SELECT peek()").size());
      run(owner, "GRANT CREATE ON SCHEMA main TO clerk");
      run(clerk, "CREATE FUNCTION own() RETURNS int RETURN 1");
      assertState(
          SqlState.INSUFFICIENT_PRIVILEGE,
          () -> run(clerk, "CREATE OR REPLACE FUNCTION peek() RETURNS int RETURN 1"));
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(clerk, "DROP FUNCTION peek"));
    }
  }

  @Test
  void aTriggerWritesWithTheRightsOfWhoChangesTheTable() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      Session owner = database.connect("phenix");
      run(owner, "CREATE USER phenix PASSWORD 'long enough to pass' SUPERUSER");
      run(owner, "CREATE TABLE t (a INT)");
      run(owner, "CREATE TABLE log (a INT)");
      run(
          owner,
          "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS"
              + " 'BEGIN INSERT INTO log VALUES (NEW.a); RETURN NEW; END'");
      run(owner, "CREATE TRIGGER f AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()");
      run(owner, "CREATE USER clerk PASSWORD 'long enough to pass'");
      run(owner, "GRANT INSERT ON t TO clerk");
      Session clerk = database.connect("clerk");
      assertState(SqlState.INSUFFICIENT_PRIVILEGE, () -> run(clerk, "INSERT INTO t VALUES (1)"));
      run(owner, "GRANT INSERT ON log TO clerk");
      run(clerk, "INSERT INTO t VALUES (1)");
      assertEquals(List.of(List.of(1)), rows(owner, "SELECT a FROM log"));
    }
  }
}
