package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/**
 * Aggregates ranges of rows in O(log length) each. Level 0 is the rows, and each node of a higher
 * level holds the partial result of four nodes below it. Confined to one thread.
 *
 * <p>Source: V. Leis et al., "Efficient Processing of Window Functions in Analytical SQL Queries"
 * (VLDB 2015). Departure: many ranges climb the tree together, one level at a time.
 */
public final class SegmentTree {
  private static final int FANOUT = 4;

  private final AggregateCall call;
  private final List<DataType> types;
  private final Batch rows;
  private final EvaluationContext context;

  /** Level 1 and above. */
  private final List<AggregateRun> levels = new ArrayList<>();

  /** Builds the tree in O(rows) for a call that it {@link #supports}. */
  public SegmentTree(
      AggregateCall call, List<DataType> types, Batch rows, EvaluationContext context) {
    this.call = call;
    this.context = context;
    this.types = types;
    this.rows = rows;
    int[] parents = new int[rows.size()];
    for (int node = 0; node < parents.length; node++) {
      parents[node] = node / FANOUT;
    }
    for (int below = rows.size(); below > 1; below = Math.ceilDiv(below, FANOUT)) {
      AggregateRun level = new AggregateRun(call, types, context);
      if (levels.isEmpty()) {
        level.add(rows, parents, Math.ceilDiv(below, FANOUT));
      } else {
        level.merge(levels.getLast(), parents, below, Math.ceilDiv(below, FANOUT));
      }
      levels.add(level);
    }
  }

  /** Whether an aggregate can be computed from partial results. */
  public static boolean supports(
      AggregateCall call, List<DataType> types, EvaluationContext context) {
    return new AggregateRun(call, types, context).isDecomposable();
  }

  /**
   * The aggregate of the rows from {@code starts[i]} up to, but without, {@code ends[i]}, for each
   * {@code i}. Both arrays are overwritten. Threads may call it at the same time if the rows are
   * dense.
   */
  public ColumnVector aggregate(int[] starts, int[] ends) {
    AggregateRun result = new AggregateRun(call, types, context);
    Nodes nodes = new Nodes(starts.length);
    boolean open = nodes.takeEdges(starts, ends);
    result.add(rows.select(nodes.positions, nodes.count), nodes.ranges, starts.length);
    for (int level = 0; open; level++) {
      open = nodes.takeEdges(starts, ends);
      result.combine(levels.get(level), nodes.positions, nodes.ranges, nodes.count);
    }
    return result.finish(starts.length);
  }

  /** The nodes of one level that ranges need, and the range that needs each. */
  private static final class Nodes {
    private final int[] positions;
    private final int[] ranges;
    private int count;

    Nodes(int rangeCount) {
      positions = new int[2 * (FANOUT - 1) * rangeCount];
      ranges = new int[positions.length];
    }

    /**
     * Takes the nodes at both ends of each range that do not fill a parent, and replaces the range
     * by that of the remaining parents.
     *
     * @return whether any range has parents left
     */
    boolean takeEdges(int[] starts, int[] ends) {
      count = 0;
      boolean open = false;
      for (int range = 0; range < starts.length; range++) {
        int start = starts[range];
        int end = ends[range];
        int first = Math.min(Math.ceilDiv(start, FANOUT) * FANOUT, Math.max(start, end));
        int last = Math.max(end & -FANOUT, first);
        take(start, first, range);
        take(last, end, range);
        starts[range] = first / FANOUT;
        ends[range] = last / FANOUT;
        open |= first < last;
      }
      return open;
    }

    /** Takes up to three nodes. It writes all three, which costs less than a branch. */
    private void take(int from, int to, int range) {
      for (int i = 0; i < FANOUT - 1; i++) {
        positions[count + i] = from + i;
        ranges[count + i] = range;
      }
      count += Math.max(0, to - from);
    }
  }
}
