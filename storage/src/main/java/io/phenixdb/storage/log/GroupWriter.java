package io.phenixdb.storage.log;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings batches into one queue, and from there in groups to the file: one write and at most one
 * sync a group. Thread-safe.
 *
 * <ol>
 *   <li>{@link #enqueue} puts a batch into the queue; that fixes its place in the log.
 *   <li>{@link #await}: if no thread is writing, the caller writes and syncs the queue itself, so a
 *       single committer waits only for the disk. Other threads wait for their futures.
 *   <li>Batches that came meanwhile are the next group. The writer hands them to a background
 *       thread, which runs until the queue is empty.
 * </ol>
 *
 * <p>A group is synced when one of its batches asks for {@link Durability#ON}; otherwise the thread
 * syncs later, after {@code groupMillis} or a second. After a failed write or sync nothing is
 * acknowledged any more.
 *
 * <p>Always writing on the log's thread would cost a lone committer two context switches. Whoever
 * releases the write lock must look into the queue afterwards, which only {@code unlock} does.
 */
final class GroupWriter {
  private static final Logger LOGGER = LoggerFactory.getLogger(GroupWriter.class);
  private static final long OFF_SYNC_MILLIS = 1_000;

  /** The thread ends after so long without work. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Bytes of a large batch that are written at once. */
  private static final long PIECE_BYTES = 8L << 20;

  private final LogWriter writer;
  private final int groupMillis;
  private final String threadName;

  /** Guards the queue and what the thread waits for; taken after the write lock. */
  private final ReentrantLock queueLock = new ReentrantLock();

  private final Condition workCame = queueLock.newCondition();
  private List<BatchGroup.Pending> queue = new ArrayList<>();

  /** Null while the log is idle. It starts before a batch is queued, when a failure is harmless. */
  private @Nullable Thread thread;

  /** The bytes for which the file is known to have room behind all that is in the queue. */
  private long spareBytes;

  private boolean handedOver;
  private boolean closing;
  private long syncDueNanos;
  private boolean syncDue;

  /** Guards the writer and with it the order of records. */
  private final ReentrantLock writeLock = new ReentrantLock();

  private volatile @Nullable DatabaseException failure;

  /** Made beforehand: when it is needed there may be no memory for it. */
  private final DatabaseException noMemory =
      new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "nothing was committed, there is no memory to write it to the log; change less at once, or"
              + " give the JVM a larger heap");

  /** A writer; nothing else may use {@code writer} but under {@link #locked}. */
  GroupWriter(LogWriter writer, int groupMillis, String threadName) {
    this.writer = writer;
    this.groupMillis = groupMillis;
    this.threadName = threadName;
  }

  /** Why the log takes nothing any more, or null. */
  @Nullable DatabaseException failure() {
    return failure;
  }

  /**
   * Puts a batch into the queue; the caller must {@link #await} its future, or {@link #handOver}.
   * The future is completed once the batch is as durable as asked for, in the order of the queue.
   */
  void enqueue(BatchGroup.Pending batch) {
    queueLock.lock();
    try {
      if (!closing) {
        if (thread == null) {
          thread = Thread.ofPlatform().daemon().name(threadName).start(this::loop);
        }
        if (spareBytes > 0) {
          spareBytes =
              batch.large() != null
                  ? 0
                  : spareBytes - batch.batch().stream().mapToLong(Envelope::sizeBytes).sum();
        }
        queue.add(batch);
        return;
      }
    } finally {
      queueLock.unlock();
    }
    batch.future().completeExceptionally(closed());
  }

  /**
   * See {@link CommitLog#reserve}. Usually there is room already, and it does not wait for a sync.
   */
  void reserve(long bytes) {
    if (updateSpare(spare -> spare) >= bytes) {
      return;
    }
    List<BatchGroup> written = new ArrayList<>();
    writeLock.lock();
    try {
      while (writeQueue() instanceof BatchGroup group) {
        written.add(group);
      }
      if (failure instanceof DatabaseException failed) {
        throw failed;
      }
      updateSpare(_ -> 0);
      long reserved = writer.reserve(bytes);
      updateSpare(_ -> reserved);
    } catch (IOException e) {
      throw fail(e);
    } finally {
      unlock();
      written.forEach(BatchGroup::complete);
    }
  }

  private long updateSpare(LongUnaryOperator change) {
    queueLock.lock();
    try {
      spareBytes = change.applyAsLong(spareBytes);
      return spareBytes;
    } finally {
      queueLock.unlock();
    }
  }

  /** Has the thread write what is in the queue. */
  void handOver() {
    queueLock.lock();
    try {
      if (!queue.isEmpty()) {
        handedOver = true;
        workCame.signal();
      }
    } finally {
      queueLock.unlock();
    }
  }

  /** Waits until a future of {@link #enqueue} is complete, either way. */
  void await(CompletableFuture<LogPosition> future, Durability durability) {
    if (!future.isDone()) {
      advance(durability);
      if (!future.isDone()) {
        future.handle((position, error) -> 0).join();
      }
    }
  }

  /** Writes the queue. If another thread is writing, that one or the log's thread takes it over. */
  void advance(Durability durability) {
    if (durability == Durability.ON && Thread.currentThread().isVirtual()) {
      // It would keep its carrier through the sync, and wake everybody else in the carrier's queue.
      handOver();
      return;
    }
    // A batch that needs no sync is written faster than another thread could be woken for it.
    boolean locked = writeLock.tryLock();
    if (!locked && durability != Durability.ON) {
      writeLock.lock();
      locked = true;
    }
    if (locked) {
      BatchGroup written;
      try {
        written = writeQueue();
      } finally {
        unlock();
      }
      if (written != null) {
        written.complete();
      }
    }
  }

  private void loop() {
    while (awaitWork()) {
      BatchGroup written = null;
      writeLock.lock();
      try {
        written = writeQueue();
        syncIfDue();
      } catch (OutOfMemoryError e) {
        // What could not be taken from the queue is still there, and a sync may be left to do.
        planSync(OFF_SYNC_MILLIS);
        LOGGER.error("there is no memory to write the commit log; it is tried again", e);
      } finally {
        unlock();
      }
      if (written != null) {
        written.complete();
      }
    }
  }

  /** Gives the write lock back: for those who found it taken meanwhile, the thread must care. */
  private void unlock() {
    writeLock.unlock();
    handOver();
  }

  /** Waits until something was handed over or a sync is due; false when it is time to end. */
  private boolean awaitWork() {
    queueLock.lock();
    try {
      while (true) {
        if (closing && queue.isEmpty()) {
          return false;
        }
        if (closing || (handedOver && !queue.isEmpty())) {
          return true;
        }
        handedOver = false;
        if (!syncDue) {
          if (!awaitNanos(IDLE_NANOS) && !syncDue && queue.isEmpty() && !writeLock.isLocked()) {
            thread = null;
            return false;
          }
        } else if (System.nanoTime() - syncDueNanos >= 0) {
          return true;
        } else {
          awaitNanos(syncDueNanos - System.nanoTime());
        }
      }
    } finally {
      queueLock.unlock();
    }
  }

  /** Returns false if the time has passed. */
  private boolean awaitNanos(long nanos) {
    try {
      return workCame.awaitNanos(nanos) > 0;
    } catch (InterruptedException e) {
      return true; // Only close() and idleness end this thread.
    }
  }

  /** Writes what is in the queue and syncs if asked for; the caller completes the futures. */
  private @Nullable BatchGroup writeQueue() {
    assert writeLock.isHeldByCurrentThread();
    BatchGroup group;
    queueLock.lock();
    try {
      if (queue.isEmpty()) {
        return null;
      }
      // All memory first: what was taken from the queue must be answered.
      int count = nextGroup();
      List<BatchGroup.Pending> next = new ArrayList<>(queue.size());
      next.addAll(queue.subList(count, queue.size()));
      group = new BatchGroup(next.isEmpty() ? queue : List.copyOf(queue.subList(0, count)));
      queue = next;
    } finally {
      queueLock.unlock();
    }
    try {
      write(group);
    } catch (DatabaseException e) {
      group.fail(e);
    } catch (IOException | RuntimeException | Error e) {
      // Errors too: a writer that ended silently would leave committers waiting for ever.
      group.fail(fail(e));
    }
    return group;
  }

  /** How many batches of the queue are written together: a large one is a group of its own. */
  private int nextGroup() {
    for (int i = 0; i < queue.size(); i++) {
      if (queue.get(i).large() != null) {
        return Math.max(1, i);
      }
    }
    return queue.size();
  }

  private void write(BatchGroup group) throws IOException {
    DatabaseException failed = failure;
    if (failed != null) {
      throw failed;
    }
    BatchGroup.Pending first = group.batches().getFirst();
    if (first.large() != null) {
      group.ends().add(writeInPieces(first, first.large()));
      if (first.durability() == Durability.ON) {
        writer.sync();
      } else {
        planSync(OFF_SYNC_MILLIS);
      }
      return;
    }
    long bytes = 0;
    boolean sync = false;
    boolean soon = false;
    for (BatchGroup.Pending pending : group.batches()) {
      for (LogRecord content : pending.batch()) {
        bytes += Envelope.sizeBytes(content);
      }
      sync |= pending.durability() == Durability.ON;
      soon |= pending.durability() == Durability.GROUP;
    }
    writer.makeRoom(bytes);
    group.ends().addAll(stage(group.batches()));
    if (sync) {
      writer.sync();
    } else {
      planSync(soon ? groupMillis : OFF_SYNC_MILLIS);
    }
  }

  private LogPosition writeInPieces(BatchGroup.Pending whole, Iterator<LogRecord> records)
      throws IOException {
    LogPosition end;
    do {
      List<LogRecord> piece = new ArrayList<>();
      long bytes = 0;
      try {
        while (bytes < PIECE_BYTES && records.hasNext()) {
          piece.add(records.next());
          bytes += Envelope.sizeBytes(piece.getLast());
        }
      } catch (OutOfMemoryError e) {
        throw noMemory;
      } catch (RuntimeException e) {
        throw new DatabaseException(
            SqlState.INTERNAL_ERROR, "nothing was committed, the rows cannot be read: " + e, e);
      }
      writer.makeRoom(bytes);
      BatchGroup.Pending part =
          new BatchGroup.Pending(piece, null, whole.durability(), whole.future());
      end = stage(List.of(part)).getLast();
    } while (records.hasNext());
    return end;
  }

  /** Writes batches that there is room for, and returns where they end. */
  private List<LogPosition> stage(List<BatchGroup.Pending> batches) throws IOException {
    try {
      List<LogPosition> ends = new ArrayList<>(batches.size());
      for (BatchGroup.Pending pending : batches) {
        ends.add(writer.stage(pending.batch()));
      }
      writer.flush();
      return ends;
    } catch (OutOfMemoryError e) {
      writer.takeBack();
      throw noMemory;
    }
  }

  /** Has the thread sync after this many milliseconds at the latest. */
  private void planSync(long millis) {
    long due = System.nanoTime() + millis * 1_000_000;
    queueLock.lock();
    try {
      if (!syncDue || due - syncDueNanos < 0) {
        syncDue = true;
        syncDueNanos = due;
        workCame.signal();
      }
    } finally {
      queueLock.unlock();
    }
  }

  private void syncIfDue() {
    queueLock.lock();
    try {
      if (!syncDue || System.nanoTime() - syncDueNanos < 0) {
        return;
      }
      syncDue = false;
    } finally {
      queueLock.unlock();
    }
    try {
      if (failure == null && writer.dirty()) {
        writer.sync();
      }
    } catch (IOException e) {
      var unused = fail(e);
    }
  }

  /** Nothing is acknowledged any more. */
  private DatabaseException fail(Throwable cause) {
    DatabaseException failed =
        new DatabaseException(
            SqlState.IO_ERROR,
            "the commit log cannot be written ("
                + cause.getMessage()
                + "); the database takes no more commits until it is opened again",
            cause);
    failure = failed;
    return failed;
  }

  static DatabaseException closed() {
    return new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
  }

  /** Makes everything written so far durable. */
  void sync() {
    writeLock.lock();
    try {
      DatabaseException failed = failure;
      if (failed != null) {
        throw failed;
      }
      if (writer.dirty()) {
        writer.sync();
      }
    } catch (IOException e) {
      throw fail(e);
    } finally {
      unlock();
    }
  }

  /** Runs an action while nothing is written. */
  void locked(FileAction action, String what) {
    writeLock.lock();
    try {
      updateSpare(_ -> 0); // The action may begin a new file.
      action.run();
    } catch (IOException e) {
      throw new DatabaseException(SqlState.IO_ERROR, "cannot " + what + ": " + e.getMessage(), e);
    } finally {
      unlock();
    }
  }

  /** Something done with the log's files. */
  @FunctionalInterface
  interface FileAction {
    void run() throws IOException;
  }

  /** Writes what waits, syncs and closes the file; a log that failed is closed without a word. */
  void close() {
    Thread last;
    queueLock.lock();
    try {
      if (closing) {
        return;
      }

      last = thread;
      closing = true;
      workCame.signalAll();
    } finally {
      queueLock.unlock();
    }
    if (last != null) {
      Scheduler.join(last);
    }
    locked(
        () -> {
          if (failure == null && writer.dirty()) {
            writer.sync();
          }
          failure = failure == null ? closed() : failure;
          writer.close();
        },
        "close the log");
  }
}
