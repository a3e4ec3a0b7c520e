package io.phenixdb.sqltests.twophase;

import static io.phenixdb.sqltests.twophase.Jdbc.OK;
import static io.phenixdb.sqltests.twophase.Jdbc.outcome;
import static io.phenixdb.sqltests.twophase.Jdbc.prepared;
import static io.phenixdb.sqltests.twophase.Jdbc.rows;
import static io.phenixdb.sqltests.twophase.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sessions interleave random writes, locks and schema changes with prepared transactions and
 * restarts. Every COMMIT PREPARED must succeed, and leave every constraint true. A session runs on
 * the test's thread, so that it passes the locks of others, or on a new one, so that it waits.
 */
@Tag("long")
class PreparedAlwaysCommitsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final int STEPS = 4_000 * Integer.getInteger("phenix.test.scale", 1);
  private static final int SESSIONS = 4;
  private static final int KEYS = 12;

  private static final String SCHEMA =
      """
      CREATE TABLE parent (id INT PRIMARY KEY, code INT UNIQUE, n INT); \
      CREATE TABLE child (id INT PRIMARY KEY, parent INT REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE); \
      CREATE TABLE pin (id INT UNIQUE DEFERRABLE INITIALLY DEFERRED, \
      code INT REFERENCES parent (code) DEFERRABLE INITIALLY DEFERRED) WITH SYSTEM VERSIONING; \
      CREATE TABLE slot (span INT4RANGE, EXCLUDE USING gist (span WITH &&))\
      """;

  /** Each {@code #} stands for a key. */
  private static final List<String> WRITES =
      List.of(
          "INSERT INTO parent (id, code) VALUES (#, #)",
          "INSERT INTO parent (id, code) VALUES (#, #) ON CONFLICT (id) DO UPDATE SET n = #",
          "INSERT INTO parent (id, code) SELECT i + 100, i + 100 FROM generate_series(#, 50) AS i",
          "UPDATE parent SET n = # WHERE id = #",
          "UPDATE parent SET id = # WHERE id = #",
          "UPDATE parent SET code = # WHERE id = #",
          "DELETE FROM parent WHERE id = #",
          "DELETE FROM parent WHERE id > 100",
          "INSERT INTO child VALUES (#, #)",
          "UPDATE child SET parent = # WHERE id = #",
          "DELETE FROM child WHERE id = #",
          "INSERT INTO pin (id, code) VALUES (#, #)",
          "DELETE FROM pin WHERE id = #",
          "INSERT INTO slot SELECT int4range(i, i + 3) FROM (VALUES (# + #)) AS v (i)",
          "DELETE FROM slot WHERE span @> # + #",
          "SELECT * FROM parent WHERE id = # FOR UPDATE",
          "SELECT count(*) FROM child",
          "SAVEPOINT s",
          "ROLLBACK TO s");

  private static final List<String> RARE =
      List.of(
          "TRUNCATE child",
          "LOCK TABLE slot IN SHARE MODE",
          "ALTER TABLE parent ADD COLUMN extra INT DEFAULT 1",
          "ALTER TABLE parent DROP COLUMN extra",
          "CREATE UNIQUE INDEX one_child ON child (parent)",
          "DROP INDEX one_child",
          "CREATE INDEX by_n ON parent (n)",
          "DROP INDEX by_n",
          "CHECKPOINT");

  private static final List<String> VIOLATIONS =
      List.of(
          "SELECT id FROM parent GROUP BY id HAVING count(*) > 1",
          "SELECT code FROM parent GROUP BY code HAVING count(*) > 1",
          "SELECT id FROM pin GROUP BY id HAVING count(*) > 1",
          "SELECT parent FROM child EXCEPT SELECT id FROM parent",
          "SELECT code FROM pin EXCEPT SELECT code FROM parent",
          "SELECT a.span FROM slot AS a, slot AS b WHERE a.span && b.span GROUP BY 1 HAVING count(*) > 1");

  @TempDir private Path folder;
  private final Random random = new Random(SEED);
  private final List<Connection> sessions = new ArrayList<>();
  private final List<String> pending = new ArrayList<>();
  private int commits;

  @Test
  void whateverOthersDoMeanwhile() throws SQLException {
    System.out.println("seed " + SEED);
    try {
      open();
      run(sessions.getFirst(), SCHEMA);
      for (int step = 0; step < STEPS; step++) {
        step("t" + step);
      }
      while (!pending.isEmpty()) {
        finish();
      }
      assertEquals(List.of(), rows(sessions.getFirst(), "CHECK DATABASE"));
      assertTrue(commits > STEPS / 100, "only " + commits + " were committed");
    } finally {
      close();
    }
  }

  /** The first session only ends prepared transactions. */
  private void open() throws SQLException {
    for (int i = 0; i <= SESSIONS; i++) {
      sessions.add(DriverManager.getConnection("jdbc:phenix:" + folder.resolve("db")));
      run(sessions.getLast(), "SET lock_timeout = '1ms'");
    }
  }

  private void close() throws SQLException {
    while (!sessions.isEmpty()) {
      sessions.removeLast().close();
    }
  }

  private void step(String name) throws SQLException {
    Connection session = sessions.get(1 + random.nextInt(SESSIONS));
    int choice = random.nextInt(200);
    if (choice < 120) {
      var _ = attempt(session, withKeys(any(WRITES)));
    } else if (choice < 124) {
      var _ = attempt(session, any(RARE));
    } else if (choice < 160) {
      String end = choice < 150 ? "PREPARE TRANSACTION '" + name + "'" : "COMMIT";
      if (attempt(session, end) && prepared(sessions.getFirst()).contains(name)) {
        pending.add(name);
      }
      String level =
          any(List.of("READ COMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"));
      run(session, "BEGIN ISOLATION LEVEL " + level);
    } else if (choice < 199 && !pending.isEmpty()) {
      finish();
    } else if (choice == 199) {
      close();
      open();
      assertEquals(pending.stream().sorted().toList(), prepared(sessions.getFirst()));
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String withKeys(String sql) {
    return Pattern.compile("#").matcher(sql).replaceAll(_ -> "" + random.nextInt(KEYS));
  }

  private boolean attempt(Connection session, String sql) {
    String outcome =
        random.nextInt(3) == 0
            ? outcome(session, sql)
            : CompletableFuture.supplyAsync(() -> outcome(session, sql), Thread.ofPlatform()::start)
                .join();
    assertFalse(outcome.startsWith("XX") || outcome.equals("42601"), sql + ": " + outcome);
    return outcome.equals(OK);
  }

  private void finish() throws SQLException {
    String name = pending.remove(random.nextInt(pending.size()));
    boolean commit = random.nextInt(5) > 0;
    run(sessions.getFirst(), (commit ? "COMMIT" : "ROLLBACK") + " PREPARED '" + name + "'");
    commits += commit ? 1 : 0;
    for (String violations : VIOLATIONS) {
      assertEquals(List.of(), rows(sessions.getFirst(), violations), name + ": " + violations);
    }
  }
}
