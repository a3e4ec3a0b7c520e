package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.plan.physical.SkipScan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a scan a {@link SkipScan} where the operator above it needs only the first rows of each
 * group. That operator stays, so the scan is free to return more.
 *
 * <pre>
 * Aggregate(device, LAST(v, at))        Aggregate(device, LAST(v, at))
 *   SegmentScan(t)                 =&gt;     IndexScan(t, largest at for each device)
 * </pre>
 */
public final class SkipScanLowering {
  /** A smaller table is read in about the time of a few seeks. */
  private static final double MIN_TABLE_ROWS = 1_000;

  private final PlanningContext context;

  /** A lowering for one query. */
  public SkipScanLowering(PlanningContext context) {
    this.context = context;
  }

  /** An input that may lack the rows which are not wanted, or else the input as it is. */
  public PhysicalPlan narrowed(PhysicalPlan input, @Nullable FirstRows wanted) {
    // The protocol between shards has no skip scans.
    return wanted == null || context.catalog().sharding().hasShards()
        ? input
        : Objects.requireNonNullElse(Rule.SKIP_SCAN.attempt(() -> below(input, wanted)), input);
  }

  private @Nullable PhysicalPlan below(PhysicalPlan plan, FirstRows wanted) {
    if (CallOrder.isIn(plan)
        || !SubqueryPlans.expressions(plan).allMatch(RepeatedParts::isRepeatable)) {
      return null;
    }
    return switch (plan) {
      case PhysicalPlan.Project project -> belowProject(project, wanted);
      case PhysicalPlan.SegmentScan scan -> skipping(scan, List.of(), wanted);
      case PhysicalPlan.IndexScan index when index.order() == null && index.skip() == null ->
          skipping(index.scan(), index.alternatives(), wanted);
      default -> null;
    };
  }

  private @Nullable PhysicalPlan belowProject(PhysicalPlan.Project project, FirstRows wanted) {
    FirstRows ofInput =
        wanted.moved(column ->
            project.expressions().get(column) instanceof Expression.Column read
                ? read.index()
                : -1);
    return ofInput != null && below(project.input(), ofInput) instanceof PhysicalPlan input
        ? new PhysicalPlan.Project(input, project.expressions(), project.columns(), project.notes())
        : null;
  }

  private @Nullable PhysicalPlan skipping(
      PhysicalPlan.SegmentScan scan, List<List<IndexAccess>> alternatives, FirstRows wanted) {
    TableDefinition table = scan.table();
    FirstRows ofTable = wanted.moved(scan.tableColumns()::get);
    if (ofTable == null
        || (context.statistics().rows(table.id()) < MIN_TABLE_ROWS && !Rule.SKIP_SCAN.isForced())) {
      return null;
    }
    Search search = new Search(table, filterOf(scan), ofTable);
    return TableIndexes.of(table, context.catalog()).stream()
        .flatMap(index -> Stream.ofNullable(search.by(index)))
        .min(
            Comparator.comparingInt(Search::varyingColumns).thenComparingInt(skip -> -skip.width()))
        .map(skip -> new PhysicalPlan.IndexScan(scan, alternatives, null, skip, scan.notes()))
        .orElse(null);
  }

  /** The filter over the ordinals of the table, with pseudo-columns behind them. */
  private static Expression filterOf(PhysicalPlan.SegmentScan scan) {
    int width = scan.table().columns().size();
    return ColumnPositions.moved(
        Operands.and(Operands.terms(LogicOperator.AND, scan.filter())),
        position ->
            scan.tableColumns().get(position) >= 0
                ? scan.tableColumns().get(position)
                : width + position);
  }

  /** The search for an index; {@code filter} and {@code wanted} are over the table's ordinals. */
  private record Search(TableDefinition table, Expression filter, FirstRows wanted) {
    static int varyingColumns(SkipScan skip) {
      return (int)
          IntStream.range(0, skip.width())
              .filter(position -> !KeyConditions.fixes(skip.access().condition(), position))
              .count();
    }

    @Nullable SkipScan by(IndexPrefix index) {
      List<Integer> columns = index.columns();
      List<Integer> groups = wanted.groups().stream().filter(each -> !isFixed(each)).toList();
      int width =
          wanted.order().isEmpty()
              ? 1 + groups.stream().mapToInt(columns::indexOf).max().orElse(-1)
              : columns.indexOf(wanted.order().getFirst().column());
      if (width < 0
          || wanted.order().stream().anyMatch(key -> isFixed(key.column()))
          || TableIndexes.isPartial(table, index)
          || IndexMethod.of(table, index) != IndexMethod.ORDERED
          || !columns.subList(0, width).containsAll(groups)
          || !canRead(columns, width)) {
        return null;
      }
      KeyCondition condition = new KeyConditions(table, columns).of(filter);
      // Another leading column divides the groups further, perhaps into single rows.
      boolean few =
          IntStream.range(0, width)
              .allMatch(at ->
                  groups.contains(columns.get(at)) || KeyConditions.enumerates(condition, at));
      List<SkipScan.End> ends =
          wanted.order().stream()
              .map(key -> key.descending() ? SkipScan.End.LARGEST : SkipScan.End.SMALLEST)
              .toList();
      return few && width + ends.size() > 0 && !isUnique(columns.subList(0, width))
          ? new SkipScan(
              new IndexAccess(index, condition), width, ends, wanted.limit(), wanted.offset())
          : null;
    }

    private boolean isFixed(int column) {
      return KeyConditions.fixes(new KeyConditions(table, List.of(column)).of(filter), 0);
    }

    /** An index has NULL last, where an ascending walk of a group does not get. */
    private boolean canRead(List<Integer> columns, int width) {
      for (SortKey key : wanted.order()) {
        if (key.nullsFirst() && !key.descending() && table.columns().get(key.column()).nullable()) {
          return false;
        }
      }
      return columns.stream()
          .limit(wanted.order().isEmpty() ? width : width + 1L)
          .map(column -> table.columns().get(column).type())
          .allMatch(type -> KeyEncoder.preservesOrder(type) && KeyEncoder.isDelimited(type));
    }

    private boolean isUnique(List<Integer> columns) {
      return table.keys().stream().anyMatch(key -> columns.containsAll(key.columns()));
    }
  }
}
