package io.phenixdb.executor.command;

import io.phenixdb.executor.mirror.TierMirrors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.StatementActivity;
import io.phenixdb.executor.time.AggregateRefresh;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.ddl.scope.Dependencies;
import io.phenixdb.storage.access.SecuredObject;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BytesColumn;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogChange.AlterTable;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.codec.InitialValue;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.Layout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the catalog, with the rows that some of them bring. All within the session's
 * transaction: what fails is undone by the session.
 */
final class DefinitionCommands {
  private static final String NOT_SHREDDED =
      "the distributed tables of the schema are dropped, but stay readable in backups, because a cluster encrypts them with the key of the database";

  private final PlanRunner runner;
  private final TierMirrors mirrors;
  private final AggregateRefresh aggregates;

  DefinitionCommands(PlanRunner runner, TierMirrors mirrors) {
    this.runner = runner;
    this.mirrors = mirrors;
    this.aggregates = new AggregateRefresh(runner);
  }

  Outcome change(Command.ChangeCatalog change, CommandContext context) {
    for (CatalogChange each : change.changes()) {
      if (each instanceof CatalogChange.CreateTier create) {
        context.engine().prepareTier(create.tier());
      } else if (each instanceof CatalogChange.DropTier drop) {
        context.engine().requireEmptyTier(drop.name());
      } else if (each instanceof AlterTable alter) {
        requireSameKey(alter.table(), context);
      }
    }
    boolean keepsKey = dropsSchemaWithoutShredding(change, context);
    boolean open = context.transaction().catalog().access().isOpen();
    apply(change.changes().stream().map(this::asked).toList(), context);
    List<CatalogChange> ofRoles =
        change.changes().stream()
            .filter(each ->
                each instanceof CatalogChange.PutRole || each instanceof CatalogChange.DropRole)
            .toList();
    if (!ofRoles.isEmpty()) {
      context.afterCommit(context.databases().share(context.databaseName(), ofRoles));
    }
    if (open && !context.transaction().catalog().access().isOpen()) {
      context.createdFirstRole();
    }
    change.restarts().forEach(restart -> restart(restart, context));
    for (CatalogChange each : change.changes()) {
      if (each instanceof CatalogChange.CreateVectorIndex create) {
        context.afterOwnCommit(() -> awaitArranged(create.index().id(), context));
      }
    }
    return new Outcome(
        0,
        List.of(),
        Stream.concat(
                Stream.ofNullable(change.notice()),
                Stream.ofNullable(keepsKey ? NOT_SHREDDED : null))
            .toList());
  }

  private static boolean dropsSchemaWithoutShredding(
      Command.ChangeCatalog change, CommandContext context) {
    if (context.engine().encryption() == null || !context.engine().writesOnEveryNode()) {
      return false;
    }
    Catalog catalog = context.transaction().catalog();
    return catalog.tables().values().stream()
        .anyMatch(table ->
            catalog.sharding().of(table.id()) != null
                && change.changes().contains(new CatalogChange.DropSchema(table.name().schema())));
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

  /** Notes of a mirror whether whoever asks for it knows that the database is encrypted. */
  private CatalogChange asked(CatalogChange change) {
    return switch (change) {
      case CatalogChange.CreateTier create when mirrors.ofEncrypted() ->
          new CatalogChange.CreateTier(create.tier().withPlainMirror());
      case CatalogChange.AlterTier alter when mirrors.ofEncrypted() ->
          new CatalogChange.AlterTier(alter.tier().withPlainMirror());
      default -> change;
    };
  }

  /**
   * Adds columns and fills them. The rows that exist hold NULL until they are filled, so a NOT NULL
   * column is nullable in between.
   */
  Outcome changeAndFill(Command.ChangeAndFill change, CommandContext context) {
    if (!change.constants().isEmpty() && addWithoutFilling(change, context)) {
      return Outcome.DONE;
    }
    boolean relaxed = false;
    for (CatalogChange each : change.changes()) {
      CatalogChange first = each instanceof AlterTable alter ? relaxed(alter, context) : each;
      relaxed |= !first.equals(each);
      context.transaction().change(first);
    }
    // Rows that a policy hides from the user must be filled and checked, too.
    for (String fill : change.fillSql()) {
      modify(
          context.planUnlimited(fill),
          context.execution(new @Nullable Object[0], null).withTriggers(Triggers.NONE));
    }
    if (relaxed) {
      for (CatalogChange each : change.changes()) {
        if (each instanceof AlterTable) {
          context.transaction().change(each);
        }
      }
    }
    change.after().forEach(context.transaction()::change);
    return Outcome.DONE;
  }

  /**
   * Adds columns with a value that all existing rows have from now on, so that no row is written.
   *
   * @return false when nothing was done: a value is NULL, or the transaction has rows of its own
   */
  private boolean addWithoutFilling(Command.ChangeAndFill change, CommandContext context) {
    List<CatalogChange> changes = new ArrayList<>();
    for (CatalogChange each : change.changes()) {
      if (!(each instanceof AlterTable alter)) {
        changes.add(each);
        continue;
      }
      if (context.transaction().hasRowsOf(alter.table().id())) {
        return false;
      }
      List<ColumnDefinition> columns = new ArrayList<>();
      for (ColumnDefinition column : alter.table().columns()) {
        String constant = change.constants().get(column.id());
        String initial = constant == null ? column.initial() : initial(constant, column, context);
        if (constant != null && initial == null) {
          return false;
        }
        columns.add(column.withInitial(initial));
      }
      changes.add(new AlterTable(alter.table().withColumns(columns)));
    }
    apply(changes, context);
    return true;
  }

  private @Nullable String initial(
      String constant, ColumnDefinition column, CommandContext context) {
    Batch row = rows(context.planUnlimited("SELECT " + constant), context).getFirst();
    // A constant may have a narrower type than it was cast to, as an interval of whole days has.
    boolean fits = layouts(row.column(0).type()).equals(layouts(column.type().shown()));
    return fits ? InitialValue.text(row.column(0), column.type()) : null;
  }

  private static List<Layout> layouts(DataType type) {
    return type.parts().map(DataType::layout).toList();
  }

  private List<Batch> rows(PlannedStatement planned, CommandContext context) {
    if (!(planned instanceof PlannedStatement.Query query)) {
      throw new IllegalStateException("planned as no query: " + planned);
    }
    return runner.rows(query.plan(), context.execution(new @Nullable Object[0], null));
  }

  /** The texts in the one row of a query; none without a query. */
  List<@Nullable String> texts(@Nullable String sql, CommandContext context) {
    List<@Nullable String> texts = new ArrayList<>();
    Batch row = sql == null ? Batch.of(1) : rows(context.plan(sql), context).getFirst();
    for (int i = 0; i < row.width(); i++) {
      texts.add(row.column(i).isNull(0) ? null : ((BytesColumn) row.column(i)).string(0));
    }
    return texts;
  }

  private static TableDefinition withColumns(
      TableDefinition table, UnaryOperator<ColumnDefinition> change) {
    return table.withColumns(table.columns().stream().map(change).toList());
  }

  private static AlterTable relaxed(AlterTable alter, CommandContext context) {
    TableDefinition table = alter.table();
    TableDefinition before = context.transaction().catalog().table(table.id());
    if (before == null) {
      return alter;
    }
    Set<Integer> known = new HashSet<>();
    before.columns().forEach(column -> known.add(column.id()));
    return new AlterTable(
        withColumns(table, column -> known.contains(column.id()) ? column : nullable(column)));
  }

  private static ColumnDefinition nullable(ColumnDefinition column) {
    return new ColumnDefinition(
        column.id(),
        column.name(),
        column.type(),
        true,
        column.defaultSql(),
        column.identity(),
        column.sequenceId(),
        column.comment(),
        column.generationSql(),
        column.domainId(),
        column.initial(),
        column.collation(),
        column.declaredType());
  }

  Outcome createTableAs(
      Command.CreateTableAs create, @Nullable Object[] parameters, CommandContext context) {
    apply(create.changes(), context);
    PlannedStatement filling = context.plan(create.insertSql());
    return filling instanceof Command.RefreshContinuous refresh
        ? refresh(refresh, context)
        : Outcome.count(modify(filling, parameters, context));
  }

  /** The number of rows that were written. */
  Outcome refresh(Command.RefreshContinuous refresh, CommandContext context) {
    return Outcome.count(aggregates.run(refresh, context));
  }

  void setFinalBefore(Command.SetFinalBefore set, CommandContext context) {
    LongColumn time = (LongColumn) rows(context.plan(set.timeSql()), context).getFirst().column(0);
    AggregateRefresh.setFinalBefore(set.view(), time.get(0), context.transaction());
  }

  /** The number of rows that the view has then. */
  Outcome refresh(Command.RefreshView refresh, CommandContext context) {
    context.transaction().lock(refresh.view(), LockMode.ACCESS_EXCLUSIVE, false);
    context.transaction().truncate(refresh.view());
    String insert = refresh.insertSql();
    if (insert == null) {
      return Outcome.count(0);
    }
    SecuredObject view = SecuredObject.of(SecuredObject.Kind.TABLE, refresh.view().id());
    String owner = context.transaction().catalog().access().owner(view);
    ExecutionContext execution = context.execution(new @Nullable Object[0], null).asUser(owner);
    return Outcome.count(modify(context.planAsOwner(insert, refresh.view()), execution));
  }

  Outcome truncate(Command.Truncate truncate, CommandContext context) {
    Stream.concat(
            truncate.tables().stream(), truncate.partitions().stream().map(Command.SomeRows::table))
        .forEach(table -> context.transaction().lock(table, LockMode.ACCESS_EXCLUSIVE, false));
    try (Triggers triggers =
        context.execution(new @Nullable Object[0], null).routines().triggers()) {
      truncate
          .tables()
          .forEach(
              table -> triggers.begin(Triggers.Change.of(table, TriggerDefinition.Event.TRUNCATE)));
      empty(truncate, context);
      triggers.finish();
    }
    return Outcome.DONE;
  }

  private void empty(Command.Truncate truncate, CommandContext context) {
    Transaction transaction = context.transaction();
    truncate.tables().forEach(transaction::truncate);
    int position = transaction.position();
    for (Command.SomeRows partition : truncate.partitions()) {
      TableDefinition table =
          Objects.requireNonNull(transaction.catalog().table(partition.table().id()));
      for (Batch ids : rows(context.planUnlimited(partition.rowIdsSql()), context)) {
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

  private static void apply(List<CatalogChange> changes, CommandContext context) {
    for (CatalogChange change : changes) {
      context.transaction().change(change);
    }
    for (CatalogChange change : changes) {
      Dependencies.readBy(change, context.planning()).forEach(context.transaction()::dependOn);
    }
    ShardCommands.follow(changes, context);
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
