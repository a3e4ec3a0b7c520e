package io.phenixdb.executor.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Statements wait for each other's memory, and one of them can always finish. */
@Timeout(60)
class MemoryQueueTest {
  private static final long MIB = 1 << 20;

  /** Each reading of the clock is a minute later, so every wait for idle holders is over. */
  private static final long LEAP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final MemoryPool pool = new MemoryPool(512 * MIB, 512 * MIB, _ -> 0);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicLong clock = new AtomicLong();
  private volatile long stepNanos;
  private final MemoryBudget budget =
      new MemoryBudget(256 * MIB, pool, () -> clock.addAndGet(stepNanos));

  @AfterEach
  void close() {
    threads.shutdownNow();
  }

  private StatementMemory holding(long bytes) {
    StatementMemory statement = budget.forStatement(Cancellation.withoutDeadline());
    statement.reserve(bytes);
    return statement;
  }

  private void awaitWaiting(int count) {
    while (budget.waiting() != count) {
      Thread.yield();
    }
  }

  private List<StatementMemory> allThatAreAdmitted() {
    return Stream.generate(() -> holding(MIB)).limit(17).toList();
  }

  @Test
  void statementsThatCannotSpillAndEachNeedMostOfTheBudgetAllFinish() throws Exception {
    Callable<Long> growing =
        () -> {
          try (StatementMemory statement = holding(MIB)) {
            for (int i = 1; i < 240; i++) {
              statement.reserve(MIB);
              Thread.yield();
            }
            return statement.reservedBytes();
          }
        };
    for (Future<Long> held : threads.invokeAll(Collections.nCopies(200, growing))) {
      assertEquals(240 * MIB, held.get());
    }
    assertEquals(0, budget.reservedBytes());
  }

  @Test
  void aStatementSpillsBesideALargeOneButKeepsItsGuarantee() {
    try (StatementMemory _ = holding(200 * MIB);
        StatementMemory _ = holding(100 * MIB);
        StatementMemory third = holding(0)) {
      assertFalse(third.tryReserve(30 * MIB));
      assertTrue(third.tryReserve(third.guaranteedBytes()));
    }
  }

  @Test
  void aStatementThatExceedsTheBudgetAloneFailsAtOnce() {
    try (StatementMemory statement = holding(MIB)) {
      assertEquals(
          SqlState.OUT_OF_MEMORY,
          assertThrows(DatabaseException.class, () -> statement.reserve(256 * MIB)).state());
    }
  }

  @Test
  void aLargeStatementQueuesUntilAnotherPausesAndASmallOneNever() throws Exception {
    List<StatementMemory> admitted = allThatAreAdmitted();
    Future<StatementMemory> next = threads.submit(() -> holding(MIB));
    awaitWaiting(1);
    holding(1_000).close();
    admitted.getFirst().pause();
    next.get().close();
    admitted.forEach(StatementMemory::close);
    assertEquals(0, budget.reservedBytes());
  }

  @Test
  void oneThreadOpensManyCursors() {
    List<StatementMemory> cursors = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      cursors.add(holding(4 * MIB));
      cursors.getLast().pause();
    }
    assertEquals(240 * MIB, budget.reservedBytes());
  }

  @Test
  void aCancelEndsTheWait() throws Exception {
    List<StatementMemory> admitted = allThatAreAdmitted();
    Cancellation cancellation = Cancellation.withoutDeadline();
    Future<DatabaseException> failure =
        threads.submit(() ->
            assertThrows(
                DatabaseException.class, () -> budget.forStatement(cancellation).reserve(MIB)));
    awaitWaiting(1);
    cancellation.cancel();
    assertEquals(SqlState.QUERY_CANCELED, failure.get().state());
    admitted.forEach(StatementMemory::close);
    assertEquals(0, budget.reservedBytes());
  }

  @Test
  void aStatementIsAdmittedWhenNoneOfTheOthersWorks() {
    var _ = allThatAreAdmitted();
    stepNanos = LEAP_NANOS;
    assertEquals(MIB, holding(MIB).reservedBytes());
  }

  @Test
  void idleCursorsThatFillTheHeapFailAStatementInsteadOfBlockingItForEver() {
    stepNanos = LEAP_NANOS;
    holding(200 * MIB).pause();
    holding(200 * MIB).pause();
    assertEquals(
        SqlState.OUT_OF_MEMORY,
        assertThrows(DatabaseException.class, () -> holding(200 * MIB)).state());
  }
}
