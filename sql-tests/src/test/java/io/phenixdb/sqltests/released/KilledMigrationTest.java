package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The directories and restored backups of all releases survive a kill while they are first opened,
 * migrated and closed. A kill leaves the files as they are at that moment, so the test copies them
 * before each sync and each rename, and in the middle of each write to the log.
 */
@Tag("long")
class KilledMigrationTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "database-835ff1d5, ''",
    "plain-0cf23f79, database",
    "plain-7e9813f1, database",
    "plain-fa9bea57, database",
    "text-keys-fa9bea57, database",
    "definitions-a6149935, database",
    "sharded-a6149935, database"
  })
  void aDirectoryIsWholeAfterEachKill(String fixture, String path) throws Exception {
    checkKills(unzipped(fixture + ".zip", folder.resolve("old")).resolve(path));
  }

  @ParameterizedTest
  @CsvSource({
    "backup-835ff1d5, ''",
    "plain-0cf23f79, backup",
    "plain-7e9813f1, backup",
    "plain-fa9bea57, backup",
    "definitions-a6149935, backup"
  })
  void aRestoredBackupIsWholeAfterEachKill(String fixture, String path) throws Exception {
    Path backup = unzipped(fixture + ".zip", folder.resolve("old")).resolve(path);
    Path restored = folder.resolve("restored");
    BackupRestore.restore(
        Encryption.none(new LocalDisk()),
        new BackupRestore.Request(backup, restored, List.of(), null),
        (_, _) -> {});
    checkKills(restored);
  }

  private void checkKills(Path directory) throws Exception {
    KillingDisk disk = new KillingDisk(directory);
    DatabaseOptions options = DatabaseOptions.at(directory);
    try (Database database =
        EmbeddedDatabase.over(
            DatabaseFiles.open(options.storage(), new DerivedIndexes(), disk), options)) {
      assertEquals(Catalog.LAST_MIGRATION, database.engine().catalog().stored().migration());
    }
    Map<String, String> expected = contents(directory);
    Set<Integer> migrations = new TreeSet<>();
    for (Path killed : disk.copies) {
      try (StorageEngine engine =
          DatabaseFiles.open(DatabaseOptions.at(killed).storage().forReading())) {
        migrations.add(engine.catalog().migration());
      }
      assertEquals(expected, contents(killed), killed.getFileName().toString());
    }
    assertEquals(2, migrations.size(), "kills leave none of the migrations, or all: " + migrations);
    assertTrue(migrations.contains(Catalog.LAST_MIGRATION));
  }

  /** The rows of each table and view, once the database has passed its check. */
  private static Map<String, String> contents(Path directory) throws SQLException {
    Map<String, String> contents = new TreeMap<>();
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
        Statement statement = connection.createStatement()) {
      assertEquals("", answer(statement, "CHECK DATABASE"));
      String names =
          answer(
              statement,
              """
              SELECT format('%I.%I', table_schema, table_name) FROM information_schema.tables
              WHERE table_schema NOT IN ('sys', 'pg_catalog', 'information_schema')
                AND table_name <> 'v_clock'
              """);
      assertFalse(names.isEmpty());
      for (String name : names.split(" ", -1)) {
        String digest = "SELECT count(*), md5(string_agg(r::text, '' ORDER BY r::text)) FROM %s r";
        contents.put(name, answer(statement, digest.formatted(name)));
      }
    }
    return contents;
  }

  private final class KillingDisk extends ForwardingDisk {
    private final Path directory;
    private final List<Path> copies = new ArrayList<>();

    KillingDisk(Path directory) {
      super(new LocalDisk());
      this.directory = directory;
    }

    private synchronized void kill(String step) throws IOException {
      Path copy = folder.resolve(copies.size() + "-" + step);
      try (Stream<Path> paths = Files.walk(directory)) {
        for (Path path : paths.toList()) {
          Files.copy(path, copy.resolve(directory.relativize(path)));
        }
      }
      copies.add(copy);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
      kill("rename-" + to.getFileName());
      super.rename(from, to);
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
      super.delete(file);
    }

    @Override
    public synchronized void syncFolder(Path synced) throws IOException {
      kill("sync-" + synced.getFileName());
      super.syncFolder(synced);
    }

    @Override
    public synchronized DiskFile create(Path file) throws IOException {
      return watched(file, super.create(file));
    }

    @Override
    public DiskFile open(Path file) throws IOException {
      return watched(file, super.open(file));
    }

    private DiskFile watched(Path path, DiskFile file) {
      boolean isLog = path.getParent().endsWith("wal");
      return new DiskFile() {
        @Override
        public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
          synchronized (KillingDisk.this) {
            if (isLog && IntStream.range(start, start + count).anyMatch(i -> bytes[i] != 0)) {
              file.write(offsetBytes, bytes, start, count / 2);
              kill("write-" + path.getFileName());
            }
            file.write(offsetBytes, bytes, start, count);
          }
        }

        @Override
        public void force() throws IOException {
          kill("force-" + path.getFileName());
          file.force();
        }

        @Override
        public long sizeBytes() throws IOException {
          return file.sizeBytes();
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }
}
