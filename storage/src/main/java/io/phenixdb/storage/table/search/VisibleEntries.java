package io.phenixdb.storage.table.search;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the entries of a vector index of which a transaction sees a version, and translates their
 * keys to row ids. Used for one search.
 */
sealed class VisibleEntries implements RowFilter {
  final RowVersions versions;
  private final RowFilter rows;
  private final @Nullable SearchSeries series;

  VisibleEntries(RowVersions versions, RowFilter rows, @Nullable SearchSeries series) {
    this.versions = versions;
    this.rows = rows;
    this.series = series;
  }

  final long rowId(long key) {
    return versions.find(key, rows);
  }

  @Override
  public final boolean accepts(long key) {
    return rowId(key) != RowVersions.NONE;
  }

  @Override
  public final @Nullable SearchSeries series() {
    return series;
  }

  /**
   * The same matches with row ids instead of keys. Ties stay in the order of the keys, by which the
   * index chose them.
   */
  final VectorMatches toRows(VectorMatches found) {
    if (versions.isEmpty()) {
      return found;
    }
    long[] rowIds = Arrays.stream(found.rowIds(), 0, found.count()).map(this::rowId).toArray();
    return new VectorMatches(
        rowIds, found.distances(), found.count(), found.vectorsScanned(), found.vectorsRanked());
  }

  /** The same filter, asked about the keys of accepted entries. */
  final BatchFilter byKey(BatchFilter filter) {
    return versions.isEmpty()
        ? filter
        : new BatchFilter() {
          @Override
          public int accepted(long[] keys, int count, int[] positions) {
            return filter.accepted(
                Arrays.stream(keys, 0, count).map(VisibleEntries.this::rowId).toArray(),
                count,
                positions);
          }

          @Override
          public double share() {
            return filter.share();
          }

          @Override
          public long budget(long tableRows) {
            return filter.budget(tableRows);
          }
        };
  }

  /** Those whose visible version is in a set. */
  static final class InSet extends VisibleEntries implements RowSubset {
    private final RowIdSet set;
    private final long size;
    private final double share;
    private final boolean recurring;

    InSet(
        RowVersions versions,
        long entries,
        RowFilter visible,
        RowIdSet set,
        @Nullable SearchSeries series,
        boolean recurring) {
      super(versions, rowId -> set.accepts(rowId) && visible.accepts(rowId), series);
      this.recurring = recurring;
      this.set = set;
      this.size = set.size();
      this.share = Math.min(1, (size + 1.0) / (entries + 1.0));
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public double share() {
      return share;
    }

    @Override
    public long[] toArray() {
      long[] ids = set.toArray();
      if (versions.isEmpty()) {
        return ids;
      }
      // The set may have several versions of a row, of which only the latest gives the key.
      int count = 0;
      for (long rowId : ids) {
        long key = versions.key(rowId);
        if (versions.find(key, set) == rowId) {
          ids[count++] = key;
        }
      }
      return Arrays.copyOf(ids, count);
    }

    @Override
    public @Nullable RowFilter recurring() {
      return recurring && set.isKept() ? set : null;
    }

    @Override
    public boolean contains(long key) {
      return versions.find(key, set) != RowVersions.NONE;
    }
  }
}
