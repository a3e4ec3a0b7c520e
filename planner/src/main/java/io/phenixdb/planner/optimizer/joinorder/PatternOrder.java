package io.phenixdb.planner.optimizer.joinorder;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.pgm.PathSource;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Orders the inner joins around graph patterns, so that a search starts where it meets the fewest
 * elements. The adjacency can only be followed from rows that are there, so the order is left-deep.
 *
 * <pre>
 * Join(s.id = b.id)                 Join(a)
 *   s                                 Join(paths)
 *   Join(b)                   =&gt;        Join(s.id = b.id)
 *     Join(paths)                         s
 *       a                                 b
 * </pre>
 */
public record PatternOrder(PlanningContext context) {
  /** Without paths, the written start stays unless another costs less than this share of it. */
  private static final double CLEAR_GAIN = 0.8;

  /** The plan with its patterns in order. */
  public RelNode reorder(RelNode rel) {
    if (withProjectionsOnTop(rel) instanceof RelNode lifted) {
      return reorder(lifted);
    }
    if (JoinGraphReader.isGroup(rel) && ordered(rel) instanceof RelNode ordered) {
      return ordered;
    }
    List<RelNode> inputs = rel.getInputs().stream().map(this::reorder).toList();
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  /** The cost of the best order of a group of joins; infinite if it has none. */
  double cost(RelNode group) {
    JoinGraphReader reader = new JoinGraphReader();
    var unused = reader.read(group);
    return new Traversals(graph(reader.inputs(), reader), context)
        .candidates()
        .mapToDouble(JoinTree::cost)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  private static JoinGraph graph(List<RelNode> inputs, JoinGraphReader reader) {
    InputFilters filters = new InputFilters(inputs);
    var unused = filters.takeFrom(reader.conjuncts());
    return new JoinGraph(filters.inputs(), filters.others());
  }

  /** Null if a group of joins has no pattern, or if its order stays. */
  private @Nullable RelNode ordered(RelNode group) {
    JoinGraphReader reader = new JoinGraphReader();
    List<Integer> fields = reader.read(group);
    boolean hasPaths = reader.inputs().stream().anyMatch(input -> PathSource.of(input) != null);
    if (!hasPaths
        && (reader.inputs().size() < 3 || reader.inputs().stream().noneMatch(this::isEdgeTable))) {
      return null;
    }
    JoinGraph graph = graph(reader.inputs().stream().map(this::reorder).toList(), reader);
    Traversals traversals = new Traversals(graph, context);
    List<Integer> starts = traversals.starts();
    JoinTree written = starts.isEmpty() ? null : traversals.from(starts.getFirst());
    List<JoinTree> orders = traversals.candidates().toList();
    boolean isAsWritten = isLeftDeep(group) && reader.inputs().equals(reader.written());
    boolean isNew =
        written != null
            && (hasPaths
                || traversals.testsEdge(written)
                || (!isAsWritten && isClearlyBest(written, orders)));
    JoinTree best =
        orders.stream()
            .filter(order ->
                written == null
                    || order.cost() < CLEAR_GAIN * written.cost()
                    || Rule.PATTERN_ORDER.isForced())
            .min(Comparator.comparingDouble(JoinTree::cost))
            .orElse(isNew ? written : null);
    return best == null
        ? null
        : JoinReordering.projected(
            new JoinTreeBuilder(graph, fields).build(best), fields, group.getRowType());
  }

  /** False if the joins as they stand do not follow one order from their first input. */
  private static boolean isLeftDeep(RelNode rel) {
    return rel.getInputs().isEmpty()
        || (isLeftDeep(rel.getInput(0))
            && !(rel instanceof Join join && Plans.has(join.getRight(), Join.class)));
  }

  private static boolean isClearlyBest(JoinTree order, List<JoinTree> candidates) {
    return candidates.stream().filter(other -> order.cost() >= CLEAR_GAIN * other.cost()).count()
        <= 1;
  }

  /** Whether a plan has paths, or a join with an edge table. */
  boolean hasPattern(RelNode plan) {
    return PathSource.of(plan) != null
        || plan.getInputs().stream()
            .anyMatch(input -> (plan instanceof Join && isEdgeTable(input)) || hasPattern(input));
  }

  private boolean isEdgeTable(RelNode input) {
    return new ElementScans(context.catalog()).hasEdges(input);
  }

  /**
   * Moves a projection that computes the columns of a pattern above a join, so that the tables on
   * both sides become one group. Null if there is none.
   */
  private @Nullable RelNode withProjectionsOnTop(RelNode rel) {
    if (!(rel instanceof LogicalJoin join)
        || (join.getJoinType() != JoinRelType.INNER && join.getJoinType() != JoinRelType.SEMI)
        || !Dependence.readsOnlyItsRow(join.getCondition())) {
      return null;
    }
    for (int side = 0; side < (join.isSemiJoin() ? 1 : 2); side++) {
      RelNode input = join.getInput(side);
      if (requireNonNullElse(withProjectionsOnTop(input), input) instanceof Project project
          && !project.isMapping()
          && Plans.has(project, Join.class)
          && hasPattern(project)
          && project.getProjects().stream().allMatch(Dependence::readsOnlyItsRow)
          && above(join, side, project) instanceof RelNode lifted) {
        return lifted;
      }
    }
    return null;
  }

  /** Null if the condition would compute something that may fail for rows that match no pattern. */
  private static @Nullable RelNode above(Join join, int side, Project project) {
    RelNode other = join.getInput(1 - side);
    RelNode left = side == 0 ? project.getInput() : other;
    RelNode right = side == 0 ? other : project.getInput();
    List<RexNode> columns =
        new ArrayList<>(side == 0 ? project.getProjects() : Plans.columns(other));
    columns.addAll(
        RexUtil.shift(
            side == 0 ? Plans.columns(other) : project.getProjects(),
            left.getRowType().getFieldCount()));
    boolean mayFail =
        RelOptUtil.InputFinder.bits(join.getCondition()).asList().stream()
            .anyMatch(
                column -> Failure.overColumns(columns.get(column)).isAtLeast(Failure.ON_OVERFLOW));
    return mayFail
        ? null
        : Plans.projectAs(
            Plans.join(
                left,
                join.getJoinType(),
                right,
                join.getCondition().accept(Rewrites.substituted(columns::get))),
            columns.subList(0, join.getRowType().getFieldCount()),
            join);
  }
}
