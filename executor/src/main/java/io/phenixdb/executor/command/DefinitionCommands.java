package io.phenixdb.executor.command;

import io.phenixdb.executor.command.time.AggregateRefresh;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogChange.AlterTable;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the catalog, with the rows that some of them bring. All within the session's
 * transaction: what fails is undone by the session.
 */
final class DefinitionCommands {
  private static final String NOT_SHREDDED =
      "distributed tables that the schema had stay readable in backups, because a cluster encrypts them with the key of the database";

  private final PlanRunner runner;
  private final TierMirrors mirrors;
  private final AggregateRefresh aggregates;

  DefinitionCommands(PlanRunner runner, TierMirrors mirrors) {
    this.runner = runner;
    this.mirrors = mirrors;
    this.aggregates = new AggregateRefresh(runner);
  }

  /**
   * Runs a definition. Its stages work on rows beside writers first, and then take their locks
   * together.
   *
   * @param others runs the stages that are no definitions
   */
  Outcome define(Command command, CommandContext context, Function<Command, Outcome> others) {
    Definition definition = new Definition(context);
    Outcome outcome = step(command, definition, others);
    definition.complete();
    return outcome;
  }

  private Outcome step(Command command, Definition definition, Function<Command, Outcome> others) {
    return switch (bound(command, definition.context())) {
      case Command.ChangeCatalog change -> change(change, definition);
      case Command.ChangeAndFill change -> {
        new FillCommand(runner, definition).run(change);
        yield Outcome.DONE;
      }
      case Command.Stages all -> {
        List<String> warnings = new ArrayList<>();
        for (Function<PlanningContext, Command> stage : all.stages()) {
          warnings.addAll(
              step(stage.apply(definition.context().planning()), definition, others).warnings());
          definition.endAction();
        }
        yield new Outcome(0, List.of(), warnings);
      }
      default -> {
        definition.complete();
        yield others.apply(command);
      }
    };
  }

  private static Command bound(Command command, CommandContext context) {
    return context.planner().bind(command, context.planning(), context.constants());
  }

  private Outcome change(Command.ChangeCatalog change, Definition definition) {
    CommandContext context = definition.context();
    boolean keepsRows = false;
    for (CatalogChange each : change.changes()) {
      if (each instanceof CatalogChange.CreateTier create) {
        context.engine().prepareTier(create.tier());
      } else if (each instanceof CatalogChange.DropTier drop) {
        context.engine().requireEmptyTier(drop.name());
      } else if (each instanceof AlterTable alter) {
        requireSameKey(alter.table(), context);
      } else if (each instanceof CatalogChange.DropSchema drop && drop.destroysKey()) {
        requireKey(drop.name(), context);
        keepsRows = context.engine().writesOnEveryNode();
      }
    }
    AccessControl before = context.transaction().catalog().access();
    definition.apply(change.changes().stream().map(this::asked).toList());
    AccessControl after = context.transaction().catalog().access();
    if ((before.isOpen() && !after.isOpen()) || (!before.needsLogin() && after.needsLogin())) {
      context.createdFirstRole();
    }
    String user = context.session().user();
    if (change.changes().stream().anyMatch(CatalogChange.PutRole.class::isInstance)
        && !before.hasUsers()
        && after.hasUsers()
        && !after.needsLogin()
        && !after.founderFor(user).equals(after.founder())) {
      // Unknown names can no longer connect, so that of the administrator must become known.
      definition.apply(List.of(new CatalogChange.PutRole(RoleDefinition.founder(user))));
    }
    change.elsewhere().forEach(context::changeAfterCommit);
    change.restarts().forEach(restart -> restart(restart, context));
    for (CatalogChange each : change.changes()) {
      if (each instanceof CatalogChange.CreateVectorIndex create) {
        context.afterOwnCommit(() -> awaitArranged(create.index().id(), context));
      }
    }
    change.skipped().forEach(context::skipped);
    return new Outcome(
        0,
        List.of(),
        Stream.concat(
                Stream.ofNullable(change.warning()),
                Stream.ofNullable(keepsRows ? NOT_SHREDDED : null))
            .toList());
  }

  private static void requireKey(String schema, CommandContext context) {
    if (!(context.engine().encryption() instanceof EncryptionState state
        && state.schemas().contains(schema))) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "there is no encryption key for schema \"%s\"; sys.encryption lists the schemas with keys"
              .formatted(schema));
    }
  }

  /** The rows of an encrypted database have the key of their schema. */
  private static void requireSameKey(TableDefinition table, CommandContext context) {
    if (context.transaction().catalog().table(table.id()) instanceof TableDefinition before
        && !before.name().schema().equals(table.name().schema())
        && context.engine().encryption() != null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "table "
              + before.name()
              + " is encrypted with the key of its schema and cannot go to another; make it there with CREATE TABLE AS");
    }
  }

  /** The index is committed: a time-out or a cancellation ends the wait and nothing else. */
  private static void awaitArranged(long indexId, CommandContext context) {
    StatementActivity activity = context.activity();
    context
        .engine()
        .awaitArranged(
            indexId,
            (arranged, total) -> {
              activity.tell(arranged, total);
              return !activity.cancellation().requested();
            });
  }

  /** Records whether the user who requests a mirror knows that the database is encrypted. */
  private CatalogChange asked(CatalogChange change) {
    return switch (change) {
      case CatalogChange.CreateTier create when mirrors.ofEncrypted() ->
          new CatalogChange.CreateTier(create.tier().withPlainMirror());
      case CatalogChange.AlterTier alter when mirrors.ofEncrypted() ->
          new CatalogChange.AlterTier(alter.tier().withPlainMirror());
      default -> change;
    };
  }

  private List<Batch> rows(PlannedStatement planned, CommandContext context) {
    if (!(planned instanceof PlannedStatement.Query query)) {
      throw new IllegalStateException("planned as no query: " + planned);
    }
    return runner.rows(query.plan(), context.execution(new @Nullable Object[0], null));
  }

  /** The texts in the one row of a query; none without a query. */
  List<@Nullable String> texts(@Nullable Substatement query, CommandContext context) {
    List<@Nullable String> texts = new ArrayList<>();
    Batch row = query == null ? Batch.of(1) : rows(context.plan(query), context).getFirst();
    for (int i = 0; i < row.width(); i++) {
      texts.add(row.column(i).isNull(0) ? null : ((BytesColumn) row.column(i)).string(0));
    }
    return texts;
  }

  Outcome copyRows(Command.CopyRows copy, CommandContext context) {
    new CopyRowsCommand(runner, context, copy)
        .run((Command.ChangeAndFill) bound(copy.definition(), context));
    return Outcome.DONE;
  }

  Outcome createTableAs(
      Command.CreateTableAs create, @Nullable Object[] parameters, CommandContext context) {
    Definition definition = new Definition(context);
    definition.apply(((Command.CreateTableAs) bound(create, context)).changes());
    PlannedStatement filling = context.plan(create.insert());
    if (filling instanceof Command.RefreshContinuous refresh) {
      // Before the sources are locked. The commit marks the view stale if they are written
      // meanwhile.
      Outcome outcome = refresh(refresh, parameters, context);
      definition.complete();
      return outcome;
    }
    definition.complete();
    return Outcome.count(modify(filling, parameters, context));
  }

  /** The number of rows that were written. */
  Outcome refresh(
      Command.RefreshContinuous refresh, @Nullable Object[] parameters, CommandContext context) {
    return Outcome.count(aggregates.run(refresh, parameters, context));
  }

  void setFinalBefore(Command.SetFinalBefore set, CommandContext context) {
    LongColumn time = (LongColumn) rows(context.plan(set.time()), context).getFirst().column(0);
    AggregateRefresh.setFinalBefore(set.view(), time.get(0), context.transaction());
  }

  /** The number of rows that the view has then. */
  Outcome refresh(Command.RefreshView refresh, CommandContext context) {
    context.transaction().lock(refresh.view(), LockMode.ACCESS_EXCLUSIVE, false);
    context.transaction().truncate(refresh.view());
    Substatement insert = refresh.insert();
    TableDefinition refreshed = refresh.view().populated(insert != null);
    if (!refreshed.equals(refresh.view())) {
      context.transaction().change(new AlterTable(refreshed));
    }
    if (insert == null) {
      return Outcome.count(0);
    }
    SecuredObject view = SecuredObject.of(SecuredObject.Kind.TABLE, refresh.view().id());
    String owner = context.transaction().catalog().access().owner(view);
    ExecutionContext execution = context.execution(new @Nullable Object[0], null).asUser(owner);
    return Outcome.count(
        modify(
            context.plan(insert, session -> session.withUser(owner).insideQuery(refresh.view())),
            execution));
  }

  Outcome truncate(Command.Truncate truncate, CommandContext context) {
    Stream.concat(
            truncate.tables().stream(), truncate.partitions().stream().map(Command.SomeRows::table))
        .forEach(table -> context.transaction().lock(table, LockMode.ACCESS_EXCLUSIVE, false));
    try (Triggers triggers =
        context.execution(new @Nullable Object[0], null).routines().triggers()) {
      List<Triggers.Change> changes =
          truncate.tables().stream()
              .map(table ->
                  new Triggers.Change(table, TriggerDefinition.Event.TRUNCATE, List.of(), 0))
              .toList();
      changes.forEach(triggers::begin);
      empty(truncate, context);
      changes.forEach(triggers::end);
      triggers.finish();
    }
    return Outcome.DONE;
  }

  private void empty(Command.Truncate truncate, CommandContext context) {
    Transaction transaction = context.transaction();
    truncate.tables().forEach(transaction::truncate);
    for (TableDefinition table : truncate.tables()) {
      Catalog catalog = transaction.catalog();
      if (!catalog.sharding().hasShards()
          && !catalog.replication().publicationsOf(table).isEmpty()) {
        transaction.change(new ReplicationChange.Truncated(table.id()).change());
      }
    }
    int position = transaction.position();
    for (Command.SomeRows partition : truncate.partitions()) {
      TableDefinition table =
          Objects.requireNonNull(transaction.catalog().table(partition.table().id()));
      for (Batch ids : rows(context.planUnlimited(partition.rowIds()), context)) {
        transaction.delete(table, ((LongColumn) ids.column(0)).values(), ids.size());
      }
    }
    // Rows that foreign keys refer to cannot leave with their partition.
    transaction.completeStatement(position);
    truncate.restarts().forEach(restart -> restart(restart, context));
  }

  Outcome restart(Command.RestartSequence restart, CommandContext context) {
    context.transaction().restartSequence(restart.sequence().id(), restart.value());
    return Outcome.DONE;
  }

  private long modify(
      PlannedStatement planned, @Nullable Object[] parameters, CommandContext context) {
    return modify(planned, context.execution(parameters, null));
  }

  private long modify(PlannedStatement planned, ExecutionContext execution) {
    if (!(planned instanceof PlannedStatement.Modification modification)) {
      throw new IllegalStateException("planned as no modification: " + planned);
    }
    return runner.modify(modification.plan(), execution).updateCount();
  }
}
