package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the cold blocks that a scan will read next, while it reads those before them: first for
 * as much as one request brings anyway, then for twice as much each time, so that a scan that ends
 * early has asked for little. Confined to the scan's thread.
 */
final class FetchAhead {
  private static final long REQUEST_BYTES = 1 << 20;
  private static final long MAX_BYTES = 16 << 20;

  private final int count;
  private final IntFunction<@Nullable ScanUnit> units;
  private final Function<RowBlock, int[]> columnIds;
  private long windowBytes = REQUEST_BYTES;
  private long askedBytes;
  private int asked;

  /**
   * For a scan.
   *
   * @param units those that it reads, by their number below {@code count}; null for what it passes
   *     over
   * @param columnIds those that it reads in a block
   */
  FetchAhead(
      int count, IntFunction<@Nullable ScanUnit> units, Function<RowBlock, int[]> columnIds) {
    this.count = count;
    this.units = units;
    this.columnIds = columnIds;
  }

  /** A unit is about to be read. */
  void reading(int number, ScanUnit unit) {
    if (number >= asked) {
      asked = number;
      askedBytes = 0;
    } else {
      askedBytes -= bytes(unit);
      if (askedBytes > windowBytes / 2) {
        return;
      }
    }
    while (asked < count && askedBytes < windowBytes) {
      askForSome();
    }
    windowBytes = Math.min(MAX_BYTES, 2 * windowBytes);
  }

  /**
   * Asks for blocks of one segment that one request can bring, and passes over what is not cold.
   */
  private void askForSome() {
    Segment segment = null;
    int[] ids = {};
    List<Integer> blocks = new ArrayList<>();
    long bytes = 0;
    for (; asked < count && bytes < REQUEST_BYTES; asked++) {
      ScanUnit unit = units.apply(asked);
      if (unit instanceof SegmentPlace.SegmentBlock block && unit.block().tier() == Tier.COLD) {
        int[] own = columnIds.apply(block);
        if (segment != null && (segment != block.segment() || !Arrays.equals(ids, own))) {
          break;
        }
        ids = own;
        segment = block.segment();
        blocks.add(block.number());
        bytes += bytes(unit);
      }
    }
    if (segment != null) {
      segment.fetchAhead(blocks, ids);
      askedBytes += bytes;
    }
  }

  private long bytes(ScanUnit unit) {
    long bytes = 0;
    for (int columnId : columnIds.apply(unit.block())) {
      bytes += columnId < 0 ? 0 : unit.encodedBytes(columnId);
    }
    return bytes;
  }
}
