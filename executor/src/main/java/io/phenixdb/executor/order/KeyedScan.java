package io.phenixdb.executor.order;

import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.expression.SortKey;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.read.ScanRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A scan of which the first rows in the order of a unique key are wanted.
 *
 * @param column ordinal of the key's only column in the table; it has no NULLs
 * @param project what stands between the scan and the sort, or null
 */
public record KeyedScan(
    PhysicalPlan.SegmentScan scan,
    PhysicalPlan.@Nullable Project project,
    int column,
    boolean descending) {

  /** The scan below a sort that has a limit and orders by such a key alone, or null. */
  public static @Nullable KeyedScan below(PhysicalPlan.Sort sort) {
    if (sort.limit() == null || sort.keys().size() != 1) {
      return null;
    }
    SortKey key = sort.keys().getFirst();
    return switch (sort.input()) {
      case PhysicalPlan.SegmentScan scan -> of(scan, null, key.column(), key.descending());
      case PhysicalPlan.Project project
          when project.input() instanceof PhysicalPlan.SegmentScan scan
              && project.expressions().get(key.column()) instanceof Expression.Column read ->
          of(scan, project, read.index(), key.descending());
      default -> null;
    };
  }

  private static @Nullable KeyedScan of(
      PhysicalPlan.SegmentScan scan,
      PhysicalPlan.@Nullable Project project,
      int output,
      boolean descending) {
    int column = scan.tableColumns().get(output);
    TableDefinition table = scan.table();
    boolean fits =
        scan.tiers().size() == Tier.values().length
            && scan.tableColumns().stream().allMatch(read -> read >= ScanRequest.ROW_ID)
            && scan.ranges().stream().allMatch(range -> range.column() >= 0)
            && table.keys().stream().anyMatch(key -> key.columns().equals(List.of(column)))
            && !table.columns().get(column).nullable()
            && KeyOrder.orders(table.columns().get(column).type());
    return fits ? new KeyedScan(scan, project, column, descending) : null;
  }
}
