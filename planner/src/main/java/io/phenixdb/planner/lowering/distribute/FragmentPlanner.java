package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.lowering.distribute.Placement.Site;
import io.phenixdb.planner.lowering.distribute.Placement.Work;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Places the operators of a plan from the leaves up. An operator joins the fragment of its inputs
 * if it gives the right rows there. The first one that does not stays at the coordinator, above a
 * gather. Aggregations and limits are split between the two. Confined to one statement.
 */
public final class FragmentPlanner {
  private final PlanningContext context;
  private final BroadcastInputs broadcasts = new BroadcastInputs();

  /** A subquery that stands in several places has to remain one object. */
  private final Map<PhysicalPlan, Expression> subqueries = new IdentityHashMap<>();

  private FragmentPlanner(PlanningContext context) {
    this.context = context;
  }

  /** The statement with its fragments; the same object in a database without distributed tables. */
  public static PlannedStatement plan(PlannedStatement statement, PlanningContext context) {
    if (context.catalog().sharding().distributions().isEmpty()) {
      return statement;
    }
    FragmentPlanner planner = new FragmentPlanner(context);
    return switch (statement) {
      case PlannedStatement.Query query -> planner.cut(query);
      case PlannedStatement.Modification change ->
          new PlannedStatement.Modification(
              (ModifyPlan) planner.cut(change.plan()),
              change.columns(),
              change.parameters(),
              planner.inShard(change.plan()));
      case Command.CopyTo copy ->
          new Command.CopyTo(planner.cut(copy.query()), copy.file(), copy.format(), copy.options());
      default -> statement;
    };
  }

  private PlannedStatement.Query cut(PlannedStatement.Query query) {
    return query.with(this::cut, query.columns());
  }

  private PhysicalPlan cut(PhysicalPlan plan) {
    return gathered(place(plan));
  }

  private @Nullable ShardGather inShard(ModifyPlan plan) {
    if (!(plan instanceof ModifyPlan.OfTable change
        && ModificationFragment.isConfinedToShard(change, context.catalog()))) {
      return null;
    }
    Placement input = place(change.input());
    return BroadcastInputs.namesIn(input.plan()).findAny().isEmpty()
        ? ModificationFragment.of(change, input, context)
        : null;
  }

  /** A plan that gives all rows of a placement at the coordinator. */
  private PhysicalPlan gathered(Placement placement) {
    return placement.isDivided() && placement.work() == Work.COMPUTES
        ? gather(placement.plan(), placement)
        : placement.plan();
  }

  private PhysicalPlan gather(PhysicalPlan fragment, Placement source) {
    return gather(fragment, source.routes());
  }

  private PhysicalPlan gather(PhysicalPlan fragment, List<ShardGather.Route> routes) {
    Rule.SHARD_FRAGMENT.count();
    return broadcasts.before(FragmentBuilder.gather(fragment, routes, context));
  }

  private Expression withSubqueriesCut(Expression expression) {
    return switch (expression) {
      case Expression.ScalarSubquery(PhysicalPlan plan, DataType type) ->
          subquery(plan, cut -> new Expression.ScalarSubquery(cut, type));
      case Expression.ExistsSubquery(PhysicalPlan plan) ->
          subquery(plan, Expression.ExistsSubquery::new);
      default -> Operands.replaced(expression, this::withSubqueriesCut);
    };
  }

  private Expression subquery(PhysicalPlan plan, Function<PhysicalPlan, Expression> over) {
    Expression known = subqueries.get(plan);
    if (known == null) {
      known = over.apply(cut(plan));
      subqueries.put(plan, known);
    }
    return known;
  }

  private Placement place(PhysicalPlan original) {
    if (original instanceof ModifyPlan.Lock) {
      return Placement.atCoordinator(original); // It locks rows as it reads them.
    }
    PhysicalPlan plan =
        OperatorCopy.withExpressions(
            OperatorCopy.withFallbacks(original, this::cut), this::withSubqueriesCut);
    if (plan instanceof PhysicalPlan.FilteredSearch search
        && SearchFragment.of(search, context.catalog(), this::gather)
            instanceof PhysicalPlan merged) {
      return Placement.atCoordinator(merged);
    }
    List<Placement> inputs = new ArrayList<>();
    for (PhysicalPlan input : plan.inputs()) {
      inputs.add(place(input));
    }
    Placement placed = null;
    if (inputs.stream().noneMatch(input -> input.site() == Site.COORDINATOR)) {
      PhysicalPlan joined =
          OperatorCopy.withInputs(plan, inputs.stream().map(Placement::plan).toList());
      placed = ShardSafety.allows(joined) ? inShards(joined, inputs) : withPartOfFilter(joined);
    }
    if (placed == null
        && (plan instanceof PhysicalPlan.HashJoin || plan instanceof PhysicalPlan.NestedLoopJoin)) {
      placed = withBroadcast(plan, inputs.getFirst(), inputs.getLast());
    }
    return placed != null
        ? placed
        : Placement.atCoordinator(
            OperatorCopy.withInputs(plan, inputs.stream().map(this::gathered).toList()));
  }

  /** A join in the shards of its left input, which get all rows of the right one; or null. */
  private @Nullable Placement withBroadcast(PhysicalPlan join, Placement left, Placement right) {
    if (!BroadcastInputs.pays(left, right, context.catalog().sharding().groups().owners().length)
        || !ShardSafety.allows(join)) {
      return null;
    }
    Placement copy = broadcasts.add(gathered(right));
    return inShards(
        OperatorCopy.withInputs(join, List.of(left.plan(), copy.plan())), List.of(left, copy));
  }

  /** The placement of an operator whose inputs can run in the shards; null to gather them. */
  private @Nullable Placement inShards(PhysicalPlan plan, List<Placement> inputs) {
    if (inputs.isEmpty()) {
      TableAccess access = TableAccess.of(plan);
      return access == null ? Placement.onAnyShard(plan) : access.place(plan, context.catalog());
    }
    Placement input = inputs.getFirst();
    return switch (plan) {
      case PhysicalPlan.Filter _ -> input.below(plan, input.partitioning(), true);
      case PhysicalPlan.Project project -> project(project, input);
      case PhysicalPlan.HashJoin join -> JoinPlacement.of(join, input, inputs.getLast());
      case PhysicalPlan.NestedLoopJoin join -> JoinPlacement.of(join, input, inputs.getLast());
      case PhysicalPlan.KeyLookupJoin join -> JoinPlacement.of(join, input, context.catalog());
      case PhysicalPlan.UnionAll _ -> union(plan, inputs);
      case PhysicalPlan _ when input.work() == Work.ONE_ROW -> null;
      case PhysicalPlan.Aggregate aggregate -> aggregate(aggregate, input);
      case PhysicalPlan.Window window
          when input.isDivided() && input.partitioning().isDeterminedBy(window.partitionBy()) ->
          input.below(window, input.partitioning(), true);
      case PhysicalPlan.Sort sort when input.isDivided() ->
          firstRows(sort, input, sort.keys(), sort.limit(), sort.offset());
      case PhysicalPlan.Limit limit when input.site() == Site.EACH_SHARD ->
          firstRows(limit, input, input.order(), limit.limit(), limit.offset());
      default -> null;
    };
  }

  /**
   * Leaves the leading conditions of a scan's filter in the shards, and those on SHARD_OF. No other
   * one may pass an earlier one, which can be a row policy.
   */
  private @Nullable Placement withPartOfFilter(PhysicalPlan plan) {
    if (!(plan instanceof PhysicalPlan.SegmentScan scan)) {
      return null;
    }
    TableAccess access = requireNonNull(TableAccess.of(scan));
    List<Expression> pushed = new ArrayList<>();
    List<Expression> kept = new ArrayList<>();
    for (Expression condition : Operands.terms(LogicOperator.AND, scan.filter())) {
      boolean mayPass = kept.isEmpty() || access.overShardNumber(condition) != null;
      (mayPass && ShardSafety.allows(condition) ? pushed : kept).add(condition);
    }
    if (pushed.isEmpty() || kept.isEmpty()) {
      return null;
    }
    PhysicalPlan part =
        new PhysicalPlan.SegmentScan(
            scan.table(),
            scan.tableColumns(),
            scan.ranges(),
            scan.tiers(),
            Operands.and(pushed),
            scan.columns(),
            new PlanNotes(
                scan.notes().estimatedRows(), scan.notes().cost(), scan.notes().remarks()));
    Placement rows = ShardSafety.allows(part) ? inShards(part, List.of()) : null;
    return rows == null || !rows.isDivided()
        ? null
        : Placement.atCoordinator(
            new PhysicalPlan.Filter(
                gathered(rows),
                Operands.and(kept),
                scan.columns(),
                FragmentBuilder.estimateOf(scan)));
  }

  private static Placement project(PhysicalPlan.Project project, Placement input) {
    List<Expression> expressions = project.expressions();
    boolean computes = !expressions.stream().allMatch(Expression.Column.class::isInstance);
    Placement placed = input.below(project, input.partitioning().projected(expressions), computes);
    return input.order() == null
        ? placed
        : placed.with(projected(input.order(), expressions), placed.work());
  }

  /** Sort keys over the output of a projection; none if it drops one. */
  private static List<SortKey> projected(List<SortKey> keys, List<Expression> expressions) {
    List<Integer> columns =
        expressions.stream()
            .map(each -> each instanceof Expression.Column column ? column.index() : -1)
            .toList();
    List<SortKey> moved =
        keys.stream()
            .map(key ->
                new SortKey(columns.indexOf(key.column()), key.descending(), key.nullsFirst()))
            .toList();
    return moved.stream().allMatch(key -> key.column() >= 0) ? moved : List.of();
  }

  /** Inputs with routes get gathers of their own, so that each reads only its shards. */
  private static @Nullable Placement union(PhysicalPlan union, List<Placement> inputs) {
    if (!inputs.stream().allMatch(input -> input.isDivided() && input.routes().isEmpty())) {
      return null;
    }
    Work work =
        inputs.stream().anyMatch(input -> input.work() == Work.COMPUTES)
            ? Work.COMPUTES
            : Work.READS;
    return new Placement(union, Site.EACH_SHARD, Partitioning.UNKNOWN, List.of(), null, work);
  }

  private @Nullable Placement aggregate(PhysicalPlan.Aggregate aggregate, Placement input) {
    PartialAggregation partial = new PartialAggregation(aggregate, input.partitioning());
    if (input.site() == Site.ANY_SHARD) {
      return partial.isIndependentOfOrder() ? Placement.onAnyShard(aggregate) : null;
    } else if (!input.isDivided()) {
      return null;
    } else if (partial.isUnnecessary()) {
      List<Integer> inAllSets = new ArrayList<>(aggregate.groupBy());
      for (int i = 0; i < inAllSets.size(); i++) {
        int position = i;
        if (!aggregate.groupingSets().stream().allMatch(set -> set.contains(position))) {
          inAllSets.set(i, -1);
        }
      }
      return input.below(aggregate, input.partitioning().picked(inAllSets), true);
    }
    int shards = context.catalog().sharding().groups().count();
    PhysicalPlan merged = partial.split(shards, fragment -> gather(fragment, input));
    return merged == null ? null : Placement.atCoordinator(merged);
  }

  /**
   * Each shard returns its first {@code limit + offset} rows, and the coordinator chooses among
   * them.
   *
   * @param first a sort, or a limit
   * @param keys the order of the rows; null for any, and empty if it cannot be restored
   */
  private @Nullable Placement firstRows(
      PhysicalPlan first,
      Placement input,
      @Nullable List<SortKey> keys,
      @Nullable Expression limit,
      @Nullable Expression offset) {
    if (limit == null
        || (keys != null && keys.isEmpty())
        || OperatorCopy.expressions(first).stream().anyMatch(Operands::hasSubquery)) {
      return null;
    }
    Expression wanted = offset == null ? limit : sum(limit, offset);
    List<PlanColumn> columns = first.columns();
    double rows =
        Math.min(
            input.plan().notes().estimatedRows(),
            first.notes().estimatedRows() * context.catalog().sharding().groups().count());
    PlanNotes notes = new PlanNotes(rows, rows, List.of());
    PhysicalPlan all =
        gather(
            first instanceof PhysicalPlan.Sort sort
                ? new PhysicalPlan.Sort(input.plan(), sort.keys(), wanted, null, columns, notes)
                : new PhysicalPlan.Limit(input.plan(), wanted, null, columns, notes),
            input);
    return Placement.atCoordinator(
        keys == null
            ? new PhysicalPlan.Limit(all, limit, offset, columns, first.notes())
            : new PhysicalPlan.Sort(all, keys, limit, offset, columns, first.notes()));
  }

  /** NULL, which is no limit, if the sum overflows. The coordinator refuses negative numbers. */
  static Expression sum(Expression limit, Expression offset) {
    if (limit instanceof Expression.Constant(Long rows, DataType _)
        && offset instanceof Expression.Constant(Long skipped, DataType _)) {
      return bigint(rows + skipped < 0 ? null : rows + skipped);
    }
    Expression skipped = call(LogicOperator.COALESCE, offset, bigint(0L));
    Expression room = call(ArithmeticOperator.SUBTRACT, bigint(Long.MAX_VALUE), skipped);
    return new Expression.Case(
        List.of(
            new Expression.Call(
                LogicOperator.LESS_OR_EQUAL, List.of(limit, room), DataType.BOOLEAN)),
        List.of(call(ArithmeticOperator.ADD, limit, skipped)),
        bigint(null),
        DataType.BIGINT);
  }

  private static Expression bigint(@Nullable Long value) {
    return new Expression.Constant(value, DataType.BIGINT);
  }

  private static Expression call(ScalarFunction function, Expression left, Expression right) {
    return new Expression.Call(function, List.of(left, right), DataType.BIGINT);
  }
}
