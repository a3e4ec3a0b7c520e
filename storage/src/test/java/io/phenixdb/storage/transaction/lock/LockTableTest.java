package io.phenixdb.storage.transaction.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LockTableTest {
  private static final Claim ROW = new Claim(7, 1);
  private static final Claim OTHER_ROW = new Claim(7, 2);
  private static final LockMode ACCESS_EXCLUSIVE = LockMode.ACCESS_EXCLUSIVE;

  private final LockTable table = new LockTable();
  private final List<CompletableFuture<Void>> waits = new ArrayList<>();

  /** Thrown instead of sleeping, so that one thread can play several transactions. */
  private static final class StillWaiting extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static LockHolder transaction(String caller) {
    return new LockHolder(caller);
  }

  /** Waits in a thread of its own; returns once it stands in line. */
  private CompletableFuture<Boolean> waitFor(Claim claim, LockHolder holder) {
    CompletableFuture<Void> inLine = new CompletableFuture<>();
    CompletableFuture<Boolean> taken = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          LockWait wait =
              granted -> {
                inLine.complete(null);
                granted.join();
              };
          try {
            taken.complete(table.take(claim, holder, ACCESS_EXCLUSIVE, wait));
          } catch (RuntimeException e) {
            taken.completeExceptionally(e);
          } finally {
            inLine.complete(null);
          }
        });
    inLine.join();
    return taken;
  }

  private void giveUp(CompletableFuture<Void> granted) {
    waits.add(granted);
    throw new StillWaiting();
  }

  @Test
  void aLockIsFreeAgainWhenItsTransactionEnds() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("b");
    assertTrue(table.tryTake(ROW, first, ACCESS_EXCLUSIVE));
    assertTrue(table.tryTake(ROW, first, ACCESS_EXCLUSIVE));
    assertFalse(table.tryTake(ROW, second, ACCESS_EXCLUSIVE));
    assertTrue(table.tryTake(OTHER_ROW, second, ACCESS_EXCLUSIVE));
    table.release(first);
    assertTrue(table.tryTake(ROW, second, ACCESS_EXCLUSIVE));
    table.release(second);
    assertTrue(table.tryTake(ROW, first, ACCESS_EXCLUSIVE));
  }

  @Test
  void thoseWhoWaitAreServedInTheirOrder() {
    LockHolder first = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    List<LockHolder> line = List.of(transaction("b"), transaction("c"), transaction("d"));
    List<CompletableFuture<Boolean>> taken = new ArrayList<>();
    for (LockHolder next : line) {
      taken.add(waitFor(ROW, next));
    }
    table.release(first);
    for (int i = 0; i < line.size(); i++) {
      assertTrue(taken.get(i).join());
      for (int later = i + 1; later < line.size(); later++) {
        assertFalse(taken.get(later).isDone());
      }
      assertFalse(table.tryTake(ROW, transaction("late"), ACCESS_EXCLUSIVE));
      table.release(line.get(i));
    }
  }

  @Test
  void oneLockIsReleasedWhetherItIsSharedQueuedOrInABitmap() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("b");
    assertTrue(table.tryTake(ROW, first, LockMode.SHARE));
    assertTrue(table.tryTake(ROW, second, LockMode.SHARE));
    table.release(ROW, first);
    assertFalse(table.holds(ROW, first));
    assertTrue(table.isTaken(ROW, first, ACCESS_EXCLUSIVE));
    assertFalse(table.isTaken(ROW, first, LockMode.SHARE));
    CompletableFuture<Boolean> writer = waitFor(ROW, first);
    table.release(ROW, second);
    assertTrue(writer.join());
    for (int row = 1; row <= 2 * ManyLocks.FROM; row++) {
      assertTrue(table.tryTake(new Claim(8, row), first, ACCESS_EXCLUSIVE));
    }
    Claim last = new Claim(8, 2 * ManyLocks.FROM);
    assertFalse(table.tryTake(last, second, LockMode.SHARE));
    table.release(last, first);
    assertTrue(table.tryTake(last, second, LockMode.SHARE));
  }

  @Test
  void waitingForAHolderKeepsNoLock() {
    LockHolder first = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    assertTrue(table.await(ROW, transaction("b"), _ -> table.release(first)));
    assertTrue(table.tryTake(ROW, transaction("c"), ACCESS_EXCLUSIVE));
  }

  @Test
  void aCallerDoesNotGoOnWithoutAnExplicitLock() {
    LockHolder first = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    assertFalse(table.take(ROW, transaction("a"), ACCESS_EXCLUSIVE, this::giveUp));
    assertEquals(
        SqlState.LOCK_NOT_AVAILABLE,
        assertThrows(
                DatabaseException.class,
                () ->
                    table.takeExplicit(
                        ROW, transaction("a"), ACCESS_EXCLUSIVE, CompletableFuture::join))
            .state());
  }

  @Test
  void anotherWorkerCanEndATransactionThatTheWaiterRanLast() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    table.takeExplicit(ROW, second, ACCESS_EXCLUSIVE, _ -> table.release(first));
    assertTrue(table.holds(ROW, second));
  }

  @Test
  void aWaitHasNoLimitOnceAnotherWorkerHasContinuedTheHolder() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    table.takeExplicit(
        ROW,
        second,
        ACCESS_EXCLUSIVE,
        granted -> {
          if (first.caller().equals("a")) {
            first.setCaller("b");
          } else {
            table.release(first);
          }
          granted.join();
        });
    assertTrue(table.holds(ROW, second));
  }

  @Test
  void whoGivesUpLeavesTheLine() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("b");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    assertThrows(StillWaiting.class, () -> table.take(ROW, second, ACCESS_EXCLUSIVE, this::giveUp));
    CompletableFuture<Boolean> third = waitFor(ROW, transaction("c"));
    table.release(first);
    assertTrue(third.join());
    assertFalse(waits.getFirst().isDone());
  }

  @Test
  void aSharedLockKeepsWritersAwayUntilAllHaveEnded() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("b");
    assertTrue(table.tryTake(ROW, first, LockMode.SHARE));
    assertTrue(table.tryTake(ROW, second, LockMode.SHARE));
    CompletableFuture<Boolean> writer = waitFor(ROW, transaction("c"));
    assertFalse(table.tryTake(ROW, transaction("d"), LockMode.SHARE), "behind the writer");
    table.release(first);
    assertFalse(writer.isDone());
    table.release(second);
    assertTrue(writer.join());
  }

  @Test
  void aReaderWhoWantsToWriteComesBeforeThoseInLine() {
    LockHolder first = transaction("a");
    table.tryTake(ROW, first, LockMode.SHARE);
    CompletableFuture<Boolean> second = waitFor(ROW, transaction("b"));
    assertTrue(table.take(ROW, first, ACCESS_EXCLUSIVE, this::giveUp));
    table.release(first);
    assertTrue(second.join());
  }

  @Test
  void aCircleIsToldToWhoWouldCloseIt() {
    LockHolder first = transaction("a");
    LockHolder second = transaction("b");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    table.tryTake(OTHER_ROW, second, ACCESS_EXCLUSIVE);
    CompletableFuture<Boolean> waiting = waitFor(OTHER_ROW, first);
    DatabaseException told =
        assertThrows(
            DatabaseException.class, () -> table.take(ROW, second, ACCESS_EXCLUSIVE, this::giveUp));
    assertEquals(SqlState.DEADLOCK_DETECTED, told.state());
    table.release(second);
    assertTrue(waiting.join());
  }

  @Test
  void aCallerNeverWaitsForHimself() {
    LockHolder first = transaction("a");
    table.tryTake(ROW, first, ACCESS_EXCLUSIVE);
    assertFalse(table.take(ROW, transaction("a"), ACCESS_EXCLUSIVE, this::giveUp));
    // Nor for a transaction that waits for the same caller.
    LockHolder second = transaction("b");
    table.tryTake(OTHER_ROW, second, ACCESS_EXCLUSIVE);
    CompletableFuture<Boolean> waiting = waitFor(ROW, second);
    assertFalse(table.take(OTHER_ROW, transaction("a"), ACCESS_EXCLUSIVE, this::giveUp));
    table.release(first);
    assertTrue(waiting.join());
  }

  @Test
  void whoWaitsForARowWaitsForItsNewVersion() {
    LockHolder writer = transaction("a");
    table.tryTake(ROW, writer, ACCESS_EXCLUSIVE);
    LockHolder second = transaction("b");
    CompletableFuture<Boolean> waiting = waitFor(ROW, second);
    table.handDown(writer, row -> row.equals(ROW) ? 99 : 0);
    Claim newer = new Claim(ROW.tableId(), 99);
    assertFalse(table.tryTake(newer, transaction("late"), ACCESS_EXCLUSIVE));
    table.release(writer);
    assertTrue(waiting.join());
    assertTrue(table.tryTake(newer, second, ACCESS_EXCLUSIVE));
    assertFalse(table.tryTake(newer, transaction("late"), ACCESS_EXCLUSIVE));
    table.release(second);
    assertTrue(table.tryTake(newer, transaction("late"), ACCESS_EXCLUSIVE));
  }

  @Test
  void manyRowsOfOneTransactionKeepOthersAwayToo() {
    LockHolder other = transaction("b");
    table.tryTake(new Claim(7, 5_000), other, ACCESS_EXCLUSIVE);
    long[] rowIds = LongStream.rangeClosed(1, 10_000).toArray();
    LockHolder writer = transaction("a");
    assertThrows(
        StillWaiting.class, () -> table.takeRows(7, rowIds, rowIds.length, writer, this::giveUp));
    table.release(other);
    table.takeRows(7, rowIds, rowIds.length, writer, this::giveUp);
    assertFalse(table.tryTake(new Claim(7, 9_999), other, ACCESS_EXCLUSIVE));
    assertTrue(table.tryTake(new Claim(8, 9_999), other, ACCESS_EXCLUSIVE));
    CompletableFuture<Boolean> waiting = waitFor(new Claim(7, 3), other);
    table.takeRows(7, rowIds, rowIds.length, writer, this::giveUp);
    table.release(writer);
    assertTrue(waiting.join());
    table.release(other);
    assertTrue(table.tryTake(new Claim(7, 9_999), transaction("c"), ACCESS_EXCLUSIVE));
  }

  /** Random transactions of several threads: nobody has a lock that somebody else has. */
  @Test
  void neverDoTwoHaveOneLock() {
    int rows = 12;
    AtomicIntegerArray owners = new AtomicIntegerArray(rows + 1);
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    for (int worker = 1; worker <= 6; worker++) {
      int me = worker;
      workers.add(
          CompletableFuture.runAsync(() -> work(me, rows, owners), Thread::startVirtualThread));
    }
    workers.forEach(CompletableFuture::join);
    for (int row = 1; row <= rows; row++) {
      assertTrue(
          table.tryTake(new Claim(7, row), transaction("last"), ACCESS_EXCLUSIVE), "row " + row);
    }
  }

  private void work(int me, int rows, AtomicIntegerArray owners) {
    Random random = new Random(me);
    for (int i = 0; i < 3_000; i++) {
      LockHolder holder = transaction("worker " + me);
      List<Integer> taken = new ArrayList<>();
      try {
        for (int step = 0; step < 4; step++) {
          int row = 1 + random.nextInt(rows);
          Claim claim = new Claim(7, row);
          boolean mine =
              random.nextInt(4) == 0
                  ? table.tryTake(claim, holder, ACCESS_EXCLUSIVE)
                  : table.take(claim, holder, ACCESS_EXCLUSIVE, LockWait.SLEEPING);
          if (mine && !taken.contains(row)) {
            assertTrue(owners.compareAndSet(row, 0, me), "row " + row + " has two owners");
            taken.add(row);
          }
        }
      } catch (DatabaseException e) {
        assertEquals(SqlState.DEADLOCK_DETECTED, e.state());
      }
      taken.forEach(row -> owners.set(row, 0));
      table.release(holder);
    }
  }

  /** Lets a caller close a cycle with another one, and returns the caller that fails. */
  private String victim(String closing, String waiting) {
    LockHolder closer = transaction(closing);
    LockHolder other = transaction(waiting);
    LockHolder bystander = transaction("bystander");
    table.tryTake(ROW, closer, ACCESS_EXCLUSIVE);
    table.tryTake(OTHER_ROW, other, ACCESS_EXCLUSIVE);
    CompletableFuture<Boolean> ahead =
        waitFor(ROW, bystander).whenComplete((_, _) -> table.release(bystander));
    CompletableFuture<Boolean> first = failsThenEnds(ROW, other);
    boolean closerFails = failsThenEnds(OTHER_ROW, closer).join();
    assertEquals(!closerFails, first.join());
    assertTrue(ahead.join());
    return closerFails ? closing : waiting;
  }

  private CompletableFuture<Boolean> failsThenEnds(Claim claim, LockHolder holder) {
    return waitFor(claim, holder)
        .handle((_, failure) -> {
          table.release(holder);
          return failure instanceof DatabaseException e && e.state() == SqlState.DEADLOCK_DETECTED;
        });
  }

  @Test
  void aCallerThatLostThreeDeadlocksInARowWinsTheNext() {
    assertEquals(
        List.of("a", "a", "a", "b", "a"),
        Stream.generate(() -> victim("a", "b")).limit(5).toList());
  }

  @Test
  void ofTwoStarvingCallersTheEarlierWins() {
    for (String caller : List.of("a", "a", "a", "b", "b", "b")) {
      assertEquals(caller, victim(caller, "c"));
    }
    assertEquals("b", victim("b", "a"));
    assertEquals("a", victim("b", "a"));
  }
}
