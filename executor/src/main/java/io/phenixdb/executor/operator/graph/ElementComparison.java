package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.path.EdgeTest;
import io.phenixdb.storage.index.pgm.path.VisitedEdges;
import java.util.List;
import java.util.Objects;

/** Compares elements of paths with each other, for many edges at once. */
final class ElementComparison {
  private final GraphReader graph;
  private final ExecutionContext context;
  private final ElementValues vertexValues;
  private final ElementValues edgeValues;

  /** What the input gives to each of its rows, and the row whose paths are searched. */
  private Batch given = Batch.of(0);

  private int row;

  ElementComparison(PhysicalPlan.PathExpand plan, GraphReader graph, ExecutionContext context) {
    this.graph = graph;
    this.context = context;
    this.vertexValues = ElementValues.ofVertices(plan, context);
    this.edgeValues = ElementValues.ofEdges(plan, context);
  }

  /** Sets what conditions read of the input. */
  void give(Batch columns) {
    given = columns;
  }

  /** Chooses the row of the input whose paths are searched next. */
  void choose(int inputRow) {
    row = inputRow;
  }

  /** The test that a comparison is at one place of the path. */
  EdgeTest test(PathAutomaton automaton, PathProgram program, PathAutomaton.Test test) {
    return switch (automaton.comparisons().get(test.comparison())) {
      case PathAutomaton.Identity identity -> identity(identity.same(), test.places());
      case PathAutomaton.Condition condition ->
          condition(condition, program.comparisons().get(test.comparison()), test.places());
    };
  }

  private static EdgeTest identity(boolean same, List<Integer> places) {
    int one = places.get(0);
    int other = places.get(1);
    return (edges, positions, count) -> {
      int left = 0;
      for (int i = 0; i < count; i++) {
        int edge = positions[i];
        boolean equal =
            edges.row(edge, one) == edges.row(edge, other)
                && edges.table(edge, one) == edges.table(edge, other);
        if (equal == same) {
          positions[left++] = edge;
        }
      }
      return left;
    };
  }

  private EdgeTest condition(
      PathAutomaton.Condition condition, PathProgram.Comparison program, List<Integer> places) {
    Evaluator evaluator = Objects.requireNonNull(program.condition());
    return (edges, positions, count) -> {
      if (count == 0) {
        return 0;
      }
      int values = program.values().size();
      ColumnVector[] columns = new ColumnVector[values + condition.given().size()];
      for (int i = values; i < columns.length; i++) {
        ColumnVector all = given.column(condition.given().get(i - values));
        columns[i] = Columns.broadcast(all.gather(new int[] {row}, 1), count);
      }
      for (int i = 0; i < values; i++) {
        int place = places.get(condition.values().get(i).element());
        columns[i] = values(program.values().get(i), edges, place, positions, count);
      }
      int[] accepted = new int[count];
      int left = Selection.positions(evaluator, Batch.of(count, columns), accepted, context);
      for (int i = 0; i < left; i++) {
        positions[i] = positions[accepted[i]];
      }
      return left;
    };
  }

  private ColumnVector values(
      List<PathProgram.Step> steps, VisitedEdges edges, int place, int[] positions, int count) {
    int[] tables = new int[count];
    long[] rows = new long[count];
    for (int i = 0; i < count; i++) {
      tables[i] = edges.table(positions[i], place);
      rows[i] = edges.row(positions[i], place);
    }
    if (tables[0] >= 0) {
      return edgeValues.column(steps, tables, rows, count);
    }
    int[] vertices = new int[count];
    for (int i = 0; i < count; i++) {
      vertices[i] = (int) rows[i];
      tables[i] = graph.vertexTable(vertices[i]);
    }
    graph.vertexRows(vertices, count, rows);
    return vertexValues.column(steps, tables, rows, count);
  }
}
