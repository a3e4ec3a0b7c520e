package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.planner.ddl.scope.Dependencies;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.SchemaChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The catalog changes of a running statement. Confined to the session. */
final class Definition {
  private final CommandContext context;
  private final SchemaChange change;
  private final Set<Long> dependencies = new LinkedHashSet<>();

  Definition(CommandContext context) {
    StatementActivity activity = context.activity();
    this.context = context;
    this.change =
        context
            .transaction()
            .beginSchemaChange((rows, total) -> {
              activity.tell(rows, total);
              activity.cancellation().check();
            });
  }

  CommandContext context() {
    return context;
  }

  SchemaChange change() {
    return change;
  }

  /** Changes the transaction's catalog. */
  void apply(List<CatalogChange> changes) {
    changes.forEach(context.activity()::begins);
    changes.forEach(change::add);
    for (CatalogChange each : changes) {
      Dependencies.readBy(each, context.planning()).forEach(dependencies::add);
    }
    ShardCommands.follow(changes, context);
  }

  /** Completes the changes so far, and locks the objects that they read. */
  void complete() {
    change.complete();
    dependencies.forEach(context.transaction()::dependOn);
    dependencies.clear();
  }
}
