package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.lowering.distribute.Placement.Site;
import io.phenixdb.planner.lowering.distribute.Placement.Work;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a join can run in the shards. It can if its sides are co-located. It also can if
 * every shard has all of one side, unless the join returns rows of that side without their partner:
 * every shard would return them. Stateless.
 */
final class JoinPlacement {
  private static final Set<JoinKind> DRIVEN_BY_LEFT =
      EnumSet.of(JoinKind.INNER, JoinKind.LEFT, JoinKind.SEMI, JoinKind.ANTI);
  private static final Set<JoinKind> DRIVEN_BY_RIGHT =
      EnumSet.of(JoinKind.INNER, JoinKind.RIGHT, JoinKind.RIGHT_SEMI, JoinKind.RIGHT_ANTI);

  private JoinPlacement() {}

  /** The placement of a hash join, or null for the coordinator. */
  static @Nullable Placement of(PhysicalPlan.HashJoin join, Placement left, Placement right) {
    boolean colocated =
        left.partitioning().isColocated(join.leftKeys(), right.partitioning(), join.rightKeys());
    return left.order() == null ? of(join, join.kind(), left, right, colocated) : null;
  }

  /** The same for a nested loop join. Only constants can show that its sides are co-located. */
  static @Nullable Placement of(PhysicalPlan.NestedLoopJoin join, Placement left, Placement right) {
    boolean colocated = left.partitioning().isColocated(List.of(), right.partitioning(), List.of());
    return left.order() == null ? of(join, join.kind(), left, right, colocated) : null;
  }

  /** The same for a join by lookups, which keeps the order of its input. */
  static @Nullable Placement of(PhysicalPlan.KeyLookupJoin join, Placement input, Catalog catalog) {
    TableAccess access = requireNonNull(TableAccess.of(join));
    Distribution distribution = access.distribution(catalog);
    if (distribution == null) {
      return null;
    } else if (!distribution.isPartitioned()) {
      return of(join, join.kind(), input, Placement.onAnyShard(join), false);
    }
    List<Integer> ordinals = access.keyOrdinals(distribution);
    List<Expression> key =
        ordinals.stream().map(access::keyValue).filter(Objects::nonNull).toList();
    boolean routed = !key.isEmpty() && key.size() == ordinals.size();
    if (routed && input.site() == Site.ANY_SHARD) {
      return null; // The coordinator looks each key up once, the shards would each do it.
    }
    Partitioning table = access.partitioning(distribution, _ -> List.of());
    List<Partitioning.Part> parts = input.partitioning().key();
    boolean colocated =
        routed
            && parts.size() == key.size()
            && IntStream.range(0, key.size())
                .allMatch(i ->
                    parts.get(i).isValueOf(withoutSafeCast(key.get(i)))
                        && Partitioning.hashAlike(parts.get(i).type(), table.key().get(i).type()));
    Placement rows = new Placement(join, Site.EACH_SHARD, table, List.of(), null, Work.READS);
    return of(join, join.kind(), input, rows, colocated);
  }

  /** A key that does not fit the column becomes NULL, and finds nothing on any shard. */
  private static Expression withoutSafeCast(Expression key) {
    return key instanceof Expression.Cast cast && cast.safe()
        ? new Expression.Cast(cast.operand(), cast.type(), false)
        : key;
  }

  private static @Nullable Placement of(
      PhysicalPlan join, JoinKind kind, Placement left, Placement right, boolean colocated) {
    if (left.site() == Site.COORDINATOR
        || right.site() == Site.COORDINATOR
        || right.order() != null) {
      return null;
    } else if (left.site() == Site.ANY_SHARD && right.site() == Site.ANY_SHARD) {
      return Placement.onAnyShard(join);
    }
    boolean possible =
        left.site() == Site.ANY_SHARD
            ? DRIVEN_BY_RIGHT.contains(kind)
            : right.site() == Site.ANY_SHARD ? DRIVEN_BY_LEFT.contains(kind) : colocated;
    return possible
        ? new Placement(
            join,
            Site.EACH_SHARD,
            partitioning(kind, left, right),
            routes(kind, left, right),
            left.order(),
            Work.COMPUTES)
        : null;
  }

  /** The columns of a side that is padded with NULLs say nothing about a row's shard. */
  private static Partitioning partitioning(JoinKind kind, Placement left, Placement right) {
    Partitioning behindLeft = right.partitioning().shifted(left.plan().columns().size());
    return switch (kind) {
      case INNER ->
          left.site() == Site.ANY_SHARD
              ? behindLeft
              : right.site() == Site.ANY_SHARD
                  ? left.partitioning()
                  : left.partitioning().and(behindLeft);
      case LEFT, SEMI, ANTI -> left.partitioning();
      case RIGHT -> behindLeft;
      case RIGHT_SEMI, RIGHT_ANTI -> right.partitioning();
      case FULL -> Partitioning.UNKNOWN;
    };
  }

  /** The routes of the sides without whose rows the join returns nothing. */
  private static List<ShardGather.Route> routes(JoinKind kind, Placement left, Placement right) {
    return switch (kind) {
      case INNER, SEMI, RIGHT_SEMI ->
          Stream.concat(left.routes().stream(), right.routes().stream()).toList();
      case LEFT, ANTI -> left.routes();
      case RIGHT, RIGHT_ANTI -> right.routes();
      case FULL -> List.of();
    };
  }
}
