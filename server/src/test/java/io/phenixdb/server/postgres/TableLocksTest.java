package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The locks of tables, and how schema changes wait for them. */
@Timeout(120)
class TableLocksTest {
  private final Clients clients = new Clients();
  private final Clients.Client a = clients.connect();
  private final Clients.Client b = clients.connect();
  private final Clients.Client c = clients.connect();

  @BeforeEach
  void fill() {
    c.run(
        "CREATE TABLE parent (id int PRIMARY KEY); CREATE TABLE child (id int PRIMARY KEY); INSERT INTO parent VALUES (1)");
  }

  @AfterEach
  void close() {
    clients.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void theModesConflictAsInPostgres(int shards) {
    clients.distribute(shards, "parent");
    List<String> modes =
        List.of(
            "ACCESS SHARE",
            "ROW SHARE",
            "ROW EXCLUSIVE",
            "SHARE UPDATE EXCLUSIVE",
            "SHARE",
            "SHARE ROW EXCLUSIVE",
            "EXCLUSIVE",
            "ACCESS EXCLUSIVE");
    StringBuilder table = new StringBuilder();
    for (String held : modes) {
      a.run("BEGIN; LOCK parent IN " + held + " MODE");
      for (String wanted : modes) {
        table.append(
            b.ask("BEGIN; LOCK parent IN " + wanted + " MODE NOWAIT; SELECT '.'")
                .replace("error 55P03", "X"));
        b.run("ROLLBACK");
      }
      assertEquals("1", b.ask("TABLE parent"), "a query never waits");
      a.run("ROLLBACK");
      table.append(' ');
    }
    assertEquals(
        ".......X ......XX ....XXXX ...XXXXX ..XX.XXX ..XXXXXX .XXXXXXX XXXXXXXX ",
        table.toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aWaitingChangeLetsWritersPass(int shards) {
    clients.distribute(shards, "parent");
    a.run("BEGIN; INSERT INTO parent VALUES (2)");
    var change = b.waits("ALTER TABLE parent ADD n int DEFAULT 7");
    c.run("INSERT INTO parent VALUES (3)");
    assertFalse(change.isDone());
    a.run("COMMIT");
    assertEquals("", change.join());
    assertEquals("21", c.ask("SELECT sum(n) FROM parent"));
  }

  @ParameterizedTest
  @CsvSource({"0, child, parent", "0, parent, child", "2, child, parent", "2, parent, child"})
  void aChangeOfTwoTablesNeitherDeadlocksNorBlocksWhileItWaits(
      int shards, String first, String second) {
    clients.distribute(shards, "parent", "child");
    a.run("BEGIN; INSERT INTO " + first + " VALUES (2)");
    var change = b.waits("BEGIN; ALTER TABLE child ADD FOREIGN KEY (id) REFERENCES parent; COMMIT");
    a.run("INSERT INTO " + second + " VALUES (2)");
    c.run("INSERT INTO parent VALUES (3); INSERT INTO child VALUES (3)");
    a.run("COMMIT");
    assertEquals("", change.join());
    assertEquals("error 23503", c.ask("INSERT INTO child VALUES (4)"));
  }

  @Test
  void aLockThatHasWaitedSeesTheWriter() {
    a.run("BEGIN; INSERT INTO parent VALUES (2)");
    var locked = b.waits("BEGIN; LOCK parent; SELECT max(id) FROM parent");
    var writer = c.waits("DELETE FROM parent WHERE id = 3 OR id = 1 RETURNING id");
    a.run("COMMIT");
    assertEquals("2", locked.join());
    b.run("INSERT INTO parent VALUES (3); COMMIT");
    assertEquals("1;3", writer.join());
  }

  @Test
  void twoReloadsOfAnEmptyTableKeepOne() {
    a.run("BEGIN; TRUNCATE child; INSERT INTO child VALUES (1)");
    var second =
        b.waits("BEGIN; TRUNCATE child; INSERT INTO child VALUES (2); COMMIT; TABLE child");
    a.run("COMMIT");
    assertEquals("2", second.join());
  }

  @Test
  void commentsGrantsAndNewPartitionsDoNotWaitForWriters() {
    c.run(
        "CREATE TABLE p (id int) PARTITION BY RANGE (id); CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (9)");
    a.run("BEGIN; INSERT INTO p VALUES (1)");
    b.run(
        "SET lock_timeout = 1; COMMENT ON TABLE p IS 'x'; GRANT SELECT ON p TO PUBLIC; CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (9) TO (19)");
    assertEquals("11", a.ask("INSERT INTO p VALUES (10); COMMIT; SELECT sum(id) FROM p"));
  }
}
