package io.phenixdb.storage.table.heat;

import io.phenixdb.storage.engine.read.ColumnRange;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The ranges of a table's latest filtered scans, and how many there were. Thread-safe. */
public final class ScanFilters {
  private static final int KEPT = 64;

  /** Zone maps have no longer bounds, and a longer one is not worth its memory. */
  private static final int MAX_BOUND_BYTES = 256;

  private final AtomicReferenceArray<@Nullable Filter> latest = new AtomicReferenceArray<>(KEPT);
  private final AtomicLong count = new AtomicLong();

  /**
   * The filter of one scan.
   *
   * @param columnIds the id of each range's column
   */
  public record Filter(int[] columnIds, List<ColumnRange> ranges) {}

  /** Notes a scan, unless it has no ranges. */
  public void add(int[] columnIds, List<ColumnRange> ranges) {
    for (ColumnRange range : ranges) {
      if (isLong(range.lower()) || isLong(range.upper())) {
        return;
      }
    }
    if (!ranges.isEmpty()) {
      latest.lazySet((int) (count.getAndIncrement() % KEPT), new Filter(columnIds, ranges));
    }
  }

  private static boolean isLong(@Nullable Object bound) {
    return bound instanceof byte[] bytes && bytes.length > MAX_BOUND_BYTES;
  }

  /** The scans since the last {@link #clear}. */
  public long count() {
    return count.get();
  }

  /** The filters of the latest scans, in any order. */
  public List<Filter> latest() {
    return IntStream.range(0, KEPT).mapToObj(latest::get).filter(Objects::nonNull).toList();
  }

  /** Forgets all scans. */
  public void clear() {
    count.set(0);
    for (int i = 0; i < KEPT; i++) {
      latest.set(i, null);
    }
  }
}
