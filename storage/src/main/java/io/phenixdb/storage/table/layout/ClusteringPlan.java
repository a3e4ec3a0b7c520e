package io.phenixdb.storage.table.layout;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.table.heat.ScanFilters;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The groups of a table's segments in which clustering by a column would at least halve what the
 * recent scans read.
 *
 * <p>Rows are divided by range and keep their ids. A true sort would need new ids, which would
 * conflict with writers, rebuild every index and show in the change feed.
 *
 * @param gains the largest first
 * @param rowsRead by the scans in all groups
 */
public record ClusteringPlan(ColumnDefinition column, List<Gain> gains, long rowsRead) {
  /** Rewriting a value takes about as long as scanning this many rows. */
  private static final int REWRITE_COST = 40;

  /** A lookup in a clustered group takes longer by about the time of scanning this many rows. */
  private static final int LOOKUP_COST = 100;

  /** A group, and the rows that the scans would skip in it. */
  public record Gain(SegmentGroup group, KeySample keys, long savedRows) {}

  /** The plan for the filters of some scans. */
  public static ClusteringPlan of(
      List<SegmentGroup> groups, ColumnDefinition column, List<ScanFilters.Filter> filters) {
    List<ScanFilters.Filter> onColumn =
        filters.stream()
            .filter(filter -> IntStream.of(filter.columnIds()).anyMatch(id -> id == column.id()))
            .toList();
    List<Gain> gains = new ArrayList<>();
    long rowsRead = 0;
    for (SegmentGroup group : groups) {
      long before = group.rowsRead(filters);
      rowsRead += before;
      // A sample costs reads, so it is taken only where a halving is possible.
      if (before > 0 && 2 * group.rowsRead(onColumn) >= before) {
        KeySample keys = new KeySample(group.segments(), column);
        long after = group.rowsReadAfter(filters, column.id(), keys);
        if (2 * after <= before) {
          gains.add(new Gain(group, keys, before - after));
        }
      }
    }
    gains.sort(Comparator.comparingLong(Gain::savedRows).reversed());
    return new ClusteringPlan(column, gains, rowsRead);
  }

  /** The rows that the scans would skip. */
  public long savedRows() {
    return gains.stream().mapToLong(Gain::savedRows).sum();
  }

  /**
   * Whether the rows that were read needlessly have already cost more than the rewrite would.
   *
   * @param weight how many scans each of the filters stands for
   * @param columns of the table
   */
  public boolean pays(double weight, int columns) {
    double cost = 0;
    for (Gain gain : gains) {
      for (Segment segment : gain.group().segments()) {
        cost += (double) segment.rows() * columns * REWRITE_COST;
        cost += (double) segment.reads().lookups() * LOOKUP_COST;
      }
    }
    return weight * savedRows() > cost;
  }
}
