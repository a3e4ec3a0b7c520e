package io.phenixdb.storage.transaction.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks that are taken without the mutex race with locks that are kept in bitmaps. */
@Tag("long")
class LockTableRaceTest {
  private static final long TABLE = 1;
  private static final long[] ROWS = LongStream.rangeClosed(1, ManyLocks.FROM + 1).toArray();

  private final LockTable table = new LockTable();
  private final AtomicReferenceArray<LockHolder> owners =
      new AtomicReferenceArray<>(ROWS.length + 1);

  /** A statement that is run again asks for the locks that it has kept. */
  @ParameterizedTest
  @ValueSource(ints = {ManyLocks.FROM / 2, ManyLocks.FROM + 1})
  void aHolderNeitherLosesItsRowsNorWaitsForThem(int takenAgain) throws Exception {
    LockWait never = _ -> fail("it waits for a row that it has locked");
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      for (int round = 0; round < 200; round++) {
        LockHolder holder = new LockHolder("statement");
        table.takeRows(TABLE, ROWS, ROWS.length, holder, never);
        Future<?> rival = thread.submit(this::assertAllAreLocked);
        for (int run = 0; run < 10 && !rival.isDone(); run++) {
          table.takeRows(TABLE, ROWS, takenAgain, holder, never);
        }
        rival.get();
        table.release(holder);
      }
    }
  }

  private void assertAllAreLocked() {
    LockHolder rival = new LockHolder("rebalancer");
    for (long row : ROWS) {
      assertFalse(table.tryTake(new Claim(TABLE, row), rival, LockMode.ACCESS_EXCLUSIVE));
    }
    table.release(rival);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void everyRowHasOneOwnerAndEveryWaitEnds(int seed) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> clients = new ArrayList<>();
      for (int client = 0; client < 4; client++) {
        Random random = new Random(seed * 100L + client);
        clients.add(
            threads.submit(() -> {
              for (int i = 0; i < 1_000; i++) {
                runTransaction(random);
              }
            }));
      }
      for (Future<?> client : clients) {
        client.get();
      }
    }
    assertEquals(0, table.waiting());
    table.takeRows(TABLE, ROWS, ROWS.length, new LockHolder(this), _ -> fail("a lock is left"));
  }

  private void runTransaction(Random random) {
    LockHolder holder = new LockHolder(Thread.currentThread());
    try {
      for (int step = 0; step < 4; step++) {
        lockSome(holder, random);
      }
    } catch (DatabaseException e) {
      assertEquals(SqlState.DEADLOCK_DETECTED, e.state());
    } finally {
      for (long row : ROWS) {
        owners.compareAndSet((int) row, holder, null);
      }
      table.release(holder);
    }
  }

  private void lockSome(LockHolder holder, Random random) {
    Claim claim = new Claim(TABLE, 1 + random.nextInt(8));
    switch (random.nextInt(6)) {
      case 0 -> {
        table.takeRows(TABLE, ROWS, ROWS.length, holder, LockWait.SLEEPING);
        LongStream.of(ROWS).forEach(row -> own(row, holder));
      }
      case 1 -> {
        assertTrue(table.take(claim, holder, LockMode.SHARE, LockWait.SLEEPING));
        LockHolder owner = owners.get((int) claim.rowId());
        assertTrue(owner == null || owner == holder, "an exclusive lock is shared");
      }
      case 2, 3 -> {
        assertTrue(table.take(claim, holder, LockMode.ACCESS_EXCLUSIVE, LockWait.SLEEPING));
        own(claim.rowId(), holder);
      }
      default -> {
        if (table.tryTake(claim, holder, LockMode.ACCESS_EXCLUSIVE)) {
          own(claim.rowId(), holder);
        }
      }
    }
  }

  private void own(long row, LockHolder holder) {
    LockHolder before = owners.getAndSet((int) row, holder);
    assertTrue(before == null || before == holder, "a row has two owners");
  }
}
