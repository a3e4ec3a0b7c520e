package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Computed columns beside little memory, rewrites of segments, encryption and backups. */
@Tag("long")
@Timeout(300)
class ColumnPatchesTest {
  private static final String CONVERSION =
      "ALTER TABLE s.t ALTER n TYPE text USING repeat('Secret', 20) || n";
  private static final String CONVERTED =
      "SELECT count(*) FROM s.t WHERE n = repeat('Secret', 20) || id";

  @TempDir private Path folder;

  private StorageOptions options() {
    return StorageOptions.at(folder.resolve("db"));
  }

  private static HeldChanges filled(StorageOptions options) {
    HeldChanges held = new HeldChanges(new DatabaseOptions(options, 1 << 28));
    held.write(
        "CREATE SCHEMA s; CREATE TABLE s.t (id int PRIMARY KEY, n int, k int); INSERT INTO s.t SELECT i, i, i * 7919 % 60000 FROM generate_series(1, 60000) g(i); CHECKPOINT");
    return held;
  }

  private static void assertConverted(Database database) {
    Session session = database.connect("me");
    assertEquals(60_000L, value(session, CONVERTED));
    assertEquals("Secret".repeat(20) + 77, value(session, "SELECT n FROM s.t WHERE id = ?", 77));
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CHECKPOINT",
        "ALTER TABLE s.t SET TIER COLD WHERE id % 3 = 0",
        "UPDATE s.t SET k = k WHERE id % 4 > 0; CHECKPOINT"
      })
  void segmentsAreRewrittenWhenHalfOfTheValuesAreThere(String rewrite) {
    try (HeldChanges held = filled(options())) {
      CompletableFuture<Void> acted = held.at(0.5, () -> held.write(rewrite));
      held.write(CONVERSION);
      assertTrue(acted.isDone());
      assertConverted(held.database());
    }
    try (Database again = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("db")))) {
      assertConverted(again);
    }
  }

  @Test
  void backupsDuringAndAfterAChangeAreRestored() {
    String backup = "BACKUP DATABASE TO '" + folder.resolve("backup") + "'";
    try (HeldChanges held = filled(options())) {
      CompletableFuture<Void> acted =
          held.at(0.5, () -> held.write(backup + "; " + restore("old")));
      held.write(CONVERSION + "; " + backup + "; " + restore("new"));
      assertTrue(acted.isDone());
    }
    try (Database old = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("old")));
        Database changed = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("new")))) {
      run(old.connect("me"), CONVERSION);
      assertConverted(old);
      assertConverted(changed);
    }
  }

  private String restore(String target) {
    return "RESTORE DATABASE FROM '"
        + folder.resolve("backup")
        + "' TO '"
        + folder.resolve(target)
        + "'";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1",
        "ALTER DATABASE ADD SHARDS 2; ALTER SYSTEM SET distribute_new_tables = on"
      })
  void theChangeFeedReportsNewValuesAsUpdates(String setup) {
    DatabaseOptions feeding =
        new DatabaseOptions(
            options()
                .with(options().operations().withJournal(JournalOptions.off().withChanges(true))),
            1 << 28);
    String updates =
        "SELECT count(*), count(DISTINCT commit_id), count(*) FILTER (WHERE g = 2 * n) FROM TABLE(CHANGES('t')) WHERE change = 'UPDATE'";
    try (HeldChanges held = new HeldChanges(feeding)) {
      held.write(
          setup
              + "; CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t SELECT i, i FROM generate_series(1, 5000) g(i)");
      var _ =
          held.at(
              0.5,
              () ->
                  held.write(
                      "DELETE FROM t WHERE id < 3; INSERT INTO t VALUES (0, 0); CHECKPOINT"));
      held.write(
          "BEGIN; ALTER TABLE t ADD g int GENERATED ALWAYS AS (2 * n) STORED; UPDATE t SET n = n WHERE id = 9; COMMIT");
      held.write(
          "CREATE INDEX ON t ((n + 1)); ALTER TABLE t ADD unset int, ADD one int DEFAULT 1; BEGIN; ALTER TABLE t ADD k serial; ROLLBACK");
      assertEquals(
          List.of(List.of(4999L, 1L, 4999L)), rows(held.database().connect("me"), updates));
    }
    try (Database again = EmbeddedDatabase.open(feeding)) {
      assertEquals(List.of(List.of(4999L, 1L, 4999L)), rows(again.connect("me"), updates));
      assertEquals(List.of(), rows(again.connect("me"), "CHECK DATABASE"));
    }
  }

  @Test
  void patchesAreEncrypted() throws IOException {
    Path key =
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    try (HeldChanges held =
        filled(options().with(options().operations().withEncryptionKey(key.toString())))) {
      held.write(CONVERSION);
      try (Stream<Path> files = Files.list(folder.resolve("db/wal"))) {
        for (Path file : files.toList()) {
          assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("SecretSecret"));
        }
      }
      assertConverted(held.database());
      held.write("DROP SCHEMA s CASCADE");
      assertEquals(List.of(), rows(held.database().connect("me"), "CHECK DATABASE"));
    }
  }

  @Test
  void duplicatesAreFoundAmongKeysInFiles() {
    String index = "CREATE UNIQUE INDEX ON s.t ((k + 1))";
    try (HeldChanges held =
        filled(options().with(new HotMemory(4 << 20, HotMemory.Overflow.FREEZE)))) {
      var _ = held.at(0.5, () -> held.write("INSERT INTO s.t VALUES (0, 0, 5)"));
      assertState(SqlState.UNIQUE_VIOLATION, () -> held.write(index));
      assertState(SqlState.UNIQUE_VIOLATION, () -> held.write(index));
      held.write("UPDATE s.t SET k = NULL WHERE id < 3; " + index);
      assertEquals(List.of(), rows(held.database().connect("me"), "CHECK DATABASE"));
    }
  }
}
