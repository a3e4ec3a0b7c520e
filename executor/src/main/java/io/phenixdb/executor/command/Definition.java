package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.catalog.AggregateRetention;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The catalog changes of a running statement. Confined to the session. */
final class Definition {
  private final CommandContext context;

  /** The tables that have become system-versioned since the changes were last completed. */
  private final Set<Long> versioned = new TreeSet<>();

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
      change = context.transaction().beginSchemaChange(new Watcher(context.activity()));
    }
    return change;
  }

  private record Watcher(StatementActivity activity) implements SchemaChange.Watcher {
    @Override
    public void progress(long rows, long total) {
      activity.tell(rows, total);
      activity.cancellation().check();
    }

    @Override
    public void locksWriters() {
      GuardedChange.beforeWritersAreLocked();
    }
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
    context.lockRoles(changes).forEach(this::add);
    changes.forEach(this::add);

    ShardCommands.follow(changes, context);
  }

  /** As {@link SchemaChange#add}. */
  void add(CatalogChange wanted) {
    CatalogChange next = context.transaction().catalog().storable(wanted);
    if (next instanceof CatalogChange.AlterTable(var table)
        && context.transaction().catalog().table(table.id()) instanceof TableDefinition before) {
      if (before.versioning() == null && table.versioning() != null) {
        versioned.add(table.id());
      }
      if (before.retention() != null && table.retention() == null) {
        keepFinalBuckets(before);
        next =
            table.continuous() == null
                ? next
                : new CatalogChange.AlterTable(table.keepingFinalBuckets());
      }
    }
    change()
        .add(
            next instanceof CatalogChange.CreateTextIndex(var index)
                ? new CatalogChange.CreateTextIndex(forAllNodes(index))
                : next);
  }

  /**
   * The buckets that a retention rule has made final stay so without it, since their rows are gone.
   */
  private void keepFinalBuckets(TableDefinition source) {
    for (TableDefinition view :
        AggregateRetention.awaitedBy(source, context.transaction().catalog())) {
      if (view.id() != source.id()) {
        change().add(new CatalogChange.AlterTable(view.keepingFinalBuckets()));
      }
    }
  }

  /** A node of 0.5.0 always skips markup, so while there is one, all nodes do. */
  private TextIndexDefinition forAllNodes(TextIndexDefinition index) {
    if (index.options() == null || !change().reachesNodesBefore(TextOptions.MARKUP_REVISION)) {
      return index;
    }
    return index.withOptions(index.options().keepingMarkup(false));
  }

  /** Completes the changes so far, and locks the objects that they read. */
  void complete() {
    if (change != null) {
      versioned.forEach(this::beginHistory);
      versioned.clear();
      change.complete();
    }
  }

  /** What the table held before it became system-versioned is unknown. */
  private void beginHistory(long tableId) {
    if (context.transaction().catalog().table(tableId) instanceof TableDefinition table
        && table.versioning() != null) {
      Instant now = context.execution(new @Nullable Object[0], null).sessions().currentTime();
      change().add(new CatalogChange.AlterTable(table.withHistorySince(DateTimes.micros(now))));
    }
  }
}
