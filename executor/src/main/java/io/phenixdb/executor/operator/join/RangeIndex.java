package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the right rows whose start is at most one left value and whose end is at least another.
 *
 * <p>The rows are sorted by their start, so a binary search cuts off those that start too late. A
 * tree of the largest end in each block of rows skips those that end too early. This is a static
 * augmented interval tree. Building takes O(n log n), and each candidate O(log n).
 */
public final class RangeIndex implements CandidateIndex {
  /** A node of the tree has 8 children. */
  private static final int FANOUT_BITS = 3;

  private static final int CHILD_MASK = (1 << FANOUT_BITS) - 1;

  private final Evaluator latestStart;
  private final Evaluator earliestEnd;

  /** Positions of the rows that have both values, by ascending start. */
  private final int[] rows;

  private final long[] starts;

  /** Level 0 has the end of each row; each higher level has the maximum of 8 entries below. */
  private final long[][] ends;

  /**
   * Builds the index. All operands have the layout LONG or DOUBLE.
   *
   * @param start a partner's right value is at most the left value
   * @param end a partner's right value is at least the left value
   */
  public RangeIndex(Operands start, Operands end, Batch right, ExecutionContext context) {
    this.latestStart = start.left();
    this.earliestEnd = end.left();
    ColumnVector startValues = start.right().evaluate(right, context);
    ColumnVector endValues = end.right().evaluate(right, context);
    int[] complete =
        IntStream.range(0, right.size())
            .filter(row -> !startValues.isNull(row) && !endValues.isNull(row))
            .toArray();
    this.starts =
        Arrays.stream(complete).mapToLong(row -> key(startValues, row)).sorted().toArray();
    this.rows = new int[complete.length];
    // For the last place of each distinct start, how many rows with that start are placed.
    int[] placed = new int[complete.length];
    for (int i = complete.length - 1; i >= 0; i--) {
      int last = startingUpTo(key(startValues, complete[i])) - 1;
      rows[last - placed[last]++] = complete[i];
    }
    this.ends = levels(Arrays.stream(rows).mapToLong(row -> key(endValues, row)).toArray());
  }

  private static long[][] levels(long[] leaves) {
    List<long[]> levels = new ArrayList<>(List.of(leaves));
    while (levels.getLast().length > 1) {
      long[] below = levels.getLast();
      long[] maxima = new long[(below.length + CHILD_MASK) >> FANOUT_BITS];
      Arrays.fill(maxima, Long.MIN_VALUE);
      for (int i = 0; i < below.length; i++) {
        maxima[i >> FANOUT_BITS] = Math.max(maxima[i >> FANOUT_BITS], below[i]);
      }
      levels.add(maxima);
    }
    return levels.toArray(long[][]::new);
  }

  /** A long that orders as the value does in SQL. */
  private static long key(ColumnVector column, int row) {
    return column instanceof DoubleColumn doubles
        ? ValueOrder.sortKey(doubles.get(row))
        : ((LongColumn) column).get(row);
  }

  /** The number of rows whose start is at most a key. */
  private int startingUpTo(long key) {
    int count = 0;
    int open = starts.length;
    while (open > 1) {
      int half = open >>> 1;
      count += starts[count + half - 1] <= key ? half : 0;
      open -= half;
    }
    return open == 1 && starts[count] <= key ? count + 1 : count;
  }

  /** The last place below {@code limit} whose end is at least a key, or -1. */
  private int lastEndingFrom(long key, int limit) {
    int level = 0;
    int node = limit - 1;
    while (node >= 0) {
      if (ends[level][node] < key) {
        node--;
        // The last child of a node stands for all its children, which lie below the limit.
        while (node >= 0 && (node & CHILD_MASK) == CHILD_MASK) {
          node >>= FANOUT_BITS;
          level++;
        }
      } else if (level == 0) {
        return node;
      } else {
        node = node << FANOUT_BITS | CHILD_MASK;
        level--;
      }
    }
    return -1;
  }

  @Override
  public Candidates search(Batch left, ExecutionContext context) {
    return new Search(latestStart.evaluate(left, context), earliestEnd.evaluate(left, context));
  }

  @Override
  public long sizeBytes() {
    return 12L * rows.length + Arrays.stream(ends).mapToLong(level -> 8L * level.length).sum();
  }

  /** Returns the candidates by descending start. */
  private final class Search implements Candidates {
    private final ColumnVector latestStarts;
    private final ColumnVector earliestEnds;
    private int limit;
    private long earliest;

    Search(ColumnVector latestStarts, ColumnVector earliestEnds) {
      this.latestStarts = latestStarts;
      this.earliestEnds = earliestEnds;
    }

    @Override
    public void start(int leftRow) {
      boolean isNull = latestStarts.isNull(leftRow) || earliestEnds.isNull(leftRow);
      limit = isNull ? 0 : startingUpTo(key(latestStarts, leftRow));
      earliest = isNull ? 0 : key(earliestEnds, leftRow);
    }

    @Override
    public int next() {
      limit = lastEndingFrom(earliest, limit);
      return limit < 0 ? END : rows[limit];
    }
  }
}
