package io.phenixdb.executor.command;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.parser.statement.AlterShards;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Adds shards, distributes new tables by default, and waits for rows to move. Stateless. */
public final class ShardCommands {
  /** The setting that gives new tables a distribution key. */
  private static final String DISTRIBUTE_NEW_TABLES = "distribute_new_tables";

  private ShardCommands() {}

  /** The setting {@value #DISTRIBUTE_NEW_TABLES} of one database. */
  public static SystemSetting setting() {
    AtomicBoolean on = new AtomicBoolean();
    return SystemSetting.ofFlag(
        DISTRIBUTE_NEW_TABLES,
        "Whether a new table without a DISTRIBUTED clause is distributed by its primary key, if there are shards.",
        on::get,
        on::set);
  }

  static Outcome change(Command.ChangeShards change, CommandContext context) {
    boolean onlyIfNone = change.action() == AlterShards.Action.ADD_IF_NONE;
    if (onlyIfNone && context.engine().catalog().sharding().hasShards()) {
      context.skipped("the database already has shards");
      return Outcome.DONE;
    }
    DatabaseCommands.requireNoTransaction("ALTER DATABASE", context);
    ShardControl shards = context.engine().shards();
    List<Integer> numbers = change.numbers();
    switch (change.action()) {
      case ADD, ADD_IF_NONE -> shards.add(numbers.getFirst());
      case SPLIT -> shards.split(numbers.getFirst());
      case MERGE -> shards.merge(numbers.getFirst(), numbers.getLast());
      case REBALANCE -> {}
    }
    audit(context);
    awaitRows(context);
    boolean adds = onlyIfNone || change.action() == AlterShards.Action.ADD;
    return adds && shards.self() != null && context.engine().encryption() != null
        ? Outcome.warning(
            "distributed tables in a cluster are encrypted with the key of the database; DROP SCHEMA does not make their backups unreadable")
        : Outcome.DONE;
  }

  static Outcome place(PlacementChange change, CommandContext context) {
    DatabaseCommands.requireNoTransaction("ALTER DATABASE", context);
    ShardControl shards = context.engine().shards();
    ShardMap before = context.engine().catalog().sharding().groups();
    if (change instanceof PlacementChange.Configure(ShardSetting setting, int value)
        && setting == ShardSetting.SHARD_GROUPS) {
      shards.setGroups(value);
    } else {
      shards.place(change, context.activity().cancellation()::check);
    }
    audit(context);
    if (!context.engine().catalog().sharding().groups().equals(before)) {
      awaitRows(context);
    }
    return Outcome.DONE;
  }

  private static void audit(CommandContext context) {
    context
        .engine()
        .journal()
        .audit("SHARDS", context.session().user(), context.activity().sql().strip());
  }

  /** Called after a statement has changed the catalog. */
  static void follow(List<CatalogChange> changes, CommandContext context) {
    Transaction transaction = context.transaction();
    if (!transaction.catalog().sharding().hasShards()) {
      return;
    }
    for (CatalogChange change : changes) {
      if (change instanceof CatalogChange.CreateTable create
          && isDistributedByDefault(create.table(), context)) {
        transaction.change(
            new CatalogChange.SetDistribution(Distribution.byDefault(create.table())));
      } else if (change instanceof CatalogChange.SetDistribution set
          && set.distribution().moving() != null) {
        context.afterOwnCommit(() -> awaitRows(context));
      }
    }
  }

  private static boolean isDistributedByDefault(TableDefinition table, CommandContext context) {
    return requireNonNull(context.systemSettings().find(DISTRIBUTE_NEW_TABLES))
            .current()
            .get()
            .equals("on")
        && context.transaction().catalog().sharding().of(table.id()) == null
        && !table.isForeign()
        && table.query() == null
        && !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
        && !Distribution.byDefault(table).columnIds().isEmpty();
  }

  /**
   * The change is committed: a time-out or a cancellation ends the wait, and the rows continue
   * moving.
   */
  private static void awaitRows(CommandContext context) {
    StatementActivity activity = context.activity();
    context
        .engine()
        .shards()
        .rebalance(rows -> {
          activity.tell(rows, -1);
          return !activity.cancellation().requested();
        });
  }
}
