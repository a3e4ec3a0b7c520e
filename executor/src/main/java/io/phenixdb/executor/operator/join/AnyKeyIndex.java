package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the right rows that equal a left row in at least one of several keys. Each key has a hash
 * table, and a search merges their ascending lists of rows.
 */
public final class AnyKeyIndex implements CandidateIndex {
  private final List<Operands> keys;
  private final BuildSide[] tables;

  /** Builds a hash table for each key. */
  public AnyKeyIndex(List<Operands> keys, Batch right, ExecutionContext context) {
    this.keys = List.copyOf(keys);
    this.tables =
        keys.stream()
            .map(key -> BuildSide.hashed(right, List.of(key.right()), List.of(false), context))
            .toArray(BuildSide[]::new);
  }

  @Override
  public Candidates search(Batch left, ExecutionContext context) {
    int[][] ids = new int[tables.length][left.size()];
    for (int key = 0; key < tables.length; key++) {
      ColumnVector[] values = {keys.get(key).left().evaluate(left, context)};
      tables[key].index().assign(values, left.size(), ids[key], false);
    }
    return new Merge(ids);
  }

  @Override
  public long sizeBytes() {
    return Arrays.stream(tables).mapToLong(BuildSide::tableBytes).sum();
  }

  /** Returns the candidates in the order of the right rows. */
  private final class Merge implements Candidates {
    private final int[][] ids;
    private final int[] places = new int[tables.length];
    private final int[] endPlaces = new int[tables.length];

    Merge(int[][] ids) {
      this.ids = ids;
    }

    @Override
    public void start(int leftRow) {
      for (int key = 0; key < tables.length; key++) {
        places[key] = tables[key].firstPlace(ids[key][leftRow]);
        endPlaces[key] = tables[key].endPlace(ids[key][leftRow]);
      }
    }

    @Override
    public int next() {
      int least = Integer.MAX_VALUE;
      for (int key = 0; key < tables.length; key++) {
        least = Math.min(least, head(key));
      }
      if (least == Integer.MAX_VALUE) {
        return END;
      }
      for (int key = 0; key < tables.length; key++) {
        places[key] += head(key) == least ? 1 : 0;
      }
      return least;
    }

    private int head(int key) {
      return places[key] == endPlaces[key] ? Integer.MAX_VALUE : tables[key].row(places[key]);
    }
  }
}
