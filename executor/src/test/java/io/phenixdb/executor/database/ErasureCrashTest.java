package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.MarkerSearch.SECRET;
import static io.phenixdb.executor.database.MarkerSearch.holders;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.search.DerivedIndexes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A process that is killed during VACUUM FULL loses no commit, and the next run erases the rows.
 * The files are copied at some renamings and deletions, as a kill there would leave them.
 */
@Tag("long")
class ErasureCrashTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 106);
  private static final int SCALE = Integer.getInteger("phenix.test.scale", 1);
  private static final int STEPS_A_KILL = 16;
  private static final String FILLING =
      """
      CREATE TABLE note (id INT PRIMARY KEY, owner TEXT, body TEXT, e VECTOR(2)) WITH SYSTEM VERSIONING PLACE;
      CREATE FULLTEXT INDEX ON note (body); CREATE VECTOR INDEX ON note (e);
      CREATE TABLE tick (n INT PRIMARY KEY, body TEXT) PLACE;
      INSERT INTO note SELECT n, CASE n % 100 WHEN 7 THEN 'ann' ELSE 'bob' END,
        CASE n % 100 WHEN 7 THEN 'SECRET ' || n ELSE 'note ' || n END, ARRAY[n, 1]::vector(2)
        FROM generate_series(1, 12000) AS n;
      UPDATE note SET body = body || ' again' WHERE id < 500;
      ALTER TABLE note SET TIER COLD WHERE id BETWEEN 500 AND 3000; CHECKPOINT;
      INSERT INTO note VALUES (0, 'ann', 'SECRET', '[0,0]');
      DELETE FROM note WHERE owner = 'ann'; DELETE HISTORY FROM note WHERE owner = 'ann'\
      """;

  @TempDir Path folder;

  private final AtomicLong committed = new AtomicLong();
  private final List<Image> images = new ArrayList<>();

  /** The files at one moment, and the commits of the writer that were acknowledged by then. */
  private record Image(Path directory, long committed, String step) {}

  private final class KillingDisk extends ForwardingDisk {
    private int steps = new Random(SEED).nextInt(STEPS_A_KILL);
    volatile boolean armed;

    KillingDisk() {
      super(new LocalDisk());
    }

    @Override
    public synchronized DiskFile create(Path file) throws IOException {
      return super.create(file);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
      super.rename(from, to);
      maybeCopy(to);
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
      boolean existed = exists(file);
      super.delete(file);
      if (existed) {
        maybeCopy(file);
      }
    }

    /** A writer only appends to the log, which is copied last. */
    private void maybeCopy(Path step) throws IOException {
      if (!armed || (steps++ % STEPS_A_KILL >= SCALE && !step.toString().endsWith(".cq4"))) {
        return;
      }
      Path source = folder.resolve("database");
      Image image = new Image(folder.resolve("image" + images.size()), committed.get(), "" + step);
      try (Stream<Path> paths = Files.walk(source)) {
        for (Path path :
            paths.sorted(Comparator.comparing(each -> each.toString().endsWith(".log"))).toList()) {
          try {
            Files.copy(path, image.directory().resolve(source.relativize(path)));
          } catch (NoSuchFileException _) {
            // A scratch file has gone meanwhile.
          }
        }
      }
      images.add(image);
    }
  }

  private DatabaseOptions options(Path directory, boolean encrypted) throws IOException {
    OperationOptions operations =
        OperationOptions.defaults().withJournal(JournalOptions.off().withChanges(true));
    if (encrypted) {
      Path key = folder.resolve("key");
      Files.writeString(key, Base64.getEncoder().encodeToString(new byte[32]));
      operations = operations.withEncryptionKey(key.toString());
    }
    return new DatabaseOptions(
        StorageOptions.at(directory).with(operations), DatabaseOptions.inMemory().memoryBytes());
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "true, 2"})
  void noCommitIsLostAndNoFileHoldsTheMarker(boolean encrypted, int shards) throws Exception {
    Path directory = folder.resolve("database");
    DatabaseOptions options = options(directory, encrypted);
    KillingDisk disk = new KillingDisk();
    try (Database database =
            EmbeddedDatabase.over(
                DatabaseFiles.open(options.storage(), new DerivedIndexes(), disk), options);
        Session session = database.connect("me");
        Session writer = database.connect("me")) {
      if (shards > 0) {
        run(session, "ALTER DATABASE ADD SHARDS " + shards);
      }
      fill(session, shards);
      assertEquals(
          shards > 0 ? Set.of("shards") : Set.of("cold", "indexes", "journal", "tables", "wal"),
          holders(directory));
      AtomicBoolean writing = new AtomicBoolean(true);
      CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> write(writer, writing));
      disk.armed = true;
      run(session, "VACUUM FULL note");
      disk.armed = false;
      writing.set(false);
      writes.join();
      assertErased(session, new Image(directory, committed.get(), "no kill"));
    }
    assertTrue(images.size() >= 2, images.size() + " kills");
    for (Image image : images) {
      try (Database database = EmbeddedDatabase.open(options(image.directory(), encrypted));
          Session session = database.connect("me")) {
        run(session, "VACUUM FULL note");
        assertErased(session, image);
      }
      FileTrees.delete(image.directory());
    }
  }

  private static void fill(Session session, int shards) {
    for (String sql : FILLING.replace("SECRET", SECRET).split(";")) {
      String key = sql.contains("tick") ? "(n)" : "(id)";
      run(session, sql.replace("PLACE", shards > 0 ? "DISTRIBUTED BY " + key : ""));
    }
  }

  /** Each commit changes the table that is being erased, and one that keeps its change feed. */
  private void write(Session writer, AtomicBoolean writing) {
    for (long n = 1; writing.get(); n++) {
      run(writer, "BEGIN");
      run(writer, "INSERT INTO tick VALUES (" + n + ")");
      run(writer, "UPDATE note SET body = 'tick " + n + "' WHERE id = 1");
      run(writer, "COMMIT");
      committed.set(n);
    }
  }

  private void assertErased(Session session, Image image) throws IOException {
    String where = image.step() + ", seed " + SEED;
    long ticks = (Long) value(session, "SELECT count(*) FROM tick");
    assertTrue(ticks >= image.committed(), where);
    assertEquals(ticks, value(session, "SELECT count(*) FROM TABLE(CHANGES('tick'))"), where);
    assertEquals(11_880L, value(session, "SELECT count(*) FROM note"), where);
    assertEquals(
        11_880L + 494 + ticks,
        value(session, "SELECT count(*) FROM note FOR SYSTEM_TIME ALL"),
        where);
    assertEquals(List.of(), rows(session, "CHECK DATABASE"), where);
    Path backup = folder.resolve("backup");
    run(session, "BACKUP DATABASE TO '" + backup + "'");
    assertEquals(Set.of(), MarkerSearch.files(backup), where);
    assertEquals(Set.of(), MarkerSearch.files(image.directory()), where);
    FileTrees.delete(backup);
  }
}
