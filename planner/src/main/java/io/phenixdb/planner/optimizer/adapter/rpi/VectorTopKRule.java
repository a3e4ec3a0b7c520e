package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Turns an ordered, limited scan into a nearest-neighbour search.
 *
 * <pre>
 * Sort(distance(t.v, q), fetch k)              Sort(distance(t.v, q), fetch k)
 *   Project(..., distance(t.v, q))       =&gt;      Project(..., distance(t.v, q))
 *     Filter(p)                                    VectorSearch(t, query q, limit k, filter p)
 *       Scan(t)                                      Values(one row)
 * </pre>
 *
 * <p>Where the scan is joined (INNER) with another input of few rows, that input takes the place of
 * the one row: the nearest {@code k} of the cross product are among the nearest {@code k} of each
 * of its rows, and the sort stays. It does not fire for a descending order, several sort keys,
 * window functions, or without a limit.
 */
public final class VectorTopKRule extends RelOptRule {
  /** Input rows above which a search for each of them is not considered. */
  private static final double MAX_INPUT_ROWS = 1_000;

  private final PlanningContext context;
  private final PlanLowering lowering;

  /** A rule that sees the indexes of the context's catalog. */
  public VectorTopKRule(PlanLowering lowering) {
    super(
        operand(Sort.class, operand(Project.class, operand(RelNode.class, any()))),
        "VectorTopKRule");
    this.context = lowering.context();
    this.lowering = lowering;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Sort sort = call.rel(0);
    Project project = call.rel(1);
    RelNode source = call.rel(2);
    RexNode key = sortKey(sort, project);
    DistanceExpression distance = key == null ? null : DistanceExpression.of(key);
    if (key == null || distance == null || sort.fetch == null || !LimitPushdown.passes(project)) {
      return;
    }
    RelNode search = search(source, key, distance, sort);
    if (search != null) {
      RelNode projected =
          project.copy(project.getTraitSet(), search, project.getProjects(), project.getRowType());
      call.transformTo(
          AccessPath.of(source) == null ? sort(sort, projected) : cut(sort, projected));
    }
  }

  private static RelNode sort(Sort sort, RelNode projected) {
    return sort.copy(sort.getTraitSet(), List.of(projected));
  }

  /** What is left of the sort over a search for one row, which returns its neighbours in order. */
  private static RelNode cut(Sort sort, RelNode projected) {
    return sort.offset == null
        ? projected
        : LogicalSort.create(projected, RelCollations.EMPTY, sort.offset, sort.fetch);
  }

  private static @Nullable RexNode sortKey(Sort sort, Project project) {
    List<RelFieldCollation> collations = sort.getCollation().getFieldCollations();
    if (collations.size() != 1
        || collations.get(0).getDirection().isDescending()
        || collations.get(0).nullDirection == RelFieldCollation.NullDirection.FIRST) {
      return null;
    }
    return project.getProjects().get(collations.get(0).getFieldIndex());
  }

  private @Nullable RelNode search(
      RelNode source, RexNode key, DistanceExpression distance, Sort sort) {
    AccessPath alone = AccessPath.of(source);
    if (alone != null) {
      SearchChoice choice = SearchChoice.of(distance, alone, 0, context.catalog());
      if (choice == null) {
        return null;
      }
      // A threshold only cuts the nearest rows short. As a filter it would widen the search.
      RankedVectors ranked =
          Rank.of(key) instanceof Rank rank
                  && RankedVectors.of(source, rank, lowering) instanceof RankedVectors found
              ? found
              : null;
      RelNode search =
          new VectorSearchRel(
              source.getCluster(),
              OneRow.create(source.getCluster()),
              ranked == null ? alone : ranked.unbounded(),
              nearest(choice, distance, choice.query(), sort, null));
      return ranked == null ? search : Plans.filter(search, ranked.thresholdsOf(ranked.call()));
    }
    RelNode node = source.stripped();
    return node instanceof Join join && join.getJoinType() == JoinRelType.INNER
        ? joined(join, distance, sort)
        : null;
  }

  private @Nullable RelNode joined(Join join, DistanceExpression distance, Sort sort) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    int rightWidth = join.getRight().getRowType().getFieldCount();
    AccessPath right = AccessPath.of(join.getRight());
    if (right != null && few(join.getLeft())) {
      SearchChoice choice = SearchChoice.of(distance, right, leftWidth, context.catalog());
      if (choice != null) {
        return new VectorSearchRel(
            join.getCluster(),
            join.getLeft(),
            right,
            nearest(choice, distance, choice.query(), sort, condition(join.getCondition())));
      }
    }
    AccessPath left = AccessPath.of(join.getLeft());
    if (left == null || !few(join.getRight())) {
      return null;
    }
    SearchChoice choice = SearchChoice.of(distance, left, 0, context.catalog());
    if (choice == null) {
      return null;
    }
    RexShuttle turned = Rewrites.swapped(leftWidth, rightWidth);
    RelNode search =
        new VectorSearchRel(
            join.getCluster(),
            join.getRight(),
            left,
            nearest(
                choice,
                distance,
                choice.query().accept(turned),
                sort,
                condition(join.getCondition().accept(turned))));
    return leftFirst(join, search, leftWidth, rightWidth);
  }

  private static boolean few(RelNode input) {
    RelMetadataQuery query = input.getCluster().getMetadataQuery();
    Double most = query.getMaxRowCount(input);
    return (most != null && most <= MAX_INPUT_ROWS) || query.getRowCount(input) <= MAX_INPUT_ROWS;
  }

  private static @Nullable RexNode condition(RexNode condition) {
    return condition.isAlwaysTrue() ? null : condition;
  }

  private static VectorSearchRel.Search nearest(
      SearchChoice choice,
      DistanceExpression distance,
      RexNode query,
      Sort sort,
      @Nullable RexNode condition) {
    return new VectorSearchRel.Search(
        choice.index(),
        choice.vectorColumn(),
        distance.distance(),
        query,
        sort.fetch,
        sort.offset,
        null,
        false,
        false,
        condition,
        choice.remark());
  }

  private static RelNode leftFirst(Join join, RelNode search, int leftWidth, int rightWidth) {
    List<RexNode> columns = new ArrayList<>();
    List<org.apache.calcite.rel.type.RelDataTypeField> fields = search.getRowType().getFieldList();
    for (int i = 0; i < leftWidth; i++) {
      columns.add(new RexInputRef(rightWidth + i, fields.get(rightWidth + i).getType()));
    }
    for (int i = 0; i < rightWidth; i++) {
      columns.add(new RexInputRef(i, fields.get(i).getType()));
    }
    return LogicalProject.create(
        search, List.of(), columns, join.getRowType().getFieldNames(), java.util.Set.of());
  }
}
