package io.phenixdb.planner.lowering.distribute;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Turns a part of a plan into a fragment below a gather. It moves what only the coordinator can
 * evaluate into the gather's values, and makes the shards' row ids global. Used once.
 */
final class FragmentBuilder {
  private final PlanningContext context;
  private final Map<Long, ShardGather.Source> sources = new LinkedHashMap<>();
  private final Set<Integer> parameters = new TreeSet<>();
  private final List<Expression> values = new ArrayList<>();
  private final List<Expression> tenants = new ArrayList<>();
  private double rowsRead;
  private boolean readsRowIds;

  private FragmentBuilder(PlanningContext context) {
    this.context = context;
  }

  /** The gather of a plan that runs on each shard which some routes select. */
  static ShardGather gather(
      PhysicalPlan plan, List<ShardGather.Route> routes, PlanningContext context) {
    FragmentBuilder builder = new FragmentBuilder(context);
    if (plan instanceof ModifyPlan.OfTable change) {
      long tableId = change.table().id();
      Distribution distribution = requireNonNull(context.catalog().sharding().of(tableId));
      builder.sources.put(tableId, new ShardGather.Source(change.table(), distribution));
    }
    PhysicalPlan fragment = builder.fragment(plan);
    List<ShardGather.Route> bound = routes.stream().map(builder::route).toList();
    return new ShardGather(
        fragment,
        List.copyOf(builder.sources.values()),
        List.copyOf(builder.parameters),
        List.copyOf(builder.values),
        bound,
        List.copyOf(builder.tenants),
        builder.rowsRead,
        builder.readsRowIds,
        estimateOf(plan));
  }

  /** The notes of a new operator that returns the rows of another one. */
  static PlanNotes estimateOf(PhysicalPlan plan) {
    return new PlanNotes(plan.notes().estimatedRows(), plan.notes().cost(), List.of());
  }

  private PhysicalPlan fragment(PhysicalPlan plan) {
    PhysicalPlan copy =
        OperatorCopy.withInputs(
            OperatorCopy.withExpressions(plan, this::expression),
            plan.inputs().stream().map(this::fragment).toList());
    if (copy instanceof PhysicalPlan.TextSearch search) {
      tenants.addAll(search.query().tenants());
      copy = SearchFragment.withoutTenants(search);
    }
    TableAccess access = TableAccess.of(plan);
    if (access == null) {
      return copy;
    }
    TableDefinition table = access.table();
    rowsRead +=
        plan instanceof PhysicalPlan.SegmentScan
            ? context.statistics().rows(table.id())
            : plan.notes().estimatedRows();
    Distribution distribution = requireNonNull(access.distribution(context.catalog()));
    if (distribution.isPartitioned()) {
      sources.putIfAbsent(table.id(), new ShardGather.Source(table, distribution));
    }
    return access.columns().contains(ScanRequest.ROW_ID) ? withGlobalRowIds(copy, access) : copy;
  }

  private PhysicalPlan withGlobalRowIds(PhysicalPlan reader, TableAccess access) {
    readsRowIds = true;
    int first = reader.inputs().isEmpty() ? 0 : reader.inputs().getFirst().columns().size();
    Function<Expression.Column, Expression> global =
        column ->
            column.index() >= first
                    && column.index() < first + access.columns().size()
                    && access.columns().get(column.index() - first) == ScanRequest.ROW_ID
                ? new Expression.Call(ShardFunction.GLOBAL_ROW_ID, List.of(column), column.type())
                : column;
    List<Expression> output = new ArrayList<>();
    for (PlanColumn column : reader.columns()) {
      output.add(global.apply(new Expression.Column(output.size(), column.type())));
    }
    // The filter of a search has columns of its own.
    return new PhysicalPlan.Project(
        reader instanceof PhysicalPlan.FilteredSearch
            ? reader
            : OperatorCopy.withExpressions(reader, each -> ColumnPositions.replaced(each, global)),
        output,
        reader.columns(),
        estimateOf(reader));
  }

  private ShardGather.Route route(ShardGather.Route route) {
    return switch (route) {
      case ShardGather.ByNumber byNumber ->
          new ShardGather.ByNumber(expression(byNumber.condition()));
      case ShardGather.ByKey byKey ->
          new ShardGather.ByKey(
              byKey.table(),
              byKey.ordinals(),
              byKey.keys().stream()
                  .map(key -> key.stream().map(this::expression).toList())
                  .toList());
    };
  }

  private Expression expression(Expression expression) {
    if (ShardSafety.needsCoordinator(expression)) {
      Expression position = new Expression.Constant(position(expression) + 1L, DataType.INTEGER);
      return new Expression.Call(ShardFunction.GATHER_VALUE, List.of(position), expression.type());
    } else if (expression instanceof Expression.Parameter parameter) {
      parameters.add(parameter.index());
    }
    return Operands.replaced(expression, this::expression);
  }

  /** Equal subqueries share a value only if they are one object, since they may be volatile. */
  @SuppressWarnings("ReferenceEquality")
  private int position(Expression value) {
    boolean byIdentity = Operands.hasSubquery(value);
    for (int i = 0; i < values.size(); i++) {
      if (byIdentity ? values.get(i) == value : values.get(i).equals(value)) {
        return i;
      }
    }
    values.add(value);
    return values.size() - 1;
  }
}
