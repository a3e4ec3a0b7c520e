package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What may happen while the rows of a large commit are being written to the log. */
@Tag("long")
final class EarlyRowsTest {
  private static final int ROWS = 40_000;
  private static final int BATCH = 1_000;
  private static final TableDefinition TABLE = table(1, "t");

  @TempDir private Path folder;
  private final InterruptedDisk disk = new InterruptedDisk();
  private StorageEngine engine;
  private String padding = "x".repeat(150);
  private long budgetBytes = 3 << 20;

  /** Runs an action when the log has grown by some megabytes. */
  private static final class InterruptedDisk extends ForwardingDisk {
    private final AtomicLong bytesLeft = new AtomicLong();
    private volatile Interruption action = () -> {};
    private volatile boolean full;

    interface Interruption {
      void run() throws IOException;
    }

    InterruptedDisk() {
      super(new LocalDisk());
    }

    void after(int megabytes, Interruption next) {
      action = next;
      bytesLeft.set((long) megabytes << 20);
    }

    @Override
    public DiskFile create(Path file) throws IOException {
      return !file.getParent().endsWith("wal")
          ? super.create(file)
          : new ForwardingFile(super.create(file)) {
            @Override
            public void write(long offset, byte[] bytes, int start, int count) throws IOException {
              boolean preallocating = bytes[start] == 0;
              if (preallocating && full) {
                throw new IOException("No space left on device");
              }
              if (!preallocating && bytesLeft.get() > 0 && bytesLeft.addAndGet(-count) <= 0) {
                action.run();
              }
              super.write(offset, bytes, start, count);
            }
          };
    }
  }

  private static TableDefinition table(long id, String name) {
    return Tables.table(id, name)
        .with("id!", DataType.BIGINT)
        .with("text", DataType.VARCHAR)
        .key(0)
        .define();
  }

  private StorageEngine open(String name) {
    return DatabaseFiles.open(
        new StorageOptions(
            folder.resolve(name),
            true,
            Durability.ON,
            10,
            8_192,
            null,
            false,
            Clock.systemUTC(),
            OperationOptions.defaults().withJournal(JournalOptions.off().withAudit(true)),
            new HotMemory(budgetBytes, HotMemory.Overflow.FREEZE)),
        new NoDerivedIndexes(),
        disk);
  }

  @BeforeEach
  void create() {
    engine = open("db");
    Tables.create(engine, TABLE);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  /** Starts work in the middle of the next load, which goes on once that work waits for it. */
  private <T> Future<T> meanwhile(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    disk.after(
        2,
        () -> {
          Thread thread = Thread.ofPlatform().start(task);
          while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.yield();
          }
        });
    return task;
  }

  private long load(long first, int count) {
    try (Transaction transaction = Tables.begin(engine)) {
      insert(transaction, TABLE, first, count);
      return transaction.commit();
    }
  }

  private void insert(Transaction transaction, TableDefinition table, long first, int count) {
    for (long from = first; from < first + count; from += BATCH) {
      Tables.insert(
          transaction,
          table,
          LongStream.range(from, Math.min(first + count, from + BATCH))
              .mapToObj(id -> Tables.row(id, id + padding))
              .toArray(Object[][]::new));
    }
  }

  private void assertRows(StorageEngine database, TableDefinition table, int count) {
    assertEquals(List.of(), database.check().problems());
    try (Transaction transaction = Tables.begin(database)) {
      assertEquals(count, Tables.scan(transaction, table, 0).size());
      for (long id = count - 1; id >= 0; id -= 2_997) {
        assertEquals(List.of(id, id + padding), Tables.get(transaction, table, id));
      }
    }
  }

  /** Copies what a crash of the process would leave. */
  private void crash() throws IOException {
    Path database = folder.resolve("db");
    try (Stream<Path> files = Files.walk(database)) {
      for (Path file : files.filter(each -> !each.startsWith(database.resolve("tmp"))).toList()) {
        Files.copy(file, folder.resolve("crashed").resolve(database.relativize(file)));
      }
    }
  }

  private void assertRowsSurvive(TableDefinition table, int count) throws IOException {
    crash();
    assertRows(engine, table, count);
    engine.close();
    for (String name : List.of("crashed", "db")) {
      try (StorageEngine reopened = open(name)) {
        assertRows(reopened, table, count);
      }
    }
  }

  @Test
  void aSmallCommitToTheSameTableOvertakesIt() throws Exception {
    load(0, 10);
    Future<Long> small = meanwhile(() -> load(ROWS, 1));
    long large = load(10, ROWS - 10);
    assertTrue(small.get() < large);
    assertRowsSurvive(TABLE, ROWS + 1);
  }

  @Test
  void aCheckpointKeepsItsRowsRecoverable() throws Exception {
    Future<?> checkpoint =
        meanwhile(
            Executors.callable(() -> {
              engine.checkpoint();
            }));
    load(0, ROWS);
    checkpoint.get();
    assertRowsSurvive(TABLE, ROWS);
  }

  @Test
  void theRowsOfACommitThatFoundTheDiskFullAreIgnored() throws IOException {
    disk.after(1, () -> disk.full = true);
    assertEquals(
        SqlState.DISK_FULL,
        assertThrows(DatabaseException.class, () -> load(ROWS, 2 * ROWS)).state());
    disk.full = false;
    load(0, ROWS);
    assertRowsSurvive(TABLE, ROWS);
  }

  @Test
  void aCrashBeforeTheCommitLeavesNothingOfIt() {
    load(0, 10);
    disk.after(3, this::crash);
    load(10, ROWS);
    try (StorageEngine recovered = open("crashed")) {
      assertRows(recovered, TABLE, 10);
    }
  }

  @Test
  void theTableMayBeCreatedByTheSameTransaction() throws IOException {
    TableDefinition other = table(2, "other");
    try (Transaction transaction = Tables.begin(engine)) {
      insert(transaction, TABLE, 0, 1);
      transaction.change(new CatalogChange.CreateTable(other));
      insert(transaction, other, 0, ROWS);
      transaction.commit();
    }
    assertEquals(2, engine.journal().auditTrail().size());
    assertRowsSurvive(other, ROWS);
  }

  @Test
  void theKeysOfManyLoadsAreMerged() throws IOException {
    padding = "x".repeat(20);
    for (int i = 0; i < 10; i++) {
      load((long) i * ROWS, ROWS);
    }
    engine.close();
    try (Stream<Path> files = Files.list(folder.resolve("db/keys"))) {
      assertTrue(files.count() < 10);
    }
    engine = open("db");
    assertRows(engine, TABLE, 10 * ROWS);
  }

  /** A log file above 2 GiB cannot be read. */
  @Test
  void aRestoreSplitsItIntoFilesOfTheUsualSize() throws IOException {
    engine.close();
    padding = "x".repeat(2_000);
    budgetBytes = 64 << 20;
    engine = open("db");
    engine.backup(folder.resolve("backup"), (_, _) -> {});
    load(0, ROWS);
    BackupRestore.restore(
        Encryption.none(new LocalDisk()),
        new BackupRestore.Request(
            folder.resolve("backup"),
            folder.resolve("restored"),
            List.of(folder.resolve("db/wal")),
            null),
        (_, _) -> {});
    try (Stream<Path> files = Files.list(folder.resolve("restored/wal"))) {
      assertEquals(2, files.count());
    }
    engine.close();
    engine = open("restored");
    assertRows(engine, TABLE, ROWS);
  }
}
