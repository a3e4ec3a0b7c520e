package io.phenixdb.storage.key;

import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The row versions that share a key: from each one to the next older. One writer, readers without
 * locks.
 *
 * <p>Now and then, who adds a version takes dead ones out, so that a row which is updated all the
 * time has a short chain. A reader who stands on a version that is taken out still finds its way
 * on.
 */
final class RowChains {
  /** Base-2 logarithms of the least and the greatest depth of a search for dead versions. */
  private static final int MIN_DEPTH = 5;

  private static final int MAX_DEPTH = 12;

  /** A row that is its own successor is the last one: {@link LongHashTable} forgets no key. */
  private final LongHashTable older = new LongHashTable();

  private final RowLiveness life;

  /** No rows. */
  RowChains(RowLiveness life) {
    this.life = life;
  }

  /** Chains for the same rows, without any yet. */
  RowChains fresh() {
    return new RowChains(life);
  }

  private long next(long rowId) {
    long next = older.get(rowId);
    return next == rowId ? 0 : next;
  }

  /**
   * Puts a row above the chain that begins with {@code head}. Writer only.
   *
   * <p>Where the row takes the place of one that has ended, one addition in 32 searches the newest
   * 32 versions for dead ones, one in 64 the newest 64, and so on: about four steps an addition on
   * average, and no long chain stays. Which one it is depends on a hash, so that no pattern of row
   * ids keeps a chain from its turn.
   */
  void push(long rowId, long head) {
    int depth = Long.numberOfLeadingZeros(rowId * 0x9E3779B97F4A7C15L);
    if (depth >= MIN_DEPTH && life.ended(head)) {
      prune(head, 1 << Math.min(depth, MAX_DEPTH));
    }
    older.put(rowId, head);
  }

  /** Takes dead versions out until so many are found that are not. */
  private void prune(long head, int depth) {
    long kept = head;
    long next = next(kept);
    for (int i = 0; i < depth && next != 0; i++) {
      long live = next;
      while (live != 0 && life.dead(live)) {
        live = next(live);
      }
      if (live == 0) {
        older.put(kept, kept);
        return;
      }
      if (live != next) {
        older.put(kept, live);
      }
      kept = live;
      next = next(live);
    }
  }

  /** The first accepted row of a chain, or 0. */
  long find(long head, LongPredicate accepts) {
    long rowId = head;
    while (rowId != 0 && !accepts.test(rowId)) {
      rowId = next(rowId);
    }
    return rowId;
  }

  /** Calls the consumer with the rows of a chain. */
  void forEach(long head, LongConsumer consumer) {
    for (long rowId = head; rowId != 0; rowId = next(rowId)) {
      consumer.accept(rowId);
    }
  }

  /**
   * Copies a chain without the rows that are not wanted. Writer only.
   *
   * @return the new head, or 0
   */
  long copy(long head, LongPredicate keep, RowChains to) {
    long newHead = 0;
    long last = 0;
    for (long rowId = head; rowId != 0; rowId = next(rowId)) {
      if (keep.test(rowId)) {
        if (last == 0) {
          newHead = rowId;
        } else {
          to.older.put(last, rowId);
        }
        last = rowId;
      }
    }
    return newHead;
  }

  /** Rows that have an older one, or had one. Writer only. */
  int size() {
    return older.size();
  }

  /** Bytes held. */
  long memoryBytes() {
    return older.memoryBytes();
  }
}
