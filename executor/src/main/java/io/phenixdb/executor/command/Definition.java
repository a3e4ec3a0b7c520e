package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.planner.statement.ddl.table.PartitionViews;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.SchemaChange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The catalog changes of a running statement. Confined to the session. */
final class Definition {
  private final CommandContext context;

  private final Set<Long> partitioned = new TreeSet<>();

  /** Null until it is needed, since it involves every shard. */
  private @Nullable SchemaChange change;

  Definition(CommandContext context) {
    this.context = context;
  }

  CommandContext context() {
    return context;
  }

  SchemaChange change() {
    if (change == null) {
      StatementActivity activity = context.activity();
      change =
          context
              .transaction()
              .beginSchemaChange((rows, total) -> {
                activity.tell(rows, total);
                activity.cancellation().check();
              });
    }
    return change;
  }

  /** As {@link SchemaChange#endAction}. */
  void endAction() {
    if (change != null) {
      change.endAction();
    }
  }

  /** Changes the transaction's catalog. */
  void apply(List<CatalogChange> changes) {
    changes.forEach(context.activity()::begins);
    changes.forEach(this::add);

    ShardCommands.follow(changes, context);
  }

  /** As {@link SchemaChange#add}. */
  void add(CatalogChange next) {
    change().add(next);
    if (next instanceof CatalogChange.AlterTable alter && alter.table().partitioning() != null) {
      partitioned.add(alter.table().id());
    }
  }

  /** Completes the changes so far, and locks the objects that they read. */
  void complete() {
    if (change != null) {
      partitioned.forEach(this::storePartitionViews);
      change.complete();
    }
  }

  private void storePartitionViews(long tableId) {
    Catalog catalog = context.transaction().catalog();
    if (catalog.table(tableId) instanceof TableDefinition table && table.partitioning() != null) {
      List<CatalogChange> views =
          change().reachesOlderNodes()
              ? PartitionViews.changes(table, catalog)
              : PartitionViews.markOutdated(table, catalog);
      views.forEach(change()::add);
    }
  }
}
