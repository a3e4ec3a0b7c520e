package io.phenixdb.planner.statement.ddl.schema;

import static io.phenixdb.planner.syntax.SelectBuilder.select;

import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The changes that give a table other partitions. Stateless. */
public final class Partitions {
  private Partitions() {}

  /** The table of which a name is a partition; null for other names. */
  public static @Nullable TableDefinition tableOf(SqlIdentifier name, DdlScope scope) {
    ViewDefinition view = scope.names().find(name, scope.catalog()::view);
    return view == null ? null : scope.catalog().partitioned(view.id());
  }

  /** Refuses the name of a partition where a view's is wanted (42809). */
  static void refuseAsView(SqlIdentifier name, DdlScope scope) {
    TableDefinition table = tableOf(name, scope);
    if (table != null) {
      throw StatementErrors.at(
          name,
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + CatalogNames.text(name) + "\" is a partition of " + table.name() + ", no view",
          "DROP TABLE drops it with its rows");
    }
  }

  /**
   * The rows of the partition of a name; null for other names.
   *
   * @param cascade whether the tables that refer to them are emptied too
   */
  public static Command.@Nullable SomeRows rows(
      SqlIdentifier name, boolean cascade, DdlScope scope) {
    PartitionedRelation partition = PartitionedRelation.partition(name, scope);
    if (partition == null) {
      return null;
    }
    return cascade
        ? rows(partition.table(), partition.id(), scope.catalog())
        : rows(name, partition.table(), partition.id(), scope);
  }

  /**
   * The rows of a partition. They leave without the ON DELETE actions of foreign keys, so such keys
   * refuse (0A000).
   */
  static Command.SomeRows rows(SqlNode place, TableDefinition table, long viewId, DdlScope scope) {
    for (TableDefinition other : scope.catalog().childrenOf(table.id())) {
      if (other
          .foreignKeysTo(table.id())
          .anyMatch(key ->
              key.onDelete() != ForeignKeyDefinition.ReferentialAction.NO_ACTION
                  && key.onDelete() != ForeignKeyDefinition.ReferentialAction.RESTRICT)) {
        throw StatementErrors.unsupported(
            place,
            "a partition cannot be taken away while a foreign key of "
                + other.name()
                + " has ON DELETE",
            "DELETE its rows, which does what the key says; or drop the key first");
      }
    }
    return rows(table, viewId, scope.catalog());
  }

  private static Command.SomeRows rows(TableDefinition table, long viewId, Catalog catalog) {
    SelectBuilder ids =
        select(Trees.name(HiddenColumns.ROW_ID))
            .from(Trees.name(table.name()))
            .where(new PartitionConditions(table).rowsOf(viewId, catalog));
    return new Command.SomeRows(table, new StatementTree(_ -> ids.build()));
  }

  static Partitioning partitioning(TableDefinition table) {
    return Objects.requireNonNull(table.partitioning());
  }

  /** A table without the partitions of some views. */
  static TableDefinition without(TableDefinition table, Set<Long> viewIds) {
    return PartitionedRelation.withAll(table, partitioning(table).without(viewIds));
  }

  /** A DROP that takes the rows of partitions along whose tables stay. */
  public static Command dropping(SqlNode place, Command.ChangeCatalog drop, DdlScope scope) {
    Set<Long> viewIds = new LinkedHashSet<>();
    Map<Long, TableDefinition> tables = new HashMap<>();
    Set<Long> droppedTables = new HashSet<>();
    for (CatalogChange change : drop.changes()) {
      switch (change) {
        case CatalogChange.DropView dropped -> viewIds.add(dropped.viewId());
        case CatalogChange.AlterTable alter -> tables.put(alter.table().id(), alter.table());
        case CatalogChange.DropTable dropped -> droppedTables.add(dropped.tableId());
        default -> {}
      }
    }
    List<Command.SomeRows> rows = new ArrayList<>();
    Set<TableDefinition> losing = new LinkedHashSet<>();
    for (long viewId : viewIds) {
      TableDefinition table = scope.catalog().partitioned(viewId);
      if (table != null && !droppedTables.contains(table.id())) {
        List<Partition> path = partitioning(table).path(viewId);
        if (path.size() == 1 || !viewIds.contains(path.get(path.size() - 2).viewId())) {
          rows.add(rows(place, table, viewId, scope));
        }
        losing.add(tables.getOrDefault(table.id(), table));
      }
    }
    if (rows.isEmpty()) {
      return drop;
    }
    List<CatalogChange> changes = new ArrayList<>(drop.changes());
    losing.stream()
        .flatMap(table -> scope.catalog().triggersOf(table.id()).stream())
        .filter(trigger -> viewIds.contains(trigger.relationId()))
        .map(trigger -> new CatalogChange.DropTrigger(trigger.id()))
        .filter(change -> !drop.changes().contains(change))
        .forEach(changes::add);
    losing.forEach(table -> changes.add(new CatalogChange.AlterTable(without(table, viewIds))));
    List<Command> steps =
        List.of(
            drop.with(changes),
            // Afterwards: the foreign keys of the tables that are dropped too do not count.
            new Command.Truncate(List.of(), List.of(), rows));
    return new Command.InSteps(drop.tag(), null, values -> steps);
  }

  /** Refuses TRUNCATE ONLY where it would empty a relation's partitions. */
  public static void refuseOnly(SqlIdentifier name, DdlScope scope) {
    if (OnlyPartitioned.isEmpty(name, scope.context())) {
      throw StatementErrors.at(
          name,
          SqlState.WRONG_OBJECT_TYPE,
          "a partitioned table has no rows of its own to truncate",
          "leave out ONLY to include its partitions");
    }
  }
}
