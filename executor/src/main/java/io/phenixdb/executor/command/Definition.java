package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.SchemaChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The catalog changes of a running statement. Confined to the session. */
final class Definition {
  private final CommandContext context;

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
    changes.forEach(each -> change().add(each));

    ShardCommands.follow(changes, context);
  }

  /** Completes the changes so far, and locks the objects that they read. */
  void complete() {
    if (change != null) {
      change.complete();
    }
  }
}
