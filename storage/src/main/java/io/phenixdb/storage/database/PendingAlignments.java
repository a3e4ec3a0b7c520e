package io.phenixdb.storage.database;

import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.effects.RowBoundaries;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The ALIGN records of a shared log that no checkpoint has used yet. A later one supersedes an
 * earlier one, unless that carries a move between tiers: the log must keep such a record until the
 * rows have moved, so that a crash does not lose the move. Thread-safe.
 */
final class PendingAlignments {
  /** PLACE and ALIGN: what a shared log's part of the own log begins with. */
  static final int PLACE_RECORDS = 2;

  /** How long after its arrival a move is waited for by reads that want the latest state. */
  private static final long MOVE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Deque<Agreed> waiting = new ArrayDeque<>();

  /**
   * An ALIGN record and the state of the database at its place.
   *
   * @param done completed when a checkpoint has used it
   */
  record Agreed(
      Checkpointer.Cut cut,
      @Nullable RowMove move,
      long arrivedNanos,
      CompletableFuture<Void> done) {}

  /** Notes a record; called between two applies. */
  synchronized void add(
      LogPosition position, RowBoundaries rows, DatabaseState state, long nextObjectId) {
    // The log behind the cut begins with the records that tell its place in the shared log.
    LogPosition before = new LogPosition(position.epoch(), position.index() - PLACE_RECORDS);
    DatabaseState.Published published = state.published();
    Checkpointer.Header header =
        new Checkpointer.Header(
            before,
            published.timestamp(),
            Math.max(nextObjectId, state.nextObjectId()),
            published.catalog(),
            state.sequenceCeilings());
    if (!waiting.isEmpty() && waiting.getLast().move() == null) {
      waiting.removeLast();
    }
    waiting.add(
        new Agreed(
            new Checkpointer.Cut(header, rows.nextRowIds()),
            rows.move(),
            System.nanoTime(),
            new CompletableFuture<>()));
  }

  /** Those that wait, the oldest first. */
  synchronized List<Agreed> all() {
    return List.copyOf(waiting);
  }

  /** A checkpoint has used one. */
  synchronized void remove(Agreed used) {
    waiting.remove(used);
    used.done().complete(null);
  }

  /** Waits for moves that have just arrived. Long ones continue without holding readers up. */
  void awaitMoves() {
    for (Agreed agreed : all()) {
      long leftNanos = agreed.arrivedNanos() + MOVE_WAIT_NANOS - System.nanoTime();
      if (agreed.move() != null && leftNanos > 0) {
        agreed.done().copy().completeOnTimeout(null, leftNanos, TimeUnit.NANOSECONDS).join();
      }
    }
  }
}
