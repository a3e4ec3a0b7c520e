package io.phenixdb.storage.transaction;

import io.phenixdb.storage.table.state.DatabaseState.Published;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of the statements that wait for a routine to return. The transaction's pin stays at
 * the oldest one. Confined to the transaction's thread.
 */
final class SnapshotStack {
  private final Supplier<Published> current;
  private final Consumer<Published> move;
  private final Deque<Published> saved = new ArrayDeque<>();

  /** The newest snapshot that a routine has had. */
  private @Nullable Published newest;

  /**
   * A stack for a transaction that tells its snapshot, and moves to another one without any check.
   */
  SnapshotStack(Supplier<Published> current, Consumer<Published> move) {
    this.current = current;
    this.move = move;
  }

  boolean isEmpty() {
    return saved.isEmpty();
  }

  void save() {
    saved.push(current.get());
  }

  void restore() {
    Published outer = saved.pop();
    Published inner = current.get();
    if (inner.timestamp() != outer.timestamp()) {
      if (newest == null || inner.timestamp() > newest.timestamp()) {
        newest = inner;
      }
      move.accept(outer);
    }
  }

  /** Moves to the newest snapshot so far. What routines have written is valid only there. */
  void catchUp() {
    if (newest != null && newest.timestamp() > current.get().timestamp()) {
      move.accept(newest);
    }
  }

  /** Runs a check at that snapshot, and returns to the current one. */
  void atNewest(Runnable check) {
    save();
    try {
      catchUp();
      check.run();
    } finally {
      restore();
    }
  }
}
