package io.phenixdb.executor.operator;

import static java.util.stream.Collectors.toSet;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides a {@link MemoryBudget} among the large statements, and makes them wait in FIFO order when
 * it is short. Thread-safe. See docs/decisions/0486-statements-queue-for-memory.md.
 *
 * <ol>
 *   <li>A statement is admitted while the commitments leave room for its guaranteed bytes and for
 *       its batches in flight.
 *   <li>It may grow beyond its guarantee while the commitments are below half of the budget.
 *   <li>One statement at a time, the favourite, is outside of the commitments and may take the
 *       whole budget. So one can always finish, and waiting for memory cannot deadlock.
 * </ol>
 */
final class MemoryQueue {
  /** So many statements work however much those hold that wait for their clients. */
  private static final int MIN_WORKING = 4;

  private static final long REVIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** A favourite that has paused and has not worked for so long makes way for another. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** So long a statement waits for others of which none works. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final MemoryBudget budget;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private final Set<StatementMemory> admitted = new HashSet<>();

  /** Those that have not paused yet. Each is charged for its batches in flight. */
  private final Set<StatementMemory> working = new HashSet<>();

  private final SequencedSet<Request> arriving = new LinkedHashSet<>();
  private final SequencedSet<Request> growing = new LinkedHashSet<>();
  private @Nullable StatementMemory favourite;
  private long reviewedNanos;
  private long progressNanos;
  private long favouriteProgressNanos;

  /** A thread that waits; it is told whether it has got its bytes. */
  private record Request(StatementMemory statement, long bytes, CompletableFuture<Boolean> answer) {
    Request(StatementMemory statement, long bytes) {
      this(statement, bytes, new CompletableFuture<>());
    }
  }

  MemoryQueue(MemoryBudget budget, LongSupplier nanoTime) {
    this.budget = budget;
    this.nanoTime = nanoTime;
    this.reviewedNanos = nanoTime.getAsLong();
  }

  /** Returns when a statement is admitted, which is at once unless it {@code queues}. */
  void admit(StatementMemory statement, boolean queues) {
    Request request = new Request(statement, 0);
    synchronized (this) {
      if (!queues || admitted.contains(statement)) {
        admitted.add(statement);
        return;
      }
      enqueue(request, arriving);
    }
    await(request, arriving);
  }

  /** As {@link StatementMemory#tryReserve}. */
  synchronized boolean tryReserve(StatementMemory statement, long bytes) {
    return tryGrow(statement, bytes, true);
  }

  /** As {@link StatementMemory#reserve}. */
  void reserve(StatementMemory statement, long bytes) {
    Request request = new Request(statement, bytes);
    synchronized (this) {
      if (tryGrow(statement, bytes, false)) {
        return;
      }
      enqueue(request, growing);
    }
    await(request, growing);
    if (!request.answer().join()) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "the statement needs %s more bytes, and the heap is full (see sys.memory); close open cursors, run it later, or give the JVM a larger heap (-Xmx)"
              .formatted(bytes));
    }
  }

  private void enqueue(Request request, Set<Request> line) {
    if (waiting() == 0) {
      progressNanos = nanoTime.getAsLong();
      favouriteProgressNanos = progressNanos;
    }
    line.add(request);
    serve();
  }

  private void await(Request request, Set<Request> line) {
    if (request.answer().isDone()) {
      return;
    }
    try (Waiting _ = Waiting.begin()) {
      Cancellation cancellation = request.statement().cancellation();
      Cancellation.wakeAt(request.answer());
      while (!cancellation.sleep(request.answer(), REVIEW_NANOS)) {
        review();
      }
    } catch (DatabaseException stopped) {
      synchronized (this) {
        // An answer that has come meanwhile counts, and the statement stops at its next batch.
        if (line.remove(request)) {
          serve();
          throw stopped;
        }
      }
    }
  }

  /** What all but the favourite hold, and what the working ones may still take without asking. */
  private long committedBytes() {
    return budget.reservedBytes()
        - (favourite == null ? 0 : favourite.reservedBytes())
        + working.size() * budget.guaranteedBytes();
  }

  private boolean tryGrow(StatementMemory statement, long bytes, boolean canSpill) {
    long own = statement.reservedBytes() + bytes;
    if (own <= budget.guaranteedBytes()) {
      return statement.tryTake(bytes, false);
    }
    if (!statement.equals(favourite) && committedBytes() + bytes <= budget.targetBytes() / 2) {
      return statement.tryTake(bytes, canSpill);
    }
    long held = budget.reservedBytes() - working.size() * budget.guaranteedBytes();
    if (!mayBeFavourite(statement, canSpill)
        || (canSpill && held + bytes > budget.limitBytes())
        || !statement.tryTake(bytes, canSpill)) {
      return false;
    }
    favourite = statement;
    favouriteProgressNanos = nanoTime.getAsLong();
    return true;
  }

  /** A statement that cannot spill replaces a favourite that holds no more than it does. */
  private boolean mayBeFavourite(StatementMemory statement, boolean canSpill) {
    return favourite == null
        || statement.equals(favourite)
        || (!canSpill && statement.reservedBytes() >= favourite.reservedBytes());
  }

  /** Answers the requests that can be answered now. */
  private void serve() {
    for (Request request : List.copyOf(growing)) {
      if (tryGrow(request.statement(), request.bytes(), false)) {
        answer(request, true);
      }
    }
    if (!growing.isEmpty() && areAllWaiting()) {
      answer(neediest(), false); // What others than statements hold has filled the heap.
    }
    while (!arriving.isEmpty() && hasRoomForAnother()) {
      admitNext();
    }
  }

  private boolean areAllWaiting() {
    return growing.size() >= admitted.size()
        && growing.stream().map(Request::statement).collect(toSet()).containsAll(admitted);
  }

  /** The waiter whose failure frees the most. */
  private Request neediest() {
    return Collections.max(
        growing, Comparator.comparingLong(request -> request.statement().reservedBytes()));
  }

  private boolean hasRoomForAnother() {
    return working.size() < MIN_WORKING
        || committedBytes() + 2 * budget.guaranteedBytes() <= budget.targetBytes() / 8 * 5;
  }

  private void admitNext() {
    Request request = arriving.removeFirst();
    if (admitted.add(request.statement())) {
      working.add(request.statement());
      budget.add(budget.guaranteedBytes());
    }
    request.answer().complete(true);
  }

  private void answer(Request request, boolean granted) {
    growing.remove(request);
    request.answer().complete(granted);
  }

  /** Notices room that the pool has gained, and statements that have stopped working. */
  private synchronized void review() {
    long now = nanoTime.getAsLong();
    if (now - reviewedNanos < REVIEW_NANOS) {
      return;
    }
    reviewedNanos = now;
    for (StatementMemory statement : admitted) {
      if (statement.cancellation().takeProgress()) {
        progressNanos = now;
        favouriteProgressNanos = statement.equals(favourite) ? now : favouriteProgressNanos;
      }
    }
    boolean stalled = now - progressNanos >= PATIENCE_NANOS;
    if (stalled || (!working.contains(favourite) && now - favouriteProgressNanos >= IDLE_NANOS)) {
      favourite = null;
    }
    int before = waiting();
    serve();
    if (stalled && waiting() == before) {
      endStall();
    }
  }

  /** The holders may be waiting for a statement in the queue, as a Java function can. */
  private void endStall() {
    if (!growing.isEmpty()) {
      answer(neediest(), false);
    } else if (!arriving.isEmpty()) {
      admitNext();
    }
  }

  /** Notes that a statement holds less than before. */
  synchronized void released(StatementMemory statement) {
    if (statement.equals(favourite) && statement.reservedBytes() <= budget.guaranteedBytes()) {
      favourite = null;
    }
    serve();
  }

  /** As {@link StatementMemory#pause}. A favourite that holds much stays so, for the time being. */
  synchronized void pause(StatementMemory statement) {
    if (working.remove(statement)) {
      budget.add(-budget.guaranteedBytes());
    }
    if (statement.equals(favourite) && statement.reservedBytes() <= budget.limitBytes() / 4) {
      favourite = null;
    }
    serve();
  }

  /** Forgets a statement that has ended, and holds nothing. */
  synchronized void leave(StatementMemory statement) {
    admitted.remove(statement);
    progressNanos = nanoTime.getAsLong();
    pause(statement);
  }

  synchronized int waiting() {
    return arriving.size() + growing.size();
  }
}
