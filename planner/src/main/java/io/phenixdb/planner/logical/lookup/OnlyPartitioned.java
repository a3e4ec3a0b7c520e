package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of ONLY before a partitioned table or partition. As in PostgreSQL, it has no rows of
 * its own, although it stores those of its partitions.
 *
 * <p>ONLY has no effect on a table with INTERVAL, which also has rows outside of any partition.
 * Stateless.
 */
public final class OnlyPartitioned {

  private OnlyPartitioned() {}

  /** Whether an item of FROM or the target of a change is a name with ONLY that has no rows. */
  public static boolean isEmpty(SqlNode item, PlanningContext context) {
    if (!(item instanceof OnlyName name) || name.includesPartitions()) {
      return false;
    }
    Partitioning level = partitioning(name, context);
    return level != null && level.widthSql() == null;
  }

  private static @Nullable Partitioning partitioning(SqlIdentifier name, PlanningContext context) {
    Catalog catalog = context.catalog();
    Object relation =
        context.<Object>find(
            name.names,
            each ->
                catalog.table(each) instanceof TableDefinition table ? table : catalog.view(each));
    return switch (relation) {
      case TableDefinition table -> table.partitioning();
      case ViewDefinition view
          when catalog.partitioned(view.id()) instanceof TableDefinition table
              && table.partitioning() instanceof Partitioning top ->
          top.path(view.id()).getLast().partitioning();
      case null, default -> null;
    };
  }
}
