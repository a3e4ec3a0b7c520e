package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.report.TierMove;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The last moves of rows since the database was opened. Thread-safe. */
final class MoveLog {
  private static final int KEPT = 1_000;

  private final List<TierMove> moves = new ArrayList<>();

  synchronized void add(TierMove move) {
    if (moves.size() == KEPT) {
      moves.removeFirst();
    }
    moves.add(move);
  }

  /** Puts another in the place of a move, if it is still kept. */
  synchronized TierMove replace(TierMove move, UnaryOperator<TierMove> change) {
    TierMove changed = change.apply(move);
    int at = moves.lastIndexOf(move);
    if (at >= 0) {
      moves.set(at, changed);
    }
    return changed;
  }

  /** All of them, the oldest first. */
  synchronized List<TierMove> all() {
    return List.copyOf(moves);
  }
}
