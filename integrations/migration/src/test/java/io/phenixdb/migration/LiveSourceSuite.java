package io.phenixdb.migration;

import static io.phenixdb.migration.Migrator.execute;
import static io.phenixdb.migration.Migrator.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every source with a change log must do. */
abstract class LiveSourceSuite {
  private static final String TOTALS =
      "SELECT (SELECT COUNT(*) FROM rental), (SELECT SUM(rented) FROM film), (SELECT COUNT(*) FROM visit)";

  @TempDir Path folder;

  /** Creates a database, and returns its URL. */
  abstract String database(String name) throws SQLException;

  /** Creates 2,000 films and the empty tables of {@link WriteLoad}, with a trigger on rentals. */
  abstract String shopSchema();

  /** A query for the number of objects that a migration has left. */
  abstract String leftovers();

  /** Makes the source forget changes that a migration has not read. */
  abstract void discardLog(String url) throws SQLException;

  /** A migration of a new database into a directory. */
  Migrator migrator(String name, String script) throws SQLException {
    String source = database(name);
    execute(source, script);
    return new Migrator(source, "jdbc:phenix:" + folder.resolve(name));
  }

  @Test
  void aLoadedDatabaseSurvivesTwoKillsACutoverAndARollback() throws Exception {
    String source = database("shop");
    execute(source, shopSchema());
    Path log = folder.resolve("log");
    try (ServedTarget served = new ServedTarget(folder.resolve("target"));
        SqlConnection watcher = Migrator.connect(served.url())) {
      String target = served.url();
      Migrator migrator = new Migrator(source, target);
      WriteLoad load = new WriteLoad(source);
      migrator.killWhen(
          () ->
              watcher.row("SELECT to_regclass('film') IS NOT NULL").flag(0)
                  && watcher.row("SELECT COUNT(*) FROM film").number(0) > 300,
          log,
          "copy",
          "--chunk-rows",
          "25");
      assertTrue(watcher.row("SELECT COUNT(*) FROM film").number(0) < 2000);
      execute(source, "UPDATE film SET id = 5000 WHERE id = 1;\nDELETE FROM film WHERE id = 2");
      migrator.succeeds("copy", "resuming");
      long copied = watcher.row(TOTALS).number(0);
      migrator.killWhen(
          () -> {
            Row totals = watcher.row(TOTALS);
            assertEquals(
                1, Set.copyOf(totals.values()).size(), "a transaction was split: " + totals);
            return totals.number(0) > copied;
          },
          log,
          "follow");
      CompletableFuture<Migrator.Result> follower =
          CompletableFuture.supplyAsync(
              () -> migrator.run("follow"), task -> Thread.ofPlatform().daemon().start(task));
      migrator.succeeds("verify", "no differences");
      execute(target, "UPDATE film SET title = 'planted' WHERE id = 7");
      migrator.fails(
          "verify",
          "table film, key (id) = (7): column title is film in the source and planted in the target");
      execute(target, "UPDATE film SET title = 'film' WHERE id = 7");

      migrator.succeeds("cutover");
      long written = load.awaitRefusal();
      assertEquals(List.of(written, written, written).toString(), query(target, TOTALS));
      load = new WriteLoad(target);
      load.awaitMore();
      migrator.succeeds("verify", "no differences");
      migrator.fails("abort", "run rollback");
      try (SqlConnection late = Migrator.connect(target)) {
        late.execute("BEGIN");
        late.execute("SELECT COUNT(*) FROM visit");
        migrator.succeeds("rollback");
        assertThrows(
            SQLException.class,
            () -> {
              late.execute("INSERT INTO visit VALUES (9)");
              late.execute("COMMIT");
            });
      }
      written += load.awaitRefusal();
      assertEquals(List.of(written, written, written).toString(), query(source, TOTALS));

      execute(source, "INSERT INTO rental (film_id) VALUES (5000)");
      assertEquals("[1]", query(source, "SELECT COUNT(*) FROM audit WHERE film_id = 5000"));
      migrator.succeeds("verify", "no differences");
      migrator.succeeds("abort");
      assertEquals(0, follower.join().code(), follower.join().output());
      assertTrue(follower.join().output().contains("lag"));
      assertEquals("[0]", query(source, leftovers()));
    }
  }

  @Test
  void anAlteredTableAndALostLogAreErrorsAndAbortStillCleansUp() throws Exception {
    Migrator migrator = migrator("altered", "CREATE TABLE t (a INT)");
    migrator.succeeds("copy");
    execute(migrator.source(), "CREATE TABLE later (a INT)");
    migrator.fails("cutover", "table later was created");
    execute(migrator.source(), "INSERT INTO t VALUES (1)");
    discardLog(migrator.source());
    migrator.fails("follow --until-caught-up", "changes may be missing");
    execute(migrator.source(), "ALTER TABLE t ADD COLUMN b INT");
    migrator.fails("follow", "table t was altered", "column b");
    migrator.succeeds("abort");
    assertEquals("[0]", query(migrator.source(), leftovers()));
  }

  @Test
  void aTableThatDiffersStopsEachSwitchUntilItIsCopiedAgain() throws Exception {
    Migrator migrator =
        migrator(
            "repaired",
            """
            CREATE TABLE a (id INT PRIMARY KEY, n INT, CONSTRAINT a_positive CHECK (n > 0));
            CREATE TABLE b (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES a (id));
            CREATE VIEW v AS SELECT id FROM a;
            INSERT INTO a VALUES (1, 1), (2, 2)\
            """);
    String source = migrator.source();
    String target = migrator.target();
    migrator.succeeds("copy", "on the source:", "cutover creates");
    execute(target, "DELETE FROM a WHERE id = 2;\nALTER TABLE a DROP CONSTRAINT a_positive");
    migrator.fails(
        "cutover", "key (id) = (2): missing in the target", "constraint a.a_positive: missing");
    execute(source, "UPDATE a SET n = 3;\nINSERT INTO b VALUES (2)");
    migrator.fails("finish", "a row that the target lacks", "--table a");
    migrator.succeeds("recopy --table a", "copying 1 of 2 chunks");
    // A write after the first comparison is found by the one during the pause.
    Migrator.Result late =
        migrator.runWhen(
            "verified:", () -> execute(target, "INSERT INTO a VALUES (9, 9)"), "cutover");
    assertEquals(1, late.code());
    assertTrue(late.output().contains("key (id) = (9): only in the target"), late.output());
    execute(source, "INSERT INTO b VALUES (1)");
    migrator.succeeds("cutover --no-verify");
    execute(
        target, "UPDATE a SET n = 4;\nDELETE FROM b WHERE id = 2;\nCREATE TABLE refund (n INT)");
    migrator.fails("rollback", "table refund was created in the target");
    migrator.fails(
        "rollback --exclude refund", "key (id) = (9): writing it back has changed 0 rows");
    migrator.succeeds("recopy --table a");
    migrator.succeeds("rollback", "no differences");
    execute(source, "INSERT INTO a VALUES (5, 5)");
    migrator.succeeds("finish");
    assertEquals(5, PlainJdbc.assertEqualRows(source, target));
    assertEquals("[4]", query(target, "SELECT COUNT(*) FROM v"));
    assertEquals("[0]", query(source, leftovers()));
  }

  /** Copies rows, follows changes, and writes back those of the target, verifying each time. */
  static void roundTrip(Migrator migrator, String copy, String onSource, String onTarget)
      throws SQLException {
    migrator.succeeds(copy);
    migrator.succeeds("verify", "no differences");
    execute(migrator.source(), onSource);
    migrator.succeeds("verify", "no differences");
    migrator.succeeds("cutover");
    execute(migrator.target(), onTarget);
    migrator.succeeds("rollback");
    migrator.succeeds("verify", "no differences");
    migrator.succeeds("abort");
  }
}
