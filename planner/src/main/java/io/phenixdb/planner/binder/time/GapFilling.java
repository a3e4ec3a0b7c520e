package io.phenixdb.planner.binder.time;

import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.AggregateUse;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Gaps;
import io.phenixdb.planner.binder.scope.QueryLevel;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * GROUP BY TIME_BUCKET_GAPFILL: a row for each bucket and each combination of the other keys, also
 * where there is nothing to group. It stands between the aggregation and HAVING:
 *
 * <pre>
 *   (all buckets) CROSS JOIN (the distinct keys) LEFT JOIN (the groups) ON the same bucket and keys
 * </pre>
 *
 * <p>The buckets and keys of these rows take over the column ids of the groups, so the other
 * clauses are bound as in any grouped query. Confined to one query.
 */
public final class GapFilling implements Gaps {
  static final String NAME = "TIME_BUCKET_GAPFILL";

  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Expressions make;
  private final QueryLevel level;
  private final FilledValues values;
  private @Nullable BucketSeries series;

  private GapFilling(ExpressionBinder binder, QueryLevel level) {
    this.binder = binder;
    this.algebra = binder.algebra();
    this.make = binder.make();
    this.level = level;
    this.values = new FilledValues(binder);
  }

  /**
   * Begins the gap filling of a query; null if it has none. It changes the types of aggregates, so
   * it must be known before any expression is bound.
   */
  public static @Nullable GapFilling begin(
      SqlSelect select, boolean hasGroupingSets, ExpressionBinder binder, Scope scope) {
    if (select.getGroup() == null
        || Stream.concat(select.getGroup().stream(), select.getSelectList().stream())
            .noneMatch(item -> isCall(SqlUtil.stripAs(item), NAME))) {
      return null;
    }
    if (hasGroupingSets) {
      throw StatementErrors.unsupported(
          select, NAME + " is not supported with grouping sets", "fill the gaps in a subquery");
    }
    GapFilling gaps = new GapFilling(binder, scope.level());
    scope.level().setGaps(gaps);
    return gaps;
  }

  private static boolean isCall(SqlNode node, String name) {
    return node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase(name);
  }

  @Override
  public @Nullable RexNode call(SqlCall call, Scope scope) {
    if (isCall(call, "LOCF")) {
      return values.carried(call, scope);
    } else if (isCall(call, "INTERPOLATE")) {
      return values.interpolated(call, scope);
    } else if (!isCall(call, NAME)) {
      return null;
    }
    BucketSeries bound = new BucketSeries(binder, call, scope.in(Clause.GROUP_BY));
    if (series != null && !series.isSame(bound)) {
      throw StatementErrors.unsupported(
          call, "a query cannot fill the gaps of two different calls of " + NAME, null);
    }
    series = bound;
    return bound.bucket();
  }

  @Override
  public RexNode aggregate(RexNode result) {
    ImmutableBitSet own = algebra.columnsOf(List.copyOf(level.aggregates().values()));
    return algebra.columnsOf(List.of(result)).intersects(own) ? values.ofGroups(result) : result;
  }

  @Override
  public Collection<RexInputRef> columns() {
    return values.columns();
  }

  /**
   * The groups of some rows, and the empty buckets between them.
   *
   * @param where the condition that the rows have passed
   * @param ofGroups turns an expression over the rows into one over their groups
   * @param aggregation groups the rows
   */
  public Relation filled(
      Relation rows,
      RexNode where,
      UnaryOperator<RexNode> ofGroups,
      UnaryOperator<Relation> aggregation) {
    BucketSeries buckets = Objects.requireNonNull(series);
    if (!(ofGroups.apply(buckets.bucket()) instanceof RexInputRef bucket)) {
      throw buckets.unsupported("must be a key of GROUP BY");
    }
    RexInputRef earliest = ofEachGroup(AggregateFunction.MIN, buckets.time());
    RexInputRef latest = ofEachGroup(AggregateFunction.MAX, buckets.time());
    UnaryOperator<Relation> withValues = values.below(ofGroups);
    Relation aggregated = aggregation.apply(rows);
    List<RexNode> keys = new ArrayList<>(aggregated.columns());
    ImmutableBitSet others =
        algebra.columnsOf(List.copyOf(level.aggregates().values())).set(bucket.getIndex());
    keys.removeIf(column -> others.get(((RexInputRef) column).getIndex()));
    Relation groups = repeatable(withValues.apply(aggregated));

    RexNode starts =
        buckets.starts(
            ImmutableBitSet.of(rows.ids()),
            where,
            ofAllGroups(AggregateFunction.MIN, earliest, groups),
            ofAllGroups(AggregateFunction.MAX, latest, groups));
    Relation all = algebra.relation(algebra.unnest(List.of(starts), false));
    all =
        algebra.extend(
            all, Map.of(binder.coercion().convert(all.column(0), bucket.getType()), bucket));
    if (!keys.isEmpty()) {
      RelNode distinct = Algebra.distinct(algebra.project(groups, keys, null));
      List<Integer> ids = keys.stream().map(key -> ((RexInputRef) key).getIndex()).toList();
      all = algebra.join(all, new Relation(distinct, ids), JoinRelType.INNER, make.truth(true));
    }
    return values.above(withGroups(all, groups, bucket), keys, bucket);
  }

  /** Joins by the columns that both sides have, for which the groups get new ids. */
  private Relation withGroups(Relation all, Relation groups, RexInputRef bucket) {
    List<Integer> ids = new ArrayList<>(groups.ids());
    List<RexNode> conditions = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      RexInputRef shared = groups.column(i);
      if (all.ids().contains(shared.getIndex())) {
        RexInputRef own = algebra.newColumn(shared.getType());
        ids.set(i, own.getIndex());
        conditions.add(
            shared.getIndex() == bucket.getIndex()
                ? make.condition(SqlStdOperatorTable.EQUALS, shared, own)
                : make.test(SqlStdOperatorTable.IS_NOT_DISTINCT_FROM, shared, own));
      }
    }
    return algebra.join(
        all, new Relation(groups.rel(), ids), JoinRelType.LEFT, make.and(conditions));
  }

  /** The plan reads the groups several times, so volatile ones are computed before it. */
  private Relation repeatable(Relation groups) {
    boolean once =
        make.volatileCalls() > 0
            && !algebra.isCorrelated(groups.rel())
            && RelOptUtil.findAllTables(groups.rel()).stream()
                .allMatch(table -> table.unwrap(WorkingTable.class) == null);
    Supplier<RelNode> computed =
        once ? binder.relations().computeOnce("groups", groups.rel()) : null;
    return computed == null ? groups : new Relation(computed.get(), groups.ids());
  }

  private RexInputRef ofEachGroup(AggregateFunction extreme, RexNode time) {
    RelDataType type = make.type(time.getType(), true);
    return level
        .aggregates()
        .computeIfAbsent(
            new AggregateUse(extreme, List.of(time), false, null, List.of(), type),
            _ -> algebra.newColumn(type));
  }

  private RexNode ofAllGroups(AggregateFunction extreme, RexInputRef column, Relation groups) {
    RelDataType type = column.getType();
    return RexSubQuery.scalar(
        LogicalAggregate.create(
            algebra.project(groups, List.of(column), null),
            List.of(),
            ImmutableBitSet.of(),
            null,
            List.of(
                AggregateOperator.call(AggregateOperator.of(extreme, type), type, List.of(0)))));
  }
}
