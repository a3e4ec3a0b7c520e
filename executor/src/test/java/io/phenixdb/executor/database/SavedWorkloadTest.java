package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The advisor knows the statements from before a restart. */
@Tag("long")
class SavedWorkloadTest {
  private static final String ADVICE = "SELECT statement FROM sys.advice ORDER BY 1";
  private static final List<List<Object>> EXPECTED =
      List.of(
          List.of("CREATE INDEX t_at_idx ON main.t (at)"),
          List.of("CREATE INDEX t_mail_idx ON main.t ((lower(mail)))"),
          List.of("DROP INDEX main.unread"));

  private final TurnedClock clock = new TurnedClock();
  @TempDir private Path folder;

  private Database open() {
    DatabaseOptions usual = DatabaseOptions.at(folder);
    StorageOptions storage =
        new StorageOptions(folder, true, Durability.OFF, 10, 4_096, null, false, clock);
    return EmbeddedDatabase.open(new DatabaseOptions(storage, usual.memoryBytes()));
  }

  @BeforeEach
  void runWorkload() {
    try (Database database = open();
        Session session = database.connect("")) {
      run(session, "CREATE TABLE t (id INT PRIMARY KEY, owner INT, at INT, mail TEXT)");
      run(session, "CREATE INDEX read ON t (owner)");
      run(session, "CREATE INDEX unread ON t (mail)");
      run(
          session,
          "INSERT INTO t SELECT i, i % 500, i * 7 % 5000, 'm' || i FROM generate_series(1, 5000) i");
      run(
          session,
          "CREATE FUNCTION due(n INT) RETURNS BIGINT LANGUAGE plpgsql AS"
              + " 'BEGIN RETURN (SELECT count(*) FROM t WHERE at = n); END'");
      for (int i = 0; i < 200; i++) {
        run(session, "SELECT id FROM t WHERE owner = 7");
        run(session, "SELECT id FROM t WHERE lower(mail) = 'secret@example.org'");
        run(session, "SELECT due(7)");
      }
      assertEquals(EXPECTED, rows(session, ADVICE));
      clock.now = clock.now.plusSeconds(60);
    }
  }

  private List<List<Object>> afterRestart(String sql) {
    try (Database database = open();
        Session session = database.connect("")) {
      return rows(session, sql);
    }
  }

  @Test
  void theAdviceIsTheSameAfterTwoRestartsAndNoValueIsStored() throws IOException {
    assertFalse(Files.readString(folder.resolve("tuning.json")).contains("secret"));
    assertEquals(List.of(), afterRestart("SELECT 1 FROM pg_stat_statements WHERE calls > 1"));
    assertEquals(EXPECTED, afterRestart(ADVICE));
  }

  @Test
  void aResetIsSavedToo() {
    afterRestart("SELECT pg_stat_statements_reset()");
    assertEquals(List.of(), afterRestart(ADVICE));
  }

  @Test
  void aDamagedFileKeepsNothingFromWorking() throws IOException {
    Path file = folder.resolve("tuning.json");
    byte[] whole = Files.readAllBytes(file);
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      byte[] damaged =
          Arrays.copyOf(whole, seed % 4 == 0 ? random.nextInt(whole.length) : whole.length);
      for (int i = 0; i < seed % 4; i++) {
        damaged[random.nextInt(whole.length)] = whole[random.nextInt(whole.length)];
      }
      Files.write(file, damaged);
      assertEquals(
          List.of(List.of(0L)),
          afterRestart("SELECT count(*) FROM sys.advice WHERE statement NOT LIKE '%INDEX%'"),
          "seed " + seed);
    }
  }
}
