package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Runs a graph algorithm and returns its results as a table. */
public final class GraphAlgorithmOperator implements Operator {
  private final PhysicalPlan.GraphAlgorithm plan;
  private final Map<String, Evaluator> arguments;
  private final AlgorithmGraph.Program subgraph;

  /**
   * An algorithm.
   *
   * @param arguments constant, by upper-case name
   * @param compiler compiles the expressions of its subgraph
   * @param values compiles a part of such an expression
   */
  public GraphAlgorithmOperator(
      PhysicalPlan.GraphAlgorithm plan,
      Map<String, Evaluator> arguments,
      Function<List<PathSpecification.Step>, List<PathProgram.Step>> compiler,
      Function<Expression, Evaluator> values) {
    this.plan = plan;
    this.arguments = Map.copyOf(arguments);
    this.subgraph =
        new AlgorithmGraph.Program(
            compiler.apply(plan.elements().permitted()),
            compiler.apply(plan.elements().edges()),
            compiler.apply(plan.elements().vertices()),
            plan.elements().vertices().stream()
                .sorted(Comparator.comparingInt(PathSpecification.Step::table))
                .map(step -> new TenantVertices(plan, step, values))
                .toList());
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    AlgorithmArguments values = new AlgorithmArguments(arguments, context);
    try (AlgorithmGraph graph = new AlgorithmGraph(plan, subgraph, values, context)) {
      VertexRows rows = new VertexRows(plan, graph.reader(), context);
      if (values.isNull("SOURCE")) {
        return new AlgorithmRows(rows, new int[0], 0);
      }
      return new LocalAlgorithmRun(plan, values, graph, rows).rows() instanceof BatchCursor local
          ? local
          : new AlgorithmRun(plan, values, graph, rows).rows();
    }
  }
}
