package io.phenixdb.executor.command;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.modify.ReferentialUpdates;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the rows of a partition that is attached or detached. A row version never changes, so
 * comparing row ids finds all that writers have done meanwhile. Used once.
 */
final class CopyRowsCommand implements SchemaChange.RowCopy {
  private final PlanRunner runner;
  private final CommandContext context;
  private final Command.CopyRows command;
  private final Transaction transaction;
  private final TableDefinition source;
  private final RowRules rules;
  private final CopiedRows copied = new CopiedRows();

  private PlannedStatement.@Nullable Query rowIds;
  private @Nullable Catalog plannedIn;

  // The rows that the last search has found, with and without a copy.
  private RowIdSet unchanged = new RowIdSet();
  private RowIdSet missing = new RowIdSet();

  CopyRowsCommand(PlanRunner runner, CommandContext context, Command.CopyRows command) {
    this.runner = runner;
    this.context = context;
    this.command = command;
    this.transaction = context.transaction();
    this.source = command.rows().table();
    this.rules = new ReferentialUpdates(context.planner(), runner).within(execution());
  }

  /** Runs it between the changes of its bound definition. */
  void run(Command.ChangeAndFill bound) {
    int position = transaction.position();
    Definition definition = new Definition(context);
    Runnable define = () -> definition.apply(bound.changes());
    if (hasDeleteActions() || !definition.change().copyOnline(source, define, this)) {
      transaction.lock(source, LockMode.ACCESS_EXCLUSIVE, false);
      define.run();
      definition.complete();
      var _ = findNewRows();
      update(_ -> context.activity().cancellation().check());
    }
    for (Substatement strays : command.strays()) {
      forEachId(
          plan(strays),
          _ -> {
            throw new DatabaseException(
                SqlState.CHECK_VIOLATION,
                "table %s has rows outside the bound, or the default partition has rows within it"
                    .formatted(source.name()));
          });
    }
    transaction.completeStatement(position);
    definition.apply(bound.after());
    definition.complete();
  }

  /** The removal of an outdated copy would set off such an action. */
  private boolean hasDeleteActions() {
    return transaction.catalog().table(command.target()) instanceof TableDefinition target
        && transaction.catalog().childrenOf(target.id()).stream()
            .flatMap(child -> child.foreignKeysTo(target.id()))
            .anyMatch(key -> key.onDelete() != ForeignKeyDefinition.ReferentialAction.NO_ACTION);
  }

  @Override
  public long findNewRows() {
    unchanged = new RowIdSet();
    missing = new RowIdSet();
    forEachId(rowIds(), id -> (copied.contains(id) ? unchanged : missing).add(id));
    return missing.size();
  }

  @Override
  public void update(LongConsumer progress) {
    TableDefinition target = requireNonNull(transaction.catalog().table(command.target()));
    if (unchanged.size() < copied.size()) {
      copied.retain(unchanged, copies -> transaction.delete(target, copies, copies.length));
    }
    RowRules.Change all =
        new RowRules.Change(
            target, IntStream.range(0, target.columns().size()).boxed().toList(), false);
    for (Iterator<long[]> pieces = missing.pieces(); pieces.hasNext(); ) {
      long[] piece = pieces.next();
      for (int from = 0; from < piece.length; ) {
        long[] ids =
            Arrays.copyOfRange(piece, from, Math.min(piece.length, from + Batch.TARGET_ROWS));
        Batch rows = read(ids, target);
        copied.add(
            Arrays.copyOf(ids, rows.size()),
            transaction.insert(target, rules.apply(transaction, all, rows)));
        from += rows.size();
        progress.accept(rows.size());
      }
    }
  }

  /** The first of some rows that fit in a batch. Columns that the target computes are NULL. */
  private Batch read(long[] ids, TableDefinition target) {
    List<ColumnDefinition> stored =
        target.visibleColumns().stream().filter(column -> !column.isGenerated()).toList();
    int[] ordinals =
        stored.stream().mapToInt(column -> source.columnOrdinal(column.name())).toArray();
    TableReader reader = transaction.read(source);
    ScanStatistics statistics = new ScanStatistics();
    Batch rows =
        reader.peek(
            ids, reader.batchRows(ids, ids.length, ordinals, statistics), ordinals, statistics);
    return Batch.of(
        rows.size(),
        target.columns().stream()
            .map(column ->
                stored.contains(column)
                    ? rows.column(stored.indexOf(column))
                    : NullColumns.of(column.type(), rows.size()))
            .toArray(ColumnVector[]::new));
  }

  /** The query for the rows to copy, which is planned once for each version of the catalog. */
  @SuppressWarnings("ReferenceEquality")
  private PlannedStatement.Query rowIds() {
    if (rowIds == null || plannedIn != transaction.catalog()) {
      plannedIn = transaction.catalog();
      rowIds = plan(command.rows().rowIds());
    }
    return rowIds;
  }

  private PlannedStatement.Query plan(Substatement ids) {
    return (PlannedStatement.Query) context.planUnlimited(ids);
  }

  private void forEachId(PlannedStatement.Query query, LongConsumer action) {
    try (BatchCursor cursor = runner.open(query.plan(), execution())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        Arrays.stream(((LongColumn) batch.column(0)).values(), 0, batch.size()).forEach(action);
      }
    }
  }

  private ExecutionContext execution() {
    ExecutionContext execution = context.execution(new @Nullable Object[0], null);
    execution.keepToThread(); // The other processors are left to the writers.
    return execution;
  }
}
