package io.phenixdb.executor.operator.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.GraphPath;
import io.phenixdb.storage.index.pgm.path.PathFinder;
import io.phenixdb.storage.index.pgm.path.PathIterator;
import io.phenixdb.storage.index.pgm.path.PathSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the path searches of one execution. */
final class PathFinding implements AutoCloseable {
  /** Paths that one search may keep in memory. */
  private static final long MAX_PATHS = 100_000_000;

  private final PhysicalPlan.PathExpand plan;
  private final List<Evaluator> vertexKey;
  private final @Nullable List<Evaluator> destinationKey;
  private final ExecutionContext context;
  private final GraphReader graph;
  private final GraphTopology topology;
  private final StatementGuard guard;
  private final PathProgram program;
  private final List<ElementRows> opened = new ArrayList<>();

  /** Those whose cost depends on the row of the input. */
  private final List<ElementRows> readingInput = new ArrayList<>();

  private final boolean sumsCosts;

  /** The steps of each edge pattern, in the order of the text. */
  private final Map<Integer, EdgeSteps> stepsOfHop = new HashMap<>();

  private final ElementComparison comparison;
  private final @Nullable PatternSearch pattern;
  private final SharedStart sharedStart;
  private final int startTable;
  private final int endTable;
  private Batch given = Batch.of(0);
  private int[] starts = {};
  private int[] destinations = {};

  PathFinding(
      PhysicalPlan.PathExpand plan,
      List<Evaluator> vertexKey,
      @Nullable List<Evaluator> destinationKey,
      PathProgram program,
      ExecutionContext context) {
    this.plan = plan;
    this.vertexKey = vertexKey;
    this.destinationKey = destinationKey;
    this.program = program;
    this.context = context;
    this.graph = ElementTable.graph(plan.graph(), context);
    this.topology =
        context.profile(plan) instanceof OperatorProfile profile
            ? new ProfiledGraph(graph.topology(), profile)
            : graph.topology();

    this.guard = new StatementGuard(context);
    this.sharedStart = new SharedStart(context);

    PathSpecification path = plan.path();
    this.startTable = plan.reverse() ? path.endVertexTable() : path.startVertexTable();
    this.endTable = plan.reverse() ? path.startVertexTable() : path.endVertexTable();
    if (path.automaton() instanceof PathAutomaton automaton) {
      for (PathAutomaton.Transition transition : automaton.states(plan.reverse()).transitions()) {
        stepsOfHop.computeIfAbsent(transition.hop(), _ -> edgeSteps(transition.steps()));
      }
    } else {
      stepsOfHop.put(0, edgeSteps(IntStream.range(0, program.steps().size()).boxed().toList()));
    }
    this.sumsCosts = path.outputs().stream().anyMatch(PathOutput.TotalCost.class::isInstance);
    this.comparison = new ElementComparison(plan, graph, context);
    this.pattern =
        path.automaton() == null
            ? null
            : new PatternSearch(path.automaton(), plan.reverse(), program, this, comparison);
  }

  private EdgeSteps edgeSteps(List<Integer> positions) {
    Map<Integer, ElementRows> rowsByTable = new HashMap<>();
    for (int position : positions) {
      PathProgram.Step step = program.steps().get(position);
      ElementRows rows = rows(step, plan.graph().edgeTables().get(step.table()).tableId());
      rowsByTable.put(step.table(), rows);
      if (plan.path().steps().get(position).cost() instanceof Expression cost
          && ColumnPositions.of(cost).stream()
              .anyMatch(column -> column >= step.columns().size())) {
        readingInput.add(rows);
      }
    }
    return new EdgeSteps(
        positions.stream().map(program.steps()::get).toList(),
        step -> requireNonNull(rowsByTable.get(step.table())));
  }

  /** The condition that the steps of a vertex make up. */
  VertexSteps vertexSteps(List<PathProgram.Step> steps) {
    return new VertexSteps(
        graph, steps, step -> rows(step, plan.graph().vertexTables().get(step.table()).tableId()));
  }

  private ElementRows rows(PathProgram.Step step, long tableId) {
    opened.add(new ElementRows(step, tableId, context.statistics(plan), context));
    return opened.getLast();
  }

  EdgeSteps steps(int hop) {
    return requireNonNull(stepsOfHop.get(hop));
  }

  GraphReader graph() {
    return graph;
  }

  GraphTopology topology() {
    return topology;
  }

  void checkCancelled() {
    context.checkCancelled();
  }

  int edgeTables() {
    return plan.graph().edgeTables().size();
  }

  /** The vertex table in which the searches end. */
  int endTable() {
    return endTable;
  }

  /** Finds the start (and destination) vertices of a batch. */
  void start(Batch input) {
    starts = GraphKeys.vertices(graph, startTable, vertexKey, input, context);
    if (destinationKey != null) {
      destinations = GraphKeys.vertices(graph, endTable, destinationKey, input, context);
    }
    ColumnVector[] values =
        program.given().stream()
            .map(value -> value.evaluate(input, context))
            .toArray(ColumnVector[]::new);
    given = Batch.of(input.size(), values);
    comparison.give(given);
    if (pattern != null) {
      pattern.begin(starts);
    }
  }

  /** The paths of one input row. */
  PathIterator open(int row) {
    guard.hold(0);
    if (starts[row] < 0 || (destinationKey != null && destinations[row] < 0)) {
      return PathIterator.NONE;
    }
    int target = destinationKey == null ? PathSearch.ANYWHERE : destinations[row];
    comparison.choose(row);
    readingInput.forEach(rows -> rows.give(given.select(new int[] {row}, 1)));
    if (pattern != null) {
      return pattern.open(starts[row], destination(row), target);
    }
    int start = starts[row];
    return target != PathSearch.ANYWHERE
            && selectsOneWalk()
            && sharedStart.paths(start, target, () -> open(start, null, PathSearch.ANYWHERE))
                instanceof PathIterator known
        ? known
        : open(start, destination(row), target);
  }

  private boolean selectsOneWalk() {
    PathSpecification path = plan.path();
    return (path.selector() == PathSearch.Selector.ANY
            || path.selector() == PathSearch.Selector.ANY_SHORTEST)
        && path.mode() == PathSearch.Mode.WALK
        && readingInput.isEmpty();
  }

  private PathIterator open(int start, @Nullable IntPredicate destination, int target) {
    EdgeFilter.Direction direction = plan.path().direction();
    EdgeFilter edges = steps(0).edges(plan.reverse() ? direction.reversed() : direction);
    return PathFinder.open(
        steps(0).restrict(topology),
        search(plan.path().minHops(), edges, destination, target),
        start);
  }

  PathSearch search(
      int minHops, EdgeFilter filter, @Nullable IntPredicate destination, int target) {
    PathSpecification path = plan.path();
    return new PathSearch(
        filter,
        minHops,
        path.maxHops(),
        path.selector(),
        path.count(),
        path.mode(),
        destination,
        target,
        MAX_PATHS,
        (edgeTable, edgeRow, vertex) -> cost(hop(vertex), edgeTable, edgeRow),
        guard);
  }

  /** The hop by which a search has entered a vertex of its topology. */
  int hop(int vertex) {
    PatternSearch search = pattern;
    return search == null ? 0 : search.hop(vertex);
  }

  /** The vertex of the graph that a vertex of a search stands for. */
  int base(int vertex) {
    PatternSearch search = pattern;
    return search == null ? vertex : search.base(vertex);
  }

  /** The cost of a path of the current search; 0 unless the plan returns it. */
  double totalCost(GraphPath path) {
    double total = 0;
    for (int i = 0; sumsCosts && i < path.length(); i++) {
      total += cost(hop(path.vertices()[i + 1]), path.edgeTables()[i], path.edgeRows()[i]);
    }
    return total;
  }

  /** What following an edge costs: 0 without a cost, NaN when the cost is NULL. */
  private double cost(int hop, int edgeTable, long edgeRow) {
    return steps(hop).cost(edgeTable, edgeRow);
  }

  private @Nullable IntPredicate destination(int row) {
    if (destinationKey != null) {
      int wanted = destinations[row];
      return vertex -> vertex == wanted;
    }
    if (plan.graph().vertexTables().size() == 1) {
      return null;
    }
    return vertex -> graph.vertexTable(vertex) == endTable;
  }

  @Override
  public void close() {
    guard.close();
    sharedStart.close();
    opened.forEach(ElementRows::close);
  }
}
