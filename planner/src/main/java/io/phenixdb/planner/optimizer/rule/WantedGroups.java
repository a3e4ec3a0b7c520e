package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.FilterPushdown;
import io.phenixdb.planner.optimizer.joinorder.JoinReordering;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates of which a join wants few groups, computed for these alone:
 *
 * <pre>
 * Join(g = k)                    Join(g = k)
 *   Aggregate(group by g)   =&gt;      Aggregate(group by g)
 *     x                               Join SEMI(g = k)
 *   s                                   x
 *                                       what s has k from
 *                                   s
 * </pre>
 *
 * <p>Such aggregates come from correlated subqueries: without this, all groups would be computed
 * for a few outer rows. The partitions of a window are treated like groups, because a correlated
 * LIMIT becomes a window.
 */
final class WantedGroups extends RelHomogeneousShuttle {
  /** How many times more groups there must be than rows that want them. */
  private static final double FEWER = 10;

  /** Rows that are aggregated as fast as others are looked for. */
  private static final double WORTH_ROWS = 10_000;

  /** An equality of a join, by fields of its sides. */
  private record Equality(RexCall call, int wanted, int wanting) {}

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    if (!(rel instanceof Join join)) {
      return rel;
    }
    JoinRelType type = join.getJoinType();
    RelNode left = join.getLeft();
    RelNode right = join.getRight();
    if (type == JoinRelType.INNER || type == JoinRelType.RIGHT) {
      left = reduced(left, right, equalities(join, true));
    }
    if (type == JoinRelType.INNER || type == JoinRelType.LEFT) {
      right = reduced(right, join.getLeft(), equalities(join, false));
    }
    return left.equals(join.getLeft()) && right.equals(join.getRight())
        ? rel
        : join.copy(join.getTraitSet(), List.of(left, right));
  }

  private static List<Equality> equalities(Join join, boolean leftWanted) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    List<Equality> equalities = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(join.getCondition())) {
      if ((condition.isA(SqlKind.EQUALS) || condition.isA(SqlKind.IS_NOT_DISTINCT_FROM))
          && ((RexCall) condition).getOperands().getFirst() instanceof RexInputRef a
          && ((RexCall) condition).getOperands().getLast() instanceof RexInputRef b
          && a.getIndex() < leftWidth != b.getIndex() < leftWidth) {
        int left = Math.min(a.getIndex(), b.getIndex());
        int right = Math.max(a.getIndex(), b.getIndex()) - leftWidth;
        equalities.add(
            new Equality(
                (RexCall) condition, leftWanted ? left : right, leftWanted ? right : left));
      }
    }
    return equalities;
  }

  /** The side that is wanted, with fewer rows below its aggregate if that pays. */
  private static RelNode reduced(RelNode wanted, RelNode wanting, List<Equality> equalities) {
    if (equalities.isEmpty()) {
      return wanted;
    }
    return switch (wanted) {
      case Project project when !project.containsOver() ->
          withInput(wanted, wanting, below(wanted, equalities));
      case Filter _ -> withInput(wanted, wanting, equalities);
      case Project _, Aggregate _ -> withSemiJoin(wanted, wanting, below(wanted, equalities));
      default -> wanted;
    };
  }

  private static RelNode withInput(RelNode rel, RelNode wanting, List<Equality> equalities) {
    RelNode input = reduced(rel.getInput(0), wanting, equalities);
    return input.equals(rel.getInput(0)) ? rel : rel.copy(rel.getTraitSet(), List.of(input));
  }

  /** The equalities that may be applied to a column of an operator's input instead. */
  private static List<Equality> below(RelNode rel, List<Equality> equalities) {
    List<Equality> below = new ArrayList<>();
    for (Equality equality : equalities) {
      if (FilterPushdown.comparedBelow(equality.wanted(), rel) instanceof RexInputRef column) {
        below.add(new Equality(equality.call(), column.getIndex(), equality.wanting()));
      }
    }
    return below;
  }

  /**
   * An operator that reads only the rows with wanted keys, if that pays.
   *
   * @param keys name fields of the operator's input
   */
  private static RelNode withSemiJoin(RelNode rel, RelNode wanting, List<Equality> keys) {
    RelNode input = rel.getInput(0);
    RelMetadataQuery estimates = rel.getCluster().getMetadataQuery();
    boolean forced = Rule.WANTED_GROUPS.isForced();
    if (keys.isEmpty() || (!forced && estimates.getRowCount(input) < WORTH_ROWS)) {
      return rel;
    }
    List<Integer> fields = keys.stream().map(Equality::wanted).toList();
    RelNode keyValues =
        LogicalAggregate.create(input, List.of(), ImmutableBitSet.of(fields), null, List.of());
    // The groups may be many because of other columns, while every value of the keys is wanted.
    double most =
        forced
            ? Double.MAX_VALUE
            : Math.min(estimates.getRowCount(rel) / FEWER, estimates.getRowCount(keyValues) / 2);
    Source source = Source.of(wanting, keys.stream().map(Equality::wanting).toList(), most);
    if (source == null) {
      return rel;
    }
    RelNode restricted = new JoinReordering().reorder(restricted(input, fields, keys, source));
    return rel.copy(rel.getTraitSet(), List.of(restricted));
  }

  /** The rows whose fields the source has; the semi-join goes below projections and inner joins. */
  private static RelNode restricted(
      RelNode rel, List<Integer> fields, List<Equality> keys, Source source) {
    if (rel instanceof Project project
        && AccessPath.of(rel) == null
        && Dependence.readsOnlyItsRow(project)
        && fields.stream()
            .allMatch(field -> project.getProjects().get(field) instanceof RexInputRef)) {
      List<Integer> below =
          fields.stream()
              .map(field -> ((RexInputRef) project.getProjects().get(field)).getIndex())
              .toList();
      return rel.copy(
          rel.getTraitSet(), List.of(restricted(project.getInput(), below, keys, source)));
    }
    if (rel instanceof Join join && join.getJoinType() == JoinRelType.INNER) {
      int width = join.getLeft().getRowType().getFieldCount();
      if (fields.stream().allMatch(field -> field < width)) {
        return rel.copy(
            rel.getTraitSet(),
            List.of(restricted(join.getLeft(), fields, keys, source), join.getRight()));
      }
      if (fields.stream().allMatch(field -> field >= width)) {
        List<Integer> below = fields.stream().map(field -> field - width).toList();
        return rel.copy(
            rel.getTraitSet(),
            List.of(join.getLeft(), restricted(join.getRight(), below, keys, source)));
      }
    }
    return semiJoin(rel, fields, keys, source);
  }

  private static RelNode semiJoin(
      RelNode input, List<Integer> fields, List<Equality> keys, Source source) {
    RexBuilder builder = input.getCluster().getRexBuilder();
    int width = input.getRowType().getFieldCount();
    List<RexNode> conditions = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      conditions.add(
          builder.makeCall(
              keys.get(i).call().getOperator(),
              builder.makeInputRef(input, fields.get(i)),
              RexUtil.shift(builder.makeInputRef(source.rel(), source.fields().get(i)), width)));
    }
    return Plans.join(
        input, JoinRelType.SEMI, source.rel(), RexUtil.composeConjunction(builder, conditions));
  }

  /** Rows that have all wanted keys in some fields, perhaps others too. */
  private record Source(RelNode rel, List<Integer> fields) {

    /** The least part of a plan with all keys and few rows, or null. */
    static @Nullable Source of(RelNode rel, List<Integer> fields, double mostRows) {
      Source inner = inner(rel, fields, mostRows);
      if (inner != null) {
        return inner;
      }
      boolean few = rel.getCluster().getMetadataQuery().getRowCount(rel) <= mostRows;
      return few && isRelational(rel) && Dependence.isRepeatable(rel) && aggregates(rel) <= 1
          ? new Source(rel, fields)
          : null;
    }

    private static @Nullable Source inner(RelNode rel, List<Integer> fields, double mostRows) {
      return switch (rel) {
        case Project project -> {
          List<Integer> below = new ArrayList<>();
          for (int field : fields) {
            if (project.getProjects().get(field) instanceof RexInputRef reference) {
              below.add(reference.getIndex());
            }
          }
          yield below.size() == fields.size() ? of(project.getInput(), below, mostRows) : null;
        }
        case Join join when join.getJoinType() == JoinRelType.INNER -> {
          int width = join.getLeft().getRowType().getFieldCount();
          if (fields.stream().allMatch(field -> field < width)) {
            yield of(join.getLeft(), fields, mostRows);
          }
          boolean right = fields.stream().allMatch(field -> field >= width);
          yield right
              ? of(join.getRight(), fields.stream().map(field -> field - width).toList(), mostRows)
              : null;
        }
        default -> null;
      };
    }

    /** A source is planned twice, so one with several aggregates would make plans grow quickly. */
    private static int aggregates(RelNode rel) {
      return (rel instanceof Aggregate ? 1 : 0)
          + rel.getInputs().stream().mapToInt(Source::aggregates).sum();
    }

    /** Whether a plan has only operators whose cost the estimates cover. */
    private static boolean isRelational(RelNode rel) {
      boolean known =
          switch (rel) {
            case TableScan _, Filter _, Join _, Aggregate _ -> true;
            case Project project -> !project.containsOver();
            default -> false;
          };
      return known && rel.getInputs().stream().allMatch(Source::isRelational);
    }
  }
}
