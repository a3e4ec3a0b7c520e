package io.phenixdb.storage.index.vector;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Gives the rows of an approximate search an order that does not depend on how many are wanted.
 *
 * <p>A search for more rows also finds near rows that a search for fewer has missed, which would
 * shift the rows of earlier pages. So every search runs the same <em>stages</em>, for 12, 32, 112
 * and then four times as many rows each, until it has enough. A stage appends the rows that are at
 * least as far as all earlier ones, and skips the others. Confined to one thread.
 */
public final class SearchStages {
  /** The usual limits of 10, 25 and 100 end inside a stage, with two rows that decide ties. */
  private static final int[] FIRST_ROWS = {12, 32, 112};

  private static final int GROWTH = 4;
  private static final int MAX_ROWS = Integer.MAX_VALUE - 8;

  private final int leastRows;
  private VectorMatches ordered = VectorMatches.NONE;
  private VectorMatches latest = VectorMatches.NONE;
  private int latestRows;
  private boolean ended;

  /** Stages of which the first has at least some rows. */
  public SearchStages(int leastRows) {
    this.leastRows = leastRows;
  }

  /** The first k rows in this order, by a function that searches for a number of rows. */
  public static VectorMatches search(int k, IntFunction<VectorMatches> nearest) {
    SearchStages stages = new SearchStages(0);
    while (stages.ordered.count() < k && !stages.ended) {
      int rows = stages.nextRows();
      stages.add(rows, nearest.apply(rows));
    }
    return (stages.ordered.count() < k ? stages.latest : stages.ordered).first(k);
  }

  /** The rows for which the next stage searches. */
  public int nextRows() {
    if (latestRows == 0) {
      return Math.max(leastRows, FIRST_ROWS[0]);
    }
    for (int rows : FIRST_ROWS) {
      if (rows >= 2L * latestRows) {
        return rows;
      }
    }
    return (int) Math.min(MAX_ROWS, (long) GROWTH * latestRows);
  }

  /** Makes the next stage as small as the first, because it has a stricter filter. */
  public void restart() {
    latestRows = 0;
  }

  /** Takes the result of a search for some rows. */
  public void add(int rows, VectorMatches found) {
    latest = found;
    latestRows = rows;
    ended = found.count() < rows;
    int before = ordered.count();
    if (before == 0) {
      ordered = found;
      return;
    }
    double farthest = ordered.distances()[before - 1];
    Set<Long> ties = new HashSet<>();
    for (int i = before - 1; i >= 0 && Double.compare(ordered.distances()[i], farthest) == 0; i--) {
      ties.add(ordered.rowIds()[i]);
    }
    long[] rowIds = Arrays.copyOf(ordered.rowIds(), before + found.count());
    double[] distances = Arrays.copyOf(ordered.distances(), rowIds.length);
    int count = before;
    for (int i = 0; i < found.count(); i++) {
      int side = Double.compare(found.distances()[i], farthest);
      if (side > 0 || (side == 0 && !ties.contains(found.rowIds()[i]))) {
        rowIds[count] = found.rowIds()[i];
        distances[count++] = found.distances()[i];
      }
    }
    ordered = new VectorMatches(rowIds, distances, count, 0, 0);
  }

  /** The rows so far. Later stages only append to them. */
  public VectorMatches ordered() {
    return ordered;
  }

  /** The result of the latest stage, with the rows that were skipped. */
  public VectorMatches latest() {
    return latest;
  }

  /** Whether the latest stage has found all rows. */
  public boolean hasEnded() {
    return ended;
  }

  /** Whether the latest stage has found a row that the order lacks. */
  public boolean hasSkipped() {
    long[] known = Arrays.stream(ordered.rowIds(), 0, ordered.count()).sorted().toArray();
    return Arrays.stream(latest.rowIds(), 0, latest.count())
        .anyMatch(rowId -> Arrays.binarySearch(known, rowId) < 0);
  }
}
