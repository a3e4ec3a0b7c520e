package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.RowMove;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves rows between tiers on all nodes of a cluster. The leader puts a move into the shared log;
 * each node, the leader too, carries it out with the checkpoint that has frozen the rows. A move
 * that fails on a node is tried again there, before later moves of the same table.
 *
 * <p>Thread-safe: the checkpointer's lock guards it.
 */
final class SharedMoves {
  private static final Logger LOGGER = LoggerFactory.getLogger(SharedMoves.class);

  private static final long AGREEMENT_SECONDS = 10;

  private final StorageDatabase.Parts parts;
  private final Checkpointer checkpointer;
  private final Mover mover;

  /** Moves that have not succeeded yet, in the order of the log. */
  private final Queue<RowMove> unfinished = new ConcurrentLinkedQueue<>();

  /** The statement that waits for its move on this thread, or null. */
  private @Nullable Request request;

  /** Moves rows that are in segments on this node. */
  interface Mover {
    long move(RowMove move, LongConsumer progress);
  }

  private static final class Request {
    final LongConsumer progress;
    @Nullable RowMove awaited;
    long movedRows;
    @Nullable DatabaseException failure;

    Request(LongConsumer progress) {
      this.progress = progress;
    }
  }

  SharedMoves(StorageDatabase.Parts parts, Mover mover) {
    this.parts = parts;
    this.checkpointer = parts.checkpointer();
    this.mover = mover;
    checkpointer.moveBy(move -> {
      unfinished.add(move);
      carryOut();
    });
  }

  /**
   * Has all nodes move rows, and returns when this one has. Once the move is in the log, neither an
   * error nor a cancellation takes it back.
   *
   * @return rows moved on this node
   * @throws DatabaseException 25006 on a node that does not lead, 08007 when the leader has lost
   *     the others, 55000 for a tier that is not committed
   */
  long moveEverywhere(RowMove move, LongConsumer progress) {
    if (parts.log().notLeading() instanceof DatabaseException refused) {
      throw refused;
    }
    if (!move.target().own().isEmpty() && definition(move.target()) == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the other nodes do not know tier "
              + move.target().name()
              + "; commit CREATE TIER first");
    }
    Request own = new Request(progress);
    synchronized (checkpointer) {
      request = own;
      try {
        for (RowMove part : move.split()) {
          own.awaited = part;
          propose(part);
          checkpointer.freezeAgreed();
          if (own.failure != null) {
            throw own.failure;
          }
        }
      } finally {
        request = null;
      }
    }
    return own.movedRows;
  }

  private void propose(RowMove move) {
    try {
      parts.sequencer().alignChunks(move).orTimeout(AGREEMENT_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof DatabaseException cause
          ? new DatabaseException(cause.state(), String.valueOf(cause.getMessage()), cause)
          : new DatabaseException(
              SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
              "it is not known yet whether the rows will move: this node has lost the others; run"
                  + " the statement again",
              e);
    }
  }

  /** Tries the moves again that have failed or were cancelled. */
  void retry() {
    if (!unfinished.isEmpty()) {
      synchronized (checkpointer) {
        carryOut();
      }
    }
  }

  private void carryOut() {
    Map<Long, DatabaseException> failedTables = new HashMap<>();
    for (Iterator<RowMove> moves = unfinished.iterator(); moves.hasNext(); ) {
      RowMove move = moves.next();
      Request own = request != null && move.equals(request.awaited) ? request : null;
      DatabaseException failure = failedTables.get(move.tableId());
      if (failure == null) {
        failure = attempt(move, own);
      }
      if (failure == null) {
        moves.remove();
      } else {
        failedTables.put(move.tableId(), failure);
        if (own != null) {
          own.failure = failure;
        }
      }
    }
  }

  private @Nullable DatabaseException attempt(RowMove move, @Nullable Request own) {
    TierDefinition tier = definition(move.target());
    boolean dropped =
        parts.state().published().catalog().table(move.tableId()) == null
            || (tier == null && !move.target().own().isEmpty());
    if (dropped) {
      return null;
    }
    try {
      if (tier != null) {
        parts.depot().prepareIfAbsent(tier);
      }
      if (own == null) {
        mover.move(move, rows -> {});
      } else {
        long before = own.movedRows;
        own.movedRows += mover.move(move, rows -> own.progress.accept(before + rows));
      }
      return null;
    } catch (DatabaseException e) {
      LOGGER.warn(
          "a move to tier {} will be tried again: {}", move.target().name(), e.getMessage());
      return e;
    }
  }

  private @Nullable TierDefinition definition(TierPlace place) {
    return parts.state().published().catalog().tiers().stream()
        .filter(tier -> tier.place().equals(place))
        .findFirst()
        .orElse(null);
  }
}
