package io.phenixdb.storage.table.search;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowSubset;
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
  private final @Nullable Object series;

  VisibleEntries(RowVersions versions, RowFilter rows, @Nullable Object series) {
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
  public final @Nullable Object series() {
    return series;
  }

  /** The same matches with row ids instead of keys. */
  final VectorMatches toRows(VectorMatches found) {
    if (versions.isEmpty()) {
      return found;
    }
    NearestRows sorted = new NearestRows(found.count());
    for (int i = 0; i < found.count(); i++) {
      sorted.offer(found.distances()[i], rowId(found.rowIds()[i]));
    }
    return sorted.drain(distance -> distance, found.vectorsScanned(), found.vectorsRanked());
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

    InSet(VectorIndexMaintainer index, TableReader table, RowIdSet set, @Nullable Object series) {
      super(index.versions(), rowId -> set.accepts(rowId) && table.visible(rowId), series);
      this.set = set;
      this.size = set.size();
      this.share = Math.min(1, (size + 1.0) / (index.index().size() + 1.0));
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
      return set.isKept() ? set : null;
    }

    @Override
    public boolean contains(long key) {
      return versions.find(key, set) != RowVersions.NONE;
    }
  }
}
