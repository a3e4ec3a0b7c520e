package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan.PatternEdge;
import io.phenixdb.planner.plan.physical.PhysicalPlan.PatternVertex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.matching.MatchedPattern;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads what patterns need: the graph's edges, and which vertices meet conditions. */
final class PatternReader {
  private final GraphReader graph;
  private final List<Operator> inputs;
  private final ExecutionContext context;
  private final StatementGuard guard;
  private final Map<Integer, DenseGraph> edges = new HashMap<>();

  /**
   * A reader for the patterns of one operator.
   *
   * @param inputs keys of vertices that meet a condition
   */
  PatternReader(
      GraphReader graph, List<Operator> inputs, ExecutionContext context, StatementGuard guard) {
    this.graph = graph;
    this.inputs = inputs;
    this.context = context;
    this.guard = guard;
  }

  /** A pattern of the plan over the graph's arrays. */
  MatchedPattern pattern(PhysicalPlan.MatchedPattern pattern) {
    List<MatchedPattern.Edge> patternEdges = new ArrayList<>();
    for (PatternEdge edge : pattern.edges()) {
      DenseGraph all = edges.computeIfAbsent(edge.edgeTable(), table -> graph.edges(table, guard));
      patternEdges.add(
          new MatchedPattern.Edge(all, edge.source(), edge.destination(), edge.withLoops()));
    }
    List<@Nullable BitSet> accepted = new ArrayList<>();
    pattern.vertices().forEach(vertex -> accepted.add(accepted(vertex)));
    return new MatchedPattern(accepted, patternEdges);
  }

  /** The positions of the vertices that meet all conditions; null when there is none. */
  private @Nullable BitSet accepted(PatternVertex vertex) {
    BitSet accepted = null;
    for (int input : vertex.inputs()) {
      BitSet meeting = positions(vertex.vertexTable(), inputs.get(input));
      if (accepted == null) {
        accepted = meeting;
      } else {
        accepted.and(meeting);
      }
    }
    return accepted;
  }

  private BitSet positions(int vertexTable, Operator keys) {
    BitSet ids = new BitSet();
    try (BatchCursor cursor = keys.open(context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        List<Evaluator> key = List.of(new ColumnEvaluator(0, batch.column(0).type()));
        for (int id : GraphKeys.vertices(graph, vertexTable, key, batch, context)) {
          if (id >= 0) {
            ids.set(id);
          }
        }
      }
    }
    int[] vertices = edges.values().iterator().next().vertices();
    BitSet positions = new BitSet(vertices.length);
    for (int i = 0; i < vertices.length; i++) {
      positions.set(i, ids.get(vertices[i]));
    }
    return positions;
  }
}
