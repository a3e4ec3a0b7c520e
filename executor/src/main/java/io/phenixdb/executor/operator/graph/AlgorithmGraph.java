package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@link Subgraph} of one run of an algorithm. Policies, conditions and weights are evaluated
 * on the elements that the algorithm meets. Confined to one thread.
 */
final class AlgorithmGraph implements AutoCloseable {
  private static final int VERTICES_AT_ONCE = 1 << 14;

  private final PhysicalPlan.GraphAlgorithm plan;
  private final Program program;
  private final List<ColumnVector> outerValues;
  private final ExecutionContext context;
  private final GraphReader reader;
  private final StatementGuard guard;
  private final List<ElementRows> opened = new ArrayList<>();
  private final VertexSteps permitted;
  private final VertexSteps accepted;
  private final EdgeFilter filter;
  private final EdgeWeights weights;
  private final GraphTopology topology;

  /** The compiled steps of a {@link Subgraph}. */
  record Program(
      List<PathProgram.Step> permitted,
      List<PathProgram.Step> edges,
      List<PathProgram.Step> vertices,
      List<TenantVertices> candidates) {

    /** The same with the values of outer rows given to each expression. */
    Program given(List<ColumnVector> values) {
      return values.isEmpty()
          ? this
          : new Program(
              given(permitted, values), given(edges, values), given(vertices, values), candidates);
    }

    private static List<PathProgram.Step> given(
        List<PathProgram.Step> steps, List<ColumnVector> values) {
      return steps.stream()
          .map(step ->
              new PathProgram.Step(
                  step.table(),
                  step.columns(),
                  step.condition() instanceof Evaluator condition
                      ? new WithOuterValues(condition, values)
                      : null,
                  step.cost() instanceof Evaluator cost ? new WithOuterValues(cost, values) : null))
          .toList();
    }
  }

  /** An expression whose first columns are the same for all rows. */
  private record WithOuterValues(Evaluator expression, List<ColumnVector> values)
      implements Evaluator {
    @Override
    public DataType type() {
      return expression.type();
    }

    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      List<ColumnVector> columns = new ArrayList<>();
      values.forEach(value -> columns.add(Columns.broadcast(value, input.size())));
      for (int i = 0; i < input.width(); i++) {
        columns.add(input.column(i));
      }
      return expression.evaluate(Batch.of(input.size(), columns), context);
    }
  }

  AlgorithmGraph(
      PhysicalPlan.GraphAlgorithm plan,
      Program steps,
      AlgorithmArguments arguments,
      ExecutionContext context) {
    Direction direction = arguments.choice("DIRECTION", Direction.OUT);
    this.plan = plan;
    this.outerValues = arguments.outerValues(plan.elements().outerValues());
    this.program = steps.given(outerValues);
    this.context = context;
    this.reader = ElementTable.graph(plan.graph(), context);
    this.guard = new StatementGuard(context);
    this.permitted = new VertexSteps(reader, program.permitted(), this::vertexRows);
    this.accepted = new VertexSteps(reader, program.vertices(), this::vertexRows);
    EdgeSteps edges =
        new EdgeSteps(
            program.edges().stream().map(AlgorithmGraph::withoutCost).toList(), this::edgeRows);
    this.filter = edges.edges(direction);
    this.weights = new EdgeWeights(plan, program.edges(), context);
    GraphTopology visible =
        hasConditions(program.permitted())
            ? new PermittedGraph(reader.topology(), permitted)
            : reader.topology();
    this.topology =
        hasConditions(program.vertices())
            ? new PermittedGraph(edges.restrict(visible), accepted)
            : edges.restrict(visible);
  }

  private static PathProgram.Step withoutCost(PathProgram.Step step) {
    return new PathProgram.Step(step.table(), step.columns(), step.condition(), null);
  }

  private static boolean hasConditions(List<PathProgram.Step> steps) {
    return steps.stream().anyMatch(step -> step.condition() != null);
  }

  private ElementRows vertexRows(PathProgram.Step step) {
    return open(step, plan.graph().vertexTables().get(step.table()).tableId());
  }

  private ElementRows edgeRows(PathProgram.Step step) {
    return open(step, plan.graph().edgeTables().get(step.table()).tableId());
  }

  private ElementRows open(PathProgram.Step step, long tableId) {
    opened.add(new ElementRows(step, tableId, context.statistics(plan), context));
    return opened.getLast();
  }

  PropertyGraphDefinition definition() {
    return plan.graph();
  }

  GraphReader reader() {
    return reader;
  }

  SearchGuard guard() {
    return guard;
  }

  /** Those of some vertices of the graph that are in the subgraph, in the same order. */
  int[] retained(int[] vertices) {
    return retained(retained(vertices, permitted), accepted);
  }

  private static int[] retained(int[] vertices, VertexSteps steps) {
    for (int from = 0; from < vertices.length; from += VERTICES_AT_ONCE) {
      steps.meet(vertices, from, Math.min(vertices.length, from + VERTICES_AT_ONCE));
    }
    return Arrays.stream(vertices).filter(steps::accepts).toArray();
  }

  /** All vertices, in the order of their tables and keys. */
  int[] vertices() {
    return retained(
        program.candidates().stream()
            .flatMapToInt(table -> Arrays.stream(table.find(reader, outerValues, context)))
            .toArray());
  }

  private List<Integer> vertexTables() {
    return program.vertices().stream().map(PathProgram.Step::table).toList();
  }

  /** The whole subgraph as arrays. Only a copy without policies and conditions is cached. */
  DenseGraph dense() {
    return Stream.of(program.permitted(), program.edges(), program.vertices())
            .anyMatch(AlgorithmGraph::hasConditions)
        ? DenseGraph.of(topology, filter, vertices(), isWeighted(), guard)
        : reader.dense(filter, vertexTables(), isWeighted(), guard);
  }

  boolean isWeighted() {
    return program.edges().stream().anyMatch(step -> step.cost() != null);
  }

  /** The weight of each edge of {@link #dense}; 1 without WEIGHT. */
  double[] weights(DenseGraph dense) {
    if (isWeighted()) {
      return weights.of(dense.edgeTables(), dense.edgeRows(), dense.edgeCount());
    }
    double[] ones = new double[dense.edgeCount()];
    Arrays.fill(ones, 1);
    return ones;
  }

  /** The edges in the algorithm's direction, with their weights. */
  EdgeSource edges() {
    return edges(filter);
  }

  private EdgeSource edges(EdgeFilter followed) {
    return (vertices, out) -> {
      topology.expand(vertices, vertices.length, followed, out);
      return isWeighted() ? weights.of(out.edgeTables(), out.edgeRows(), out.count()) : null;
    };
  }

  /** The same in the opposite direction. */
  EdgeSource reversedEdges() {
    Direction opposite =
        switch (filter.direction()) {
          case OUT -> Direction.IN;
          case IN -> Direction.OUT;
          case ANY -> Direction.ANY;
        };
    return edges(new EdgeFilter(filter.edgeTables(), opposite, filter.rows()));
  }

  /** The edges with their learned probabilities as weights. */
  EdgeSource likelyEdges() {
    return reader.likelyEdges(topology, filter, context.statementStart().toEpochMilli());
  }

  @Override
  public void close() {
    opened.forEach(ElementRows::close);
    guard.close();
  }
}
