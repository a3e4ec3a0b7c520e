package io.phenixdb.storage.transaction;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The commits that wait for a shard's sequencer, in timestamp order. Thread-safe.
 *
 * <p>The shards of a cluster agree on that order by Skeen's algorithm (Birman and Joseph, 1987):
 *
 * <ol>
 *   <li>A commit enters the queue of each participant, with a timestamp that the shard proposes.
 *   <li>It is placed in all these queues at the largest proposal.
 *   <li>Its turn comes when it is placed and first. Those behind it can only move further back.
 * </ol>
 *
 * <p>Entering never waits, so any number of commits can be between the steps. A commit that draws
 * its timestamp under the sequencer's lock must close the queue and wait until it is empty.
 */
public final class CommitQueue {
  private final NavigableMap<Long, Ticket> tickets = new TreeMap<>();
  private int closings;

  /** Whether a thread is running turns, or is about to. */
  private boolean running;

  /** A commit in the queue. Guarded by the queue. */
  public static final class Ticket {
    private final Executor threads;
    private long timestamp;
    private @Nullable Runnable turn;
    private boolean begun;

    private Ticket(long timestamp, Executor threads) {
      this.timestamp = timestamp;
      this.threads = threads;
    }

    /** The proposal, until the commit is placed. */
    public long timestamp() {
      return timestamp;
    }
  }

  /**
   * Enters a commit; null while the queue is closed.
   *
   * @param proposal gives a timestamp above all that were proposed or placed here, and that no
   *     other shard proposes
   * @param threads run its turn
   */
  public synchronized @Nullable Ticket tryEnter(LongSupplier proposal, Executor threads) {
    if (closings > 0) {
      return null;
    }
    Ticket ticket = new Ticket(proposal.getAsLong(), threads);
    tickets.put(ticket.timestamp, ticket);
    return ticket;
  }

  /**
   * Gives a commit its final timestamp.
   *
   * @param turn run by another thread, and must not fail; the turn lasts until {@link #leave}
   */
  public synchronized void place(Ticket ticket, long timestamp, Runnable turn) {
    if (timestamp < ticket.timestamp || ticket.turn != null) {
      throw new IllegalArgumentException(
          "cannot place the commit of " + ticket.timestamp + " at " + timestamp);
    }
    tickets.remove(ticket.timestamp);
    ticket.timestamp = timestamp;
    ticket.turn = turn;
    tickets.put(timestamp, ticket);
    advance();
  }

  /** Begins the turn of a commit at its proposal if it is first, for the calling thread to run. */
  public synchronized boolean tryBegin(Ticket ticket) {
    ticket.begun = tickets.firstEntry().getValue() == ticket;
    return ticket.begun;
  }

  /** Removes a commit unless its turn has begun, and returns whether it has done so. */
  public synchronized boolean tryWithdraw(Ticket ticket) {
    if (!ticket.begun) {
      leave(ticket);
    }
    return !ticket.begun;
  }

  /** Removes a commit, if it is still there. */
  public synchronized void leave(Ticket ticket) {
    tickets.remove(ticket.timestamp, ticket);
    if (tickets.isEmpty() && closings > 0) {
      notifyAll();
    }
    advance();
  }

  private void advance() {
    if (!running && due() instanceof Ticket first) {
      first.threads.execute(this::runTurns);
      running = true;
    }
  }

  private @Nullable Ticket due() {
    Map.Entry<Long, Ticket> first = tickets.firstEntry();
    return first != null && first.getValue().turn != null && !first.getValue().begun
        ? first.getValue()
        : null;
  }

  private void runTurns() {
    for (Runnable turn = nextTurn(); turn != null; turn = nextTurn()) {
      turn.run();
    }
  }

  private synchronized @Nullable Runnable nextTurn() {
    Ticket first = due();
    running = first != null;
    if (first == null) {
      return null;
    }
    first.begun = true;
    return first.turn;
  }

  /** Lets no commit enter until the caller reopens the queue. Several callers may do so at once. */
  public synchronized void close() {
    closings++;
  }

  /** Undoes one {@link #close}. */
  public synchronized void reopen() {
    closings--;
  }

  /** Waits for some time until a closed queue is empty, and returns whether it is. */
  public synchronized boolean awaitEmpty(long millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    try {
      while (!tickets.isEmpty() && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the thread was interrupted before its commit", e);
    }
    return tickets.isEmpty();
  }
}
