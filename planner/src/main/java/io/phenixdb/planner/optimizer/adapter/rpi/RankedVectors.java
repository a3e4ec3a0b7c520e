package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.search.Monotone;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.adapter.search.Threshold;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.PartialSearchIndexes;
import io.phenixdb.planner.plan.physical.NullOrder;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.index.vector.Distance;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an access path by their distance in a vector index.
 *
 * @param call the rank, over the columns of the path
 */
public record RankedVectors(
    RelOptCluster cluster,
    AccessPath path,
    RexCall call,
    Distance distance,
    RexNode query,
    VectorIndexDefinition index,
    int accuracyPercent)
    implements RankedRows {
  private static final int EXACT = 100;
  private static final double COMPONENT_COST = 1.5;
  private static final double SEARCH_COST = 10_000;

  /** Null if no index has the order of the rank. */
  public static @Nullable RankedRows of(RelNode table, Rank rank, PlanLowering lowering) {
    AccessPath path = Objects.requireNonNull(AccessPath.of(table));
    DistanceExpression distance =
        DistanceExpression.of(rank.call()) instanceof DistanceExpression plain
            ? plain
            : DistanceExpression.innerProduct(rank.call());
    if (distance == null) {
      return null;
    }
    boolean queryFirst = !RexUtil.containsInputRef(distance.left());
    RexNode vector = queryFirst ? distance.right() : distance.left();
    RexNode query = queryFirst ? distance.left() : distance.right();
    List<VectorIndexDefinition> candidates = new ArrayList<>();
    for (VectorIndexDefinition index :
        lowering.context().catalog().vectorIndexesOf(path.table().id())) {
      boolean holdsVector =
          (vector instanceof RexInputRef column
                  && path.columns().get(column.getIndex()) == index.column())
              || (path.table().columns().get(index.column()).isHidden()
                  && new KeptVectors(lowering).keeps(index, vector, path));
      if (holdsVector
          && !RexUtil.containsInputRef(query)
          && distance.orderedBy(index.distance())
          && follows(rank, index, lowering.accuracyPercent())) {
        candidates.add(index);
      }
    }
    VectorIndexDefinition index = new PartialSearchIndexes(path, lowering).choose(candidates);
    return index == null
        ? null
        : new RankedVectors(
            table.getCluster(),
            path,
            rank.call(),
            distance.distance(),
            query,
            index,
            lowering.accuracyPercent());
  }

  /**
   * The cosine of a zero vector is NaN, which SQL sorts above all numbers, also as a similarity. An
   * index has such rows last, so only an approximate search may miss them.
   */
  private static boolean follows(Rank rank, VectorIndexDefinition index, int accuracyPercent) {
    boolean mayBeNaN = index.distance() == Distance.COSINE || index.distance() == Distance.ANGULAR;
    return (rank.ascending() && rank.ofNull() == Monotone.OfNull.NULL)
        || !mayBeNaN
        || isApproximate(index, accuracyPercent);
  }

  private static boolean isApproximate(VectorIndexDefinition index, int accuracyPercent) {
    return (accuracyPercent == 0 ? index.targetAccuracyPercent() : accuracyPercent) < EXACT;
  }

  @Override
  public boolean isApproximate() {
    return isApproximate(index, accuracyPercent);
  }

  /** The conjuncts of the path that are thresholds of this rank. */
  List<RexNode> thresholds() {
    RexNode rank = path.onFields(call);
    return conjuncts().stream()
        .filter(conjunct ->
            Rank.ofThreshold(conjunct) instanceof Rank bounded
                && bounded.call().equals(rank)
                && follows(bounded, index, accuracyPercent))
        .toList();
  }

  /** The thresholds over another expression for the rank. */
  List<RexNode> thresholdsOf(RexNode value) {
    RexNode rank = path.onFields(call);
    return Rewrites.calls(each -> each.equals(rank) ? value : null).apply(thresholds());
  }

  @Override
  public AccessPath unbounded() {
    RexBuilder builder = cluster.getRexBuilder();
    return path.withFilter(RexUtil.composeConjunction(builder, conjuncts()))
        .without(thresholds(), builder);
  }

  @Override
  public AccessPath allPages() {
    AccessPath rows = unbounded();
    return rows.without(
        rows.conjuncts().stream().filter(this::readsRank).toList(), cluster.getRexBuilder());
  }

  /** A parameter may have the same vector as the query, under another number. */
  private boolean readsRank(RexNode node) {
    return node instanceof RexCall part
        && (part.equals(path.onFields(call))
            || (part.getOperator().equals(call.getOperator())
                && part.getOperands().stream().anyMatch(RankedVectors::isParameter))
            || part.getOperands().stream().anyMatch(this::readsRank));
  }

  private static boolean isParameter(RexNode node) {
    return node instanceof RexDynamicParam
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(RankedVectors::isParameter));
  }

  private List<RexNode> conjuncts() {
    return Threshold.conjuncts(path.filter(), cluster.getRexBuilder());
  }

  @Override
  public RelNode first(List<Integer> places, RexNode limit, NullOrder nulls) {
    boolean fromIndex = distance == index.distance() && DistanceExpression.of(call) != null;
    List<Integer> read = new ArrayList<>(places);
    if (!fromIndex) {
      read.addAll(RelOptUtil.InputFinder.bits(call).asList());
    }
    String remark =
        "index %s orders %s by %s"
            .formatted(
                index.name().name(), path.table().columns().get(index.column()).title(), distance);
    RelNode search =
        new VectorSearchRel(
            cluster,
            OneRow.create(cluster),
            unbounded().withColumns(read),
            new VectorSearchRel.Search(
                index,
                index.column(),
                distance,
                query,
                limit,
                null,
                null,
                false,
                false,
                null,
                remark),
            thresholds().isEmpty() ? nulls : NullOrder.LAST);
    List<RexNode> columns = Plans.columns(search);
    RexNode rank = fromIndex ? columns.getLast() : call.accept(Rewrites.moved(read::indexOf));
    List<RexNode> values = new ArrayList<>(columns.subList(0, places.size()));
    values.add(rank);
    return Plans.project(Plans.filter(search, thresholdsOf(rank)), values, null);
  }

  @Override
  public double rankCost() {
    return COMPONENT_COST * path.table().columns().get(index.column()).type().precision();
  }

  @Override
  public double searchCost() {
    return SEARCH_COST;
  }
}
