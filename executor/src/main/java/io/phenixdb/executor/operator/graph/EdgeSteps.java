package io.phenixdb.executor.operator.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.EdgeCondition;
import io.phenixdb.storage.index.pgm.path.FilteredGraph;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The edge tables that a hop follows, each with its condition and cost. Confined to one thread. */
final class EdgeSteps implements EdgeCondition {
  private final Map<Integer, ElementRows> rowsByTable;

  /** The same by position, with null for a table that is not followed or needs no evaluation. */
  private final @Nullable ElementRows[] evaluated;

  /** The tables whose step has a cost. */
  private final BitSet priced = new BitSet();

  private long[] met = new long[64];

  /**
   * The steps of a hop.
   *
   * @param rows makes the rows of a step; the caller closes them
   */
  EdgeSteps(List<PathProgram.Step> steps, Function<PathProgram.Step, ElementRows> rows) {
    this.rowsByTable = new LinkedHashMap<>();
    this.evaluated =
        new ElementRows[steps.stream().mapToInt(PathProgram.Step::table).max().orElse(-1) + 1];
    for (PathProgram.Step step : steps) {
      ElementRows own = rows.apply(step);
      rowsByTable.put(step.table(), own);
      evaluated[step.table()] = own.isTrivial() ? null : own;
      priced.set(step.table(), step.cost() != null);
    }
  }

  /** All edges of the tables, in a direction. */
  EdgeFilter edges(EdgeFilter.Direction direction) {
    return new EdgeFilter(List.copyOf(rowsByTable.keySet()), direction, Map.of());
  }

  /** A graph without the edges that the conditions reject. */
  GraphTopology restrict(GraphTopology graph) {
    return rowsByTable.values().stream().allMatch(ElementRows::isTrivial)
        ? graph
        : new FilteredGraph(graph, this);
  }

  @Override
  public void retain(Expansion edges, int from) {
    if (met.length < edges.count() - from) {
      met = new long[2 * (edges.count() - from)];
    }
    for (int table = 0; table < evaluated.length; table++) {
      if (evaluated[table] instanceof ElementRows rows && !rows.isComplete()) {
        int count = 0;
        for (int edge = from; edge < edges.count(); edge++) {
          if (edges.edgeTables()[edge] == table) {
            met[count++] = edges.edgeRows()[edge];
          }
        }
        rows.meet(met, count);
      }
    }
    edges.retain(
        from,
        edge ->
            !(evaluated[edges.edgeTables()[edge]] instanceof ElementRows rows)
                || rows.accepts(edges.edgeRows()[edge]));
  }

  /** What following an edge costs: 0 without a cost, NaN for NULL; 22023 if it is negative. */
  double cost(int table, long row) {
    if (!priced.get(table)) {
      return 0;
    }
    ElementRows rows = requireNonNull(evaluated[table]);
    double cost = rows.cost(row);
    if (!(cost >= 0) && rows.hasCost(row)) {
      throw Errors.invalidArgument(
          "the COST of an edge is " + cost + "; it must be a number of at least 0");
    }
    return cost;
  }
}
