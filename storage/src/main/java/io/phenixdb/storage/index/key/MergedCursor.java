package io.phenixdb.storage.index.key;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Merges the cursors over one index of several shards. Equal keys come in the order of the sources.
 */
public final class MergedCursor extends IndexCursor {
  private final PriorityQueue<Head> heads;

  /** The source of the row that was returned last. It advances with the next call. */
  private @Nullable Head last;

  /** A cursor, and the ids that its rows have in the result. */
  public record Source(IndexCursor cursor, LongUnaryOperator rowIds) {}

  private static final class Head {
    final Source source;
    final int number;
    final long[] rowId = new long[1];

    Head(Source source, int number) {
      this.source = source;
      this.number = number;
    }
  }

  /** Merges cursors that read the same ranges in the same direction. */
  public MergedCursor(List<Source> sources, boolean descending) {
    Comparator<Head> byKey =
        (left, right) -> left.source.cursor().key().compare(right.source.cursor().key());
    Comparator<Head> order = byKey.thenComparingInt(head -> head.number);
    Comparator<Head> byRange = Comparator.comparingInt(head -> head.source.cursor().rangesBegun());
    this.heads = new PriorityQueue<>(byRange.thenComparing(descending ? order.reversed() : order));
    for (int i = 0; i < sources.size(); i++) {
      advance(new Head(sources.get(i), i));
    }
  }

  private void advance(Head head) {
    if (head.source.cursor().next(head.rowId, 1) == 1) {
      heads.add(head);
    }
  }

  @Override
  public int next(long[] rowIds, int most) {
    for (int count = 0; count < most; count++) {
      if (last != null) {
        advance(last);
      }
      Head head = heads.poll();
      last = head;
      if (head == null) {
        return count;
      }
      rowIds[count] = head.source.rowIds().applyAsLong(head.rowId[0]);
    }
    return most;
  }

  @Override
  EncodedKey key() {
    return requireNonNull(last).source.cursor().key();
  }

  @Override
  int rangesBegun() {
    return requireNonNull(last).source.cursor().rangesBegun();
  }
}
