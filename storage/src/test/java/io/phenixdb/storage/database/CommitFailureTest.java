package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.MemoryCommitLog;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.KeySpill;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.table.state.TimestampSource;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionIds;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commits that the log refuses, or that reach the log but not memory. */
class CommitFailureTest {
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("v", DataType.vector(2, VectorElement.FLOAT32))
          .key(0)
          .define();
  private static final VectorIndexDefinition INDEX =
      new VectorIndexDefinition(
          2,
          new QualifiedName("main", "i"),
          1,
          1,
          List.of(),
          VectorIndexDefinition.Method.RPI,
          Distance.values()[0],
          90,
          Map.of(),
          null);

  @TempDir Path folder;

  private volatile boolean failing;

  /** The indexes of this module, which fail to take rows when the test wants it. */
  private DerivedIndexFactory failingIndexes() {
    DerivedIndexFactory real = new DerivedIndexes();
    return (DerivedIndexFactory)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DerivedIndexFactory.class},
            (proxy, method, arguments) -> {
              Object result = call(method, real, arguments);
              return switch (result) {
                case DerivedIndex index -> failing(index);
                case DerivedIndexFactory _ -> proxy;
                case null, default -> result;
              };
            });
  }

  private DerivedIndex failing(DerivedIndex index) {
    return (DerivedIndex)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DerivedIndex.class},
            (proxy, method, arguments) -> {
              if (failing && method.getName().equals("rowsCommitted")) {
                throw new IllegalStateException("no room in the index");
              }
              return call(method, index, arguments);
            });
  }

  private static Object call(java.lang.reflect.Method method, Object target, Object[] arguments)
      throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private StorageEngine open(DerivedIndexFactory factory) {
    return DatabaseFiles.open(
        new StorageOptions(
            folder.resolve("db"), true, Durability.ON, 10, 1024, null, false, Clock.systemUTC()),
        factory);
  }

  private static void insert(StorageEngine engine, long id) {
    Tables.insert(engine, TABLE, Tables.row(id, new float[] {id, 1}));
  }

  @Test
  void aCommitThatCannotBeAppliedIsNotAcknowledgedAndComesBackFromTheLog() {
    try (StorageEngine engine = open(failingIndexes())) {
      Tables.create(engine, TABLE);
      try (Transaction transaction = Tables.begin(engine)) {
        transaction.change(new CatalogChange.CreateVectorIndex(INDEX));
        transaction.commit();
      }
      insert(engine, 1);
      failing = true;
      assertThrows(DatabaseException.class, () -> insert(engine, 2));
      failing = false;
      assertEquals(1, Tables.scan(engine, TABLE).size());
      assertThrows(DatabaseException.class, () -> insert(engine, 3));
      // Written down now, the second commit would count as applied and be lost.
      assertThrows(DatabaseException.class, engine::checkpoint);
    }
    try (StorageEngine engine = open(new DerivedIndexes())) {
      assertEquals(2, Tables.scan(engine, TABLE).size());
      assertTrue(engine.check().clean(), () -> engine.check().problems().toString());
    }
  }

  /** Storage that finds no memory for what it reads while the test wants it. */
  private Disk failingDisk() {
    Disk real = new LocalDisk();
    return (Disk)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Disk.class},
            (proxy, method, arguments) -> {
              if (failing && List.of("map", "read").contains(method.getName())) {
                throw new OutOfMemoryError("Java heap space");
              }
              return call(method, real, arguments);
            });
  }

  @Test
  void anIndexForWhichThereIsNoMemoryIsRefusedAndHarmsNothing() {
    TableDefinition table =
        Tables.table(1, "t")
            .with("id!", DataType.BIGINT)
            .with("v", DataType.vector(2, VectorElement.FLOAT32))
            .with("n", DataType.BIGINT)
            .key(0)
            .define();
    IndexDefinition index =
        new IndexDefinition(3, new QualifiedName("main", "j"), 1, List.of(2), false, null, null);
    StorageOptions options =
        new StorageOptions(
            folder.resolve("db"), true, Durability.ON, 10, 1024, null, false, Clock.systemUTC());
    try (StorageEngine engine = DatabaseFiles.open(options, new DerivedIndexes(), failingDisk())) {
      Tables.create(engine, table);
      Tables.insert(engine, table, Tables.row(1L, new float[] {1, 2}, 3L));
      engine.moveToTier(table, all(engine, table), Tier.COLD, moved -> {});
      long id = 1;
      for (CatalogChange change :
          List.of(
              new CatalogChange.CreateIndex(index), new CatalogChange.CreateVectorIndex(INDEX))) {
        DatabaseException error =
            assertThrows(DatabaseException.class, () -> change(engine, change, true));
        assertEquals(SqlState.OUT_OF_MEMORY, error.state());
        Tables.insert(engine, table, Tables.row(++id, new float[] {1, 2}, 3L));
        change(engine, change, false);
        Tables.insert(engine, table, Tables.row(++id, new float[] {1, 2}, 3L));
        engine.checkpoint();
      }
      assertEquals(5, Tables.scan(engine, table).size());
      assertEquals(List.of(), engine.check().problems());
    }
  }

  private void change(StorageEngine engine, CatalogChange change, boolean withoutMemory) {
    try (Transaction transaction = Tables.begin(engine)) {
      transaction.change(change);
      // New segments: what the commit reads of them is not in the cache.
      TableDefinition table = Tables.current(engine, TABLE);
      engine.moveToTier(table, all(engine, table), Tier.WARM, moved -> {});
      engine.moveToTier(table, all(engine, table), Tier.COLD, moved -> {});
      failing = withoutMemory;
      transaction.commit();
    } finally {
      failing = false;
    }
  }

  private static RowIdSet all(StorageEngine engine, TableDefinition table) {
    RowIdSet rows = new RowIdSet();
    try (Transaction transaction = Tables.begin(engine)) {
      Tables.scan(transaction, table, ScanRequest.ROW_ID)
          .forEach(values -> rows.add((Long) values.getFirst()));
    }
    return rows;
  }

  /** A log whose answers the test gives. */
  private static final class PromisingLog implements CommitLog {
    private final CommitLog memory = new MemoryCommitLog();
    final BlockingQueue<CompletableFuture<LogPosition>> promises = new LinkedBlockingQueue<>();
    volatile boolean answersAtOnce = true;

    @Override
    public boolean keepsRecords() {
      return true;
    }

    @Override
    public CompletableFuture<LogPosition> append(List<LogRecord> batch) {
      CompletableFuture<LogPosition> future = memory.append(batch);
      if (answersAtOnce) {
        return future;
      }
      CompletableFuture<LogPosition> promise = new CompletableFuture<>();
      promises.add(promise);
      return promise;
    }

    @Override
    public void readAfter(LogPosition position, LogConsumer consumer) {}

    @Override
    public void truncateBefore(LogPosition position) {}

    @Override
    public LogPosition durable() {
      return memory.durable();
    }

    @Override
    public LogPosition last() {
      return memory.last();
    }

    @Override
    public void sync() {}

    @Override
    public Role role() {
      return Role.LEADER;
    }

    @Override
    public void onRoleChange(RoleListener listener) {}

    @Override
    public Counters counters() {
      return memory.counters();
    }

    @Override
    public void close() {}
  }

  private static Thread inserting(
      TransactionSystem system, long id, BlockingQueue<Object> results) {
    return Thread.ofPlatform()
        .start(() -> {
          try (Transaction transaction = system.begin(IsolationLevel.SNAPSHOT, false)) {
            Batch row = Tables.rows(TABLE, Tables.row(id, null));
            transaction.insert(TABLE, row);
            transaction.commit();
            results.add("committed");
          } catch (DatabaseException e) {
            results.add(e.state());
          } catch (Throwable e) {
            results.add(e);
          }
        });
  }

  /** An engine with an empty table, whose next commits wait for the test. */
  private static TransactionSystem over(PromisingLog log) {
    DatabaseState state =
        new DatabaseState(
            log,
            new NoDerivedIndexes(),
            HotBudget.unlimited(),
            new KeySpill(HotBudget.unlimited(), null),
            new SnapshotRegistry());
    CommitSequencer sequencer =
        new CommitSequencer(
            state,
            log,
            new TimestampSource(Clock.systemUTC()),
            Encryption.none(new LocalDisk()).schemas());
    TransactionSystem system =
        new TransactionSystem(
            state,
            sequencer,
            new NoDerivedIndexes(),
            new TransactionIds(Clock.systemUTC(), 0),
            Durability.ON,
            10);
    try (Transaction transaction = system.begin(IsolationLevel.SNAPSHOT, false)) {
      transaction.change(new CatalogChange.CreateTable(TABLE));
      transaction.commit();
    }
    log.answersAtOnce = false;
    return system;
  }

  /** Commits a serializable transaction that finds one key absent and inserts another. */
  private static Future<?> insertingAfterLookup(
      TransactionSystem system, long absent, long id, ExecutorService threads) {
    Transaction transaction = system.begin(IsolationLevel.SERIALIZABLE, false);
    assertEquals(TableReader.NO_ROW, transaction.read(TABLE).lookupLong(0, absent));
    transaction.insert(TABLE, Tables.rows(TABLE, Tables.row(id, null)));
    return threads.submit(() -> {
      try (transaction) {
        transaction.commit();
      }
    });
  }

  @Test
  void serializableCommitsShareASyncUnlessOneChangesWhatAnotherHasRead() throws Exception {
    PromisingLog log = new PromisingLog();
    TransactionSystem system = over(log);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Future<?> first = insertingAfterLookup(system, 3, 1, threads);
      CompletableFuture<LogPosition> firstPromise = log.promises.take();
      Future<?> unrelated = insertingAfterLookup(system, 4, 2, threads);
      CompletableFuture<LogPosition> secondPromise = log.promises.take();
      log.answersAtOnce = true;
      Future<?> writeSkew = insertingAfterLookup(system, 1, 3, threads);
      firstPromise.complete(log.last());
      secondPromise.complete(log.last());
      first.get();
      unrelated.get();
      Throwable conflict = assertThrows(ExecutionException.class, writeSkew::get).getCause();
      assertEquals(SqlState.SERIALIZATION_FAILURE, ((DatabaseException) conflict).state());
    }
  }

  @Test
  void aCommitBehindOneThatStillWaitsForTheLogDoesNotMakeThatOneVisible() throws Exception {
    PromisingLog log = new PromisingLog();
    TransactionSystem system = over(log);
    BlockingQueue<Object> results = new LinkedBlockingQueue<>();
    Thread first = inserting(system, 1, results);
    CompletableFuture<LogPosition> firstPromise = log.promises.take();
    Thread second = inserting(system, 2, results);
    CompletableFuture<LogPosition> secondPromise = log.promises.take();
    DatabaseException refused = new DatabaseException(SqlState.IO_ERROR, "the disk is broken");
    // The log refuses the later batch at once; the earlier one still waits for the disk.
    secondPromise.completeExceptionally(refused);
    while (second.getState() == Thread.State.RUNNABLE) {
      Thread.onSpinWait();
    }
    firstPromise.completeExceptionally(refused);
    first.join();
    second.join();
    assertEquals(List.of(SqlState.IO_ERROR, SqlState.IO_ERROR), List.copyOf(results));
    try (Transaction transaction = system.begin(IsolationLevel.SNAPSHOT, true)) {
      assertEquals(List.of(), Tables.scan(transaction, TABLE));
    }
  }
}
