package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.LikeTable;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.CreateTablePlanner;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The table that a partition becomes when it is detached. It keeps the constraints and indexes that
 * held for its rows, its owner and grants, and its own partitions.
 */
record DetachedTable(DdlScope scope, PartitionedRelation partition) {

  /** The changes that put an empty table in the place of the partition's view. */
  List<CatalogChange> creation() {
    SqlParserPos position = SqlParserPos.ZERO;
    SqlIdentifier name = Trees.name(partition.name());
    LikeTable like =
        new LikeTable(position, name, EnumSet.complementOf(EnumSet.of(LikeTable.Part.IDENTITY)));
    Command create =
        new CreateTablePlanner(scope)
            .fromColumns(CreateTable.of(position, name, SqlNodeList.of(like)), partition.name());
    List<CatalogChange> changes =
        new ArrayList<>(List.of(new CatalogChange.DropView(partition.id())));
    for (CatalogChange change : ((Command.ChangeCatalog) create).changes()) {
      changes.add(
          change instanceof CatalogChange.CreateTable created
              ? new CatalogChange.CreateTable(completed(created.table()))
              : change);
    }
    return changes;
  }

  private TableDefinition completed(TableDefinition copy) {
    TableDefinition table = partition.table();
    TableDraft draft = new TableDraft(copy);
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      draft.foreignKeys.add(
          key.withColumns(
              key.columns().stream()
                  .map(ordinal -> copy.columnOrdinal(table.columns().get(ordinal).name()))
                  .toList(),
              key.referencedColumns()));
    }
    searchIndexes().addColumns(draft);
    if (partition.partitioning() instanceof Partitioning own) {
      draft.partitioning =
          own.map(each ->
                  each.withColumnOrder(
                      table.visibleColumns(each.viewId()).stream()
                          .map(ColumnDefinition::id)
                          .toList()))
              .moved(table, copy);
    }
    return draft.definition();
  }

  private DetachedSearchIndexes searchIndexes() {
    return new DetachedSearchIndexes(partition, scope.catalog());
  }

  /** The changes that take the partition out of its old table, once its rows have moved. */
  List<CatalogChange> completion(DdlScope now) {
    Catalog catalog = now.catalog();
    TableDefinition old = Objects.requireNonNull(catalog.table(partition.table().id()));
    List<CatalogChange> changes = new ArrayList<>();
    changes.add(new CatalogChange.AlterTable(Partitions.without(old, Set.of(partition.id()))));
    TableDefinition table = Objects.requireNonNull(catalog.table(partition.name()));
    Partitioning own = table.partitioning();
    changes.addAll(searchIndexes().creation(table, now));
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.TABLE, table.id());
    changes.addAll(
        scope.copiedRights(SecuredObject.of(SecuredObject.Kind.VIEW, partition.id()), object));
    for (TriggerDefinition trigger : catalog.triggersOf(old.id())) {
      boolean below = own != null && own.ofView(trigger.relationId()) != null;
      if (below || trigger.relationId() == partition.id()) {
        changes.add(
            new CatalogChange.PutTrigger(
                trigger.moved(table.id(), below ? trigger.relationId() : 0)));
      }
    }
    return changes;
  }
}
