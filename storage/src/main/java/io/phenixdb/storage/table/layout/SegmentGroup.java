package io.phenixdb.storage.table.layout;

import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.table.heat.ScanFilters;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Segments that are clustered together.
 *
 * <p>Row ids never change and ascend in each segment, so rows cannot be sorted. Instead, the rows
 * of a group are divided into segments that each hold one range of the key, which zone maps then
 * skip. Each new segment is more than half full, so compaction leaves it alone. The number of
 * ranges is limited, because a lookup by row id searches the ranges of its group one by one.
 *
 * @param segmentRows the rows of a full segment
 */
public record SegmentGroup(List<Segment> segments, int segmentRows) {
  private static final int MAX_RANGES = 15;
  private static final int FULL_SEGMENTS = 8;
  private static final long MAX_BYTES = 1L << 30;
  private static final int PROBES = 16;

  /** Copies the list. */
  public SegmentGroup {
    segments = List.copyOf(segments);
  }

  /**
   * Divides segments into groups of at least two ranges. As far as their size allows, segments with
   * interleaved row ids stay together, as those of an earlier clustering are.
   *
   * @param segments by ascending smallest row id
   */
  public static List<SegmentGroup> of(List<Segment> segments, int segmentRows) {
    List<SegmentGroup> groups = new ArrayList<>();
    int first = 0;
    long lastRowId = 0;
    for (int next = 0; next < segments.size(); next++) {
      Segment segment = segments.get(next);
      SegmentGroup grown = new SegmentGroup(segments.subList(first, next + 1), segmentRows);
      long most = segment.firstRowId() < lastRowId ? MAX_RANGES : FULL_SEGMENTS;
      if (next > first && (grown.rows() > most * segmentRows || grown.bytes() > MAX_BYTES)) {
        groups.add(new SegmentGroup(segments.subList(first, next), segmentRows));
        first = next;
      }
      lastRowId = Math.max(lastRowId, segment.lastRowId());
    }
    groups.add(new SegmentGroup(segments.subList(first, segments.size()), segmentRows));
    groups.removeIf(group -> group.ranges(group.rows()) < 2);
    return groups;
  }

  /** Row versions, with the deleted ones. */
  public long rows() {
    return segments.stream().mapToLong(Segment::rows).sum();
  }

  /** The size of the files. */
  public long bytes() {
    return segments.stream().mapToLong(Segment::sizeBytes).sum();
  }

  /** Into how many ranges this many rows are divided. */
  public int ranges(long rows) {
    return Math.clamp(rows / (segmentRows / 2 + 1), 1, MAX_RANGES);
  }

  /** The rows in the blocks that some scans cannot skip, summed over the scans. */
  public long rowsRead(List<ScanFilters.Filter> filters) {
    return filters.stream().mapToLong(filter -> rowsRead(filter, id -> true)).sum();
  }

  private long rowsRead(ScanFilters.Filter filter, IntPredicate usedColumn) {
    long rows = 0;
    for (Segment segment : segments) {
      for (int block = 0; block < segment.blockCount(); block++) {
        boolean read = true;
        for (int i = 0; read && i < filter.columnIds().length; i++) {
          int id = filter.columnIds()[i];
          ZoneMap zone = usedColumn.test(id) ? segment.zone(block, id) : null;
          read = zone == null || zone.mayMatch(filter.ranges().get(i), segment.blockRows(block));
        }
        rows += read ? segment.blockRows(block) : 0;
      }
    }
    return rows;
  }

  /**
   * Estimates {@link #rowsRead} after clustering. It assumes the worst for filters on other
   * columns: each block that they read now is spread over all ranges.
   */
  public long rowsReadAfter(List<ScanFilters.Filter> filters, int columnId, KeySample keys) {
    int ranges = ranges(rows());
    List<ZoneMap> zones = keys.zones(ranges);
    long sum = 0;
    for (ScanFilters.Filter filter : filters) {
      List<ColumnRange> onKey =
          IntStream.range(0, filter.columnIds().length)
              .filter(i -> filter.columnIds()[i] == columnId)
              .mapToObj(filter.ranges()::get)
              .toList();
      long matching =
          onKey.isEmpty()
              ? ranges
              : zones.stream()
                  .filter(zone -> onKey.stream().allMatch(range -> zone.mayMatch(range, 1)))
                  .count();
      sum += Math.min(rows(), ranges * rowsRead(filter, id -> id != columnId)) * matching / ranges;
    }
    return sum;
  }

  /** Filters that each ask for one typical value of a column. */
  public static List<ScanFilters.Filter> probes(int columnId, KeySample keys) {
    return keys.quantiles(PROBES).stream()
        .map(key ->
            new ScanFilters.Filter(new int[] {columnId}, List.of(new ColumnRange(0, key, key))))
        .toList();
  }
}
