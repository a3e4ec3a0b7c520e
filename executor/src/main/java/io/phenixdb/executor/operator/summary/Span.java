package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * What a summary keeps of a series from its first point to its last. Times are in microseconds
 * since 1970. Immutable.
 */
public sealed interface Span permits WeightedSpan, CounterSpan, StateSpan {
  /** The times that rows were grouped by, from {@code startMicros} to before {@code endMicros}. */
  record Bucket(long startMicros, long endMicros) {}

  SummaryKind kind();

  long firstMicros();

  long lastMicros();

  /** This span, one of its kind that begins later, and the time between; 22023 if they overlap. */
  Span then(Span next);

  /** Writes what follows kind and version. */
  void write(ByteWriter out);

  /** Bytes held in memory. */
  default long sizeBytes() {
    return 112;
  }

  /** Refuses a span that does not begin after this one with 22023. */
  default void requireBefore(Span next) {
    if (lastMicros() >= next.firstMicros()) {
      throw Errors.invalidArgument(
          "values of "
              + kind().aggregate()
              + " overlap in time or are out of order; take those of one series at a time, by GROUP BY or PARTITION BY");
    }
  }

  /** Raises 22023 unless this span lies in a bucket, and its neighbours before and after that. */
  default void requireIn(Bucket bucket, @Nullable Span previous, @Nullable Span next) {
    if (bucket.startMicros > firstMicros()
        || bucket.endMicros < lastMicros()
        || (previous != null && previous.lastMicros() > bucket.startMicros)
        || (next != null && next.firstMicros() < bucket.endMicros)) {
      throw Errors.invalidArgument(
          "the points of a value of "
              + kind().aggregate()
              + " must lie in their bucket, and those of its neighbours outside; give the start and the width that the rows were grouped by");
    }
    if (previous != null) {
      previous.requireBefore(this);
    }
    if (next != null) {
      requireBefore(next);
    }
  }
}
