package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.server.postgres.Clients.Client;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When transactions, statements and routines take their snapshots. */
@Timeout(120)
class SnapshotsTest {
  private final Clients clients = new Clients();
  private final Client a = clients.connect();
  private final Client b = clients.connect();
  private final Client c = clients.connect();

  @BeforeEach
  void fill() {
    c.run(
        "CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)");
  }

  @AfterEach
  void close() {
    clients.close();
  }

  @ParameterizedTest
  @CsvSource({"REPEATABLE READ,0", "SERIALIZABLE,0", "SERIALIZABLE,2"})
  void theFirstQueryTakesTheSnapshot(String level, int shards) {
    clients.distribute(shards, "t");
    c.run("CREATE TABLE u (id int)");
    a.run("BEGIN ISOLATION LEVEL " + level + "; SET lock_timeout = 0; SAVEPOINT s; LOCK u");
    b.run("BEGIN; UPDATE t SET n = 1");
    var lock = a.waits("LOCK t IN SHARE MODE");
    b.run("COMMIT");
    assertEquals("", lock.join());
    b.run("CREATE TABLE late AS SELECT 5 AS n");
    assertEquals("5;3", a.ask("SELECT n FROM late; SELECT sum(n) FROM t"));
    a.run("UPDATE t SET n = 2; COMMIT");
    a.run("BEGIN ISOLATION LEVEL " + level + "; SELECT 1");
    b.run("DELETE FROM t");
    assertEquals("6", a.ask("SELECT sum(n) FROM t"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t",
        "t ORDER BY id",
        "t UNION ALL SELECT n FROM t",
        "generate_series(1, 20000) g(i) JOIN t ON id = i"
      })
  void aCursorKeepsItsRowsDuringLaterStatements(String from) {
    c.run("INSERT INTO t SELECT i, 0 FROM generate_series(4, 20000) g(i)");
    for (Client writer : List.of(a, b)) {
      String expected = c.ask("SELECT n FROM " + from);
      String first = a.ask("BEGIN; DECLARE k CURSOR FOR SELECT n FROM " + from + "; FETCH k");
      writer.run("UPDATE t SET n = n + 1");
      a.run("SELECT count(*) FROM t");
      c.run("CHECKPOINT");
      assertEquals(expected, first + ";" + a.ask("FETCH ALL k; COMMIT"));
    }
  }

  @Test
  void readCommittedPlansWithTheNewestDefinitions() {
    a.run("BEGIN; UPDATE t SET n = 1");
    b.run("CREATE TABLE late AS SELECT 5 AS n");
    assertEquals("5", a.ask("SELECT n FROM late"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aTriggerSeesWhatWasCommittedWhileItWaited(int shards) {
    c.run(
        """
        CREATE TABLE gate (id int);
        CREATE TABLE child (id int REFERENCES t);
        CREATE FUNCTION number() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          LOCK gate;
          SELECT max(id) + 1 INTO new.id FROM t;
          INSERT INTO child VALUES (new.id - 1);
          RETURN new;
        END $$;
        CREATE TRIGGER number BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION number()\
        """);
    clients.distribute(shards, "t", "child");
    a.run("BEGIN; INSERT INTO t VALUES (0, 0)");
    var insert = b.waits("INSERT INTO t SELECT 0, count(*) FROM t RETURNING id, n");
    a.run("COMMIT");
    assertEquals("5|3", insert.join());
    assertEquals("3;4", c.ask("SELECT id FROM child ORDER BY id"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theCallingStatementKeepsItsSnapshot(int shards) {
    c.run(
        """
        CREATE TABLE gate (id int);
        CREATE FUNCTION fresh() RETURNS bigint LANGUAGE plpgsql AS
          'BEGIN LOCK gate; RETURN (SELECT sum(n) FROM t); END';
        CREATE FUNCTION beside(x bigint) RETURNS text STABLE LANGUAGE plpgsql AS
          $$ BEGIN RETURN x || '/' || (SELECT sum(n) FROM t); END $$\
        """);
    clients.distribute(shards, "t");
    a.run("BEGIN; LOCK gate; UPDATE t SET n = 1; CREATE TABLE unrelated (id int)");
    var query = b.waits("SELECT n, beside(fresh()) FROM t");
    a.run("COMMIT");
    assertEquals("0|3/0;0|3/0;0|3/0", query.join());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theCallingStatementSeesNoRowTwice(int shards) {
    c.run(
        """
        CREATE FUNCTION bump() RETURNS int LANGUAGE plpgsql AS 'BEGIN UPDATE t SET n = n + 1; RETURN 0; END';
        CREATE FUNCTION counted(x int) RETURNS bigint STABLE LANGUAGE plpgsql AS
          'BEGIN RETURN (SELECT count(*) FROM t); END'\
        """);
    clients.distribute(shards, "t");
    a.run("BEGIN; UPDATE t SET n = 1");
    var query = b.waits("SELECT counted(bump())");
    a.run("COMMIT");
    assertEquals("3", query.join());
    assertEquals("6", c.ask("SELECT sum(n) FROM t"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET n = n + 1",
        "INSERT INTO t (id) VALUES (9)",
        "PERFORM * FROM t FOR UPDATE",
        "LOCK t",
        "TRUNCATE t",
        "ALTER TABLE t ADD y int",
        "EXECUTE 'CREATE INDEX ON t (n)'"
      })
  void aHandlerNeverSeesALostRace(String statement) {
    c.run(
        "CREATE TABLE log (outcome text); CREATE FUNCTION f() RETURNS text LANGUAGE plpgsql AS $$ BEGIN "
            + statement
            + "; RETURN 'done'; EXCEPTION WHEN serialization_failure THEN RETURN 'caught'; END $$");
    a.run("BEGIN; UPDATE t SET n = 1; ALTER TABLE t ADD x int NOT NULL DEFAULT 7");
    var call = b.waits("INSERT INTO log VALUES (f()) RETURNING outcome");
    a.run("COMMIT");
    assertEquals("done", call.join());
    assertEquals("0", c.ask("SELECT count(*) FROM t WHERE x IS DISTINCT FROM 7"));
  }

  @Test
  void readCommittedHoldsNoSnapshotBetweenQueries() {
    a.run("BEGIN; SELECT * FROM t");
    long before = clients.server.database().engine().metrics().oldestSnapshotTimestamp();
    b.run("DELETE FROM t");
    while (clients.server.database().engine().metrics().oldestSnapshotTimestamp() <= before) {
      assertFalse(Thread.interrupted(), "the snapshot is still held");
    }
    assertEquals("0", a.ask("SELECT count(*) FROM t"));
  }
}
