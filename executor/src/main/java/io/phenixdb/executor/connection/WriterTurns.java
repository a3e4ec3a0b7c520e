package io.phenixdb.executor.connection;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.CommitWait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Admission control for short writes on virtual threads, in FIFO order. Thread-safe.
 *
 * <p>Virtual threads are not preempted, and a carrier drains its local queue before it takes other
 * work. A group commit may wake hundreds of writers at once, and writers that wake each other can
 * occupy a carrier indefinitely. Either would starve readers.
 *
 * <p>So writers are admitted in rounds of a few, each after the previous round has ended. A
 * platform thread wakes them, which keeps them out of the local queues. Between rounds, the
 * carriers run other work.
 *
 * <p>A short statement holds a turn until its commit waits for the log, and needs another to
 * resume. Long statements and platform threads bypass admission control.
 */
public final class WriterTurns implements AutoCloseable {
  private static final int WRITERS_A_PROCESSOR = 4;

  private final int writers;
  private final Turn none = new Turn(false);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition roundEnded = lock.newCondition();
  private final Queue<Waiter> waiting = new ArrayDeque<>();

  /** Turns of this round that were taken, and of these the ones not yet given back. */
  private int taken;

  private int held;
  private boolean closed;
  private @Nullable Thread thread;

  /** A thread that waits for its turn. */
  private static final class Waiter {
    private final Thread thread = Thread.currentThread();
    private volatile boolean admitted;

    void admit() {
      admitted = true;
      LockSupport.unpark(thread);
    }

    /** Returns once it is admitted. */
    void sleep() {
      boolean interrupted = false;
      while (!admitted) {
        LockSupport.park(this);
        interrupted |= Thread.interrupted();
      }
      if (interrupted) {
        thread.interrupt();
      }
    }
  }

  /** Rounds of this many writers. */
  WriterTurns(int writers) {
    this.writers = writers;
  }

  /** One writer's turn. Confined to its thread. */
  final class Turn implements AutoCloseable, CommitWait {
    private boolean held;

    private Turn(boolean held) {
      this.held = held;
    }

    /** Gives the turn to others until the commit is applied, and takes another one then. */
    @Override
    public void await(CompletableFuture<Void> applied) {
      if (!held) {
        applied.join();
      } else if (!applied.isDone()) {
        Waiter waiter = new Waiter();
        var unused = applied.thenRun(() -> enqueue(waiter));
        giveBack();
        waiter.sleep();
      }
    }

    /** Gives the turn to others while the thread waits for something else, and takes another. */
    void pauseFor(Runnable waiting) {
      if (!held) {
        waiting.run();
        return;
      }
      giveBack();
      try {
        waiting.run();
      } finally {
        Waiter waiter = new Waiter();
        enqueue(waiter);
        waiter.sleep();
      }
    }

    /** Ends the turn; a second time does nothing. */
    @Override
    public void close() {
      if (held) {
        held = false;
        giveBack();
      }
    }
  }

  /** Enough writers to keep every processor busy for a tenth of a millisecond. */
  public static WriterTurns ofProcessors() {
    return new WriterTurns(WRITERS_A_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /**
   * Waits for the turn of the calling thread.
   *
   * @param brief whether the statement changes a few rows by their keys
   */
  Turn begin(boolean brief) {
    if (!brief || !Thread.currentThread().isVirtual()) {
      return none;
    }
    if (!takeAtOnce()) {
      Waiter waiter = new Waiter();
      enqueue(waiter);
      waiter.sleep();
    }
    return new Turn(true);
  }

  private boolean takeAtOnce() {
    lock.lock();
    try {
      if (!waiting.isEmpty() || taken == writers) {
        return false;
      }
      taken++;
      held++;
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void enqueue(Waiter waiter) {
    lock.lock();
    try {
      waiting.add(waiter);
      if (closed) {
        admitRound(Integer.MAX_VALUE).forEach(Waiter::admit);
        return;
      }
      if (thread == null) {
        thread = Thread.ofPlatform().daemon().name("phenix-writer-turns").start(this::admit);
      }
      signalIfRoundEnded();
    } finally {
      lock.unlock();
    }
  }

  private void giveBack() {
    lock.lock();
    try {
      if (--held == 0) {
        taken = 0;
      }
      signalIfRoundEnded();
    } finally {
      lock.unlock();
    }
  }

  private void signalIfRoundEnded() {
    if (held == 0 && !waiting.isEmpty()) {
      roundEnded.signal();
    }
  }

  /** The thread's work: one round after the other until the end. */
  private void admit() {
    while (true) {
      List<Waiter> round;
      lock.lock();
      try {
        while (!closed && (held > 0 || waiting.isEmpty())) {
          roundEnded.awaitUninterruptibly();
        }
        if (closed) {
          return;
        }
        round = admitRound(writers);
      } catch (OutOfMemoryError e) {
        // Nobody was taken from the queue, and nobody else would: it is tried until there is some.
        continue;
      } finally {
        lock.unlock();
      }
      round.forEach(Waiter::admit);
    }
  }

  /** Gives turns to those who have waited longest; the caller wakes them. */
  private List<Waiter> admitRound(int most) {
    List<Waiter> round = new ArrayList<>(Math.min(most, waiting.size()));
    while (round.size() < most && !waiting.isEmpty()) {
      round.add(waiting.remove());
    }
    taken += round.size();
    held += round.size();
    return round;
  }

  /** Releases all current and future waiters, and ends the thread. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      admitRound(Integer.MAX_VALUE).forEach(Waiter::admit);
      roundEnded.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Whether a modification reads a few rows by their keys, or none. */
  static boolean brief(ModifyPlan plan) {
    return !(plan instanceof ModifyPlan.OfTable one && one.table().isForeign())
        && plan.inputs().stream().allMatch(WriterTurns::readsByKey);
  }

  private static boolean readsByKey(PhysicalPlan plan) {
    boolean brief =
        plan instanceof PhysicalPlan.Values
            || plan instanceof PhysicalPlan.KeyLookup
            || plan instanceof ModifyPlan.Lock
            || plan instanceof PhysicalPlan.Project
            || plan instanceof PhysicalPlan.Filter;
    return brief && plan.inputs().stream().allMatch(WriterTurns::readsByKey);
  }
}
