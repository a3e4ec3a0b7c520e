package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The triggers of one statement. BEFORE triggers fire at once, and the others wait in {@link
 * AfterTriggers} until all rows are written. Confined to the statement's thread.
 *
 * <p>A row that an UPDATE moves to another partition fires the row triggers for DELETE and INSERT
 * after those of BEFORE UPDATE, and none of AFTER UPDATE.
 */
final class TriggerQueue implements Triggers {
  private final RoutineRunner routines;
  private final RoutineHost host;
  private final EnabledTriggers enabled;
  private final AfterTriggers after;
  private final Map<AfterTriggers.Relation, Optional<RowMovement>> movements = new HashMap<>();
  private boolean releasesKeys;

  /** The position of the first write that its foreign keys have not dealt with. */
  private int acted;

  TriggerQueue(RoutineRunner routines, RoutineHost host) {
    this.routines = routines;
    this.host = host;
    this.enabled = new EnabledTriggers(routines, host);
    this.after = new AfterTriggers(enabled, host);
  }

  @Override
  public boolean concern(Change change) {
    return !enabled.of(change.table()).isEmpty()
        || !enabled.of(enabled.named(change).table()).isEmpty();
  }

  @Override
  public boolean needSingleRows(Change change) {
    Catalog catalog = host.transaction().catalog();
    boolean mayMove = change.event() == Event.UPDATE && change.table().partitioning() != null;
    return (!enabled.forRows(change, false).isEmpty() && enabled.releasesKeys(change))
        || (mayMove
                ? Stream.of(change, change.as(Event.DELETE), change.as(Event.INSERT))
                : Stream.of(change))
            .flatMap(each -> Stream.of(enabled.forRows(each, true), enabled.forRows(each, false)))
            .flatMap(List::stream)
            .anyMatch(trigger -> TriggerFunctions.mayAccessTables(trigger, catalog));
  }

  @Override
  public void begin(Change change) {
    Change named = enabled.named(change);
    if (concern(named) && after.begins(named)) {
      for (TriggerDefinition trigger : enabled.forStatement(named, true)) {
        TriggerCall call = new TriggerCall(trigger, named.table(), named.event(), null, null);
        if (enabled.applies(call)) {
          var _ = enabled.run(call, Map.of());
        }
      }
    }
  }

  @Override
  public void end(Change change) {
    if (enabled.releasesKeys(change)) {
      releasesKeys = true;
      after.addPlace(change); // The queue must not be empty while actions are due.
    }
    if (concern(change)) {
      after.addEnd(change);
    }
  }

  @Override
  public Passed beforeInsert(Change change, Batch rows) {
    return rows.size() == 0 || !concern(change)
        ? new Passed(null, rows)
        : before(change, null, rows);
  }

  @Override
  public void inserted(Change change, Batch rows) {
    if (concern(change)) {
      after.add(change, null, rows);
      after.decide(); // Unlike other rows, these are queued after they are written.
    }
  }

  @Override
  public Passed update(Change change, long[] rowIds, Batch rows, @Nullable LongConsumer removal) {
    return rows.size() == 0 || !concern(change)
        ? new Passed(null, rows)
        : changed(change, rowIds, rows, removal);
  }

  @Override
  public long[] delete(Change change, long[] rowIds) {
    if (!concern(change)) {
      return rowIds;
    }
    int[] ordinals = IntStream.range(0, change.table().columns().size()).toArray();
    return host
        .transaction()
        .read(change.table())
        .batches(rowIds, rowIds.length, ordinals, new ScanStatistics())
        .stream()
        .flatMapToLong(some -> Arrays.stream(changed(change, some, null, null).of(some)))
        .toArray();
  }

  @Override
  public Batch instead(Change change, @Nullable Batch old, @Nullable Batch rows) {
    return before(change, old, rows).rows();
  }

  private Passed changed(
      Change change, long[] rowIds, @Nullable Batch rows, @Nullable LongConsumer removal) {
    TableDefinition table = change.table();
    // A trigger must see the row that is really replaced, and lock after the row is locked.
    try {
      host.transaction().lockForWrite(table, rowIds, rows == null);
    } catch (DatabaseException failure) {
      // The write itself reports a row that is already replaced, after the checks of the new one.
      if (failure.state() != SqlState.TRIGGERED_DATA_CHANGE_VIOLATION
          || !enabled.forRows(change, true).isEmpty()) {
        throw failure;
      }
    }
    int[] ordinals = IntStream.range(0, table.columns().size()).toArray();
    Batch old =
        host.transaction().read(table).fetch(rowIds, rowIds.length, ordinals, new ScanStatistics());
    Passed passed = before(change, old, rows);
    Batch replaced = passed.positions() instanceof int[] left ? old.select(left, left.length) : old;
    if (rows != null
        && movement(change).orElse(null) instanceof RowMovement movement
        && movement.find(replaced, passed.rows()) instanceof BitSet moving
        && !moving.isEmpty()) {
      host.transaction().lockForWrite(table, passed.of(rowIds), false);
      return move(change, replaced, passed, moving, rowIds, removal);
    }
    after.add(change, replaced, rows == null ? null : passed.rows());
    return passed;
  }

  /** Empty if it makes no difference to any trigger whether the rows of an UPDATE move. */
  private Optional<RowMovement> movement(Change update) {
    if (update.table().partitioning() == null) {
      return Optional.empty();
    }
    return movements.computeIfAbsent(
        AfterTriggers.Relation.of(update),
        _ ->
            enabled.of(update.table()).stream()
                .filter(each ->
                    each.eachRow()
                        && !(each.before() && each.events().equals(List.of(Event.UPDATE))))
                .findFirst()
                .map(trigger -> new RowMovement(routines, update, trigger)));
  }

  /**
   * Fires the BEFORE triggers for DELETE and INSERT of the moving rows, and queues all rows.
   *
   * @param old the old values of the rows that have passed the triggers for UPDATE
   * @param removal deletes a row, unless it is null
   */
  private Passed move(
      Change update,
      Batch old,
      Passed passed,
      BitSet moving,
      long[] rowIds,
      @Nullable LongConsumer removal) {
    Catalog catalog = host.transaction().catalog();
    TableDefinition table = update.table();
    // The triggers for INSERT must not see the old row. One that foreign keys may refer to is only
    // hidden, so that their actions are for an update.
    boolean seen =
        old.size() == 1
            && enabled.forRows(update.as(Event.INSERT), true).stream()
                .anyMatch(trigger -> TriggerFunctions.mayAccessTables(trigger, catalog));
    boolean early = seen && removal != null && catalog.childrenOf(table.id()).isEmpty();
    boolean hidden = seen && !early && movement(update).orElseThrow().changesAllKeys();
    List<Batch> written = new ArrayList<>(List.of(old.select(new int[0], 0)));
    IntStream.Builder positions = IntStream.builder();
    for (int i = 0; i < old.size(); i++) {
      int position = passed.positions() instanceof int[] left ? left[i] : i;
      Batch oldRow = old.select(new int[] {i}, 1);
      Batch newRow = passed.rows().select(new int[] {i}, 1);
      if (!moving.get(i)) {
        after.add(update, oldRow, newRow);
      } else if (before(update.as(Event.DELETE), oldRow, null).rows().size() == 0) {
        continue;
      } else {
        if (early) {
          requireNonNull(removal).accept(rowIds[position]);
        } else if (hidden) {
          host.transaction().setHidden(table, rowIds[position], true);
        }
        newRow = before(update.as(Event.INSERT), null, newRow).rows();
        if (hidden) {
          host.transaction().setHidden(table, rowIds[position], false);
        }
        after.addMoved(update, oldRow, newRow.size() == 0 ? null : newRow);
        if (!early && removal != null && newRow.size() == 0) {
          removal.accept(rowIds[position]);
        }
      }
      if (newRow.size() > 0) {
        positions.add(position);
        written.add(newRow);
      }
    }
    List<DataType> types = table.columns().stream().map(ColumnDefinition::type).toList();
    return new Passed(positions.build().toArray(), Columns.concat(written, types), early);
  }

  /**
   * Fires the BEFORE triggers for each row, in the order of their names; each gets the row of the
   * one before.
   */
  private Passed before(Change change, @Nullable Batch old, @Nullable Batch rows) {
    Batch subject = rows == null ? requireNonNull(old) : rows;
    List<TriggerDefinition> triggers = enabled.forRows(change, true);
    after.decide();
    if (triggers.isEmpty()) {
      return new Passed(null, subject);
    }
    TableDefinition table = change.table();
    List<ColumnBuilder> columns =
        table.columns().stream().map(column -> new ColumnBuilder(column.type())).toList();
    Set<Integer> changed = new TreeSet<>();
    IntStream.Builder passed = IntStream.builder();
    for (int row = 0; row < subject.size(); row++) {
      @Nullable Object[] values = Row.values(subject, row);
      TriggerCall call =
          new TriggerCall(
              triggers.getFirst(),
              table,
              change.event(),
              old == null ? null : Row.values(old, row),
              rows == null ? null : values);
      if (passes(call, triggers, change.partitionId(), changed)) {
        passed.add(row);
        for (int i = 0; i < values.length; i++) {
          BoxedValues.append(columns.get(i), values[i]);
        }
      }
    }
    int[] positions = passed.build().toArray();
    Batch result =
        Batch.of(
            positions.length,
            columns.stream().map(ColumnBuilder::build).toArray(ColumnVector[]::new));
    if (change.event() == Event.INSERT
        && change.partitionId() == 0
        && !changed.isEmpty()
        && movement(change).orElse(null) instanceof RowMovement movement
        && !movement.find(subject.select(positions, positions.length), result).isEmpty()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a BEFORE INSERT trigger cannot move a row to another partition");
    }
    RowRules.Change rules = new RowRules.Change(table, List.copyOf(changed), false);
    boolean computes =
        !changed.isEmpty() && table.columns().stream().anyMatch(ColumnDefinition::isGenerated);
    return new Passed(
        positions, computes ? host.rowRules().apply(host.transaction(), rules, result) : result);
  }

  /**
   * Whether no trigger returns NULL for a row. The new row takes the values that they return.
   *
   * @param named the partition that the statement names, whose triggers also get a row that is
   *     outside its bound; or 0
   * @param changed takes the ordinals of the columns that get other values
   */
  private boolean passes(
      TriggerCall row, List<TriggerDefinition> triggers, long named, Set<Integer> changed) {
    boolean outside =
        named != 0
            && row.table().partitioning() != null
            && row.event() == Event.INSERT
            && !routines.isIn(row, named);
    @Nullable Object[] values = row.newRow();
    for (TriggerDefinition trigger : triggers) {
      TriggerCall call =
          new TriggerCall(
              outside ? trigger.moved(trigger.tableId(), named) : trigger,
              row.table(),
              row.event(),
              row.oldRow(),
              values);
      if (outside
          ? (trigger.relationId() != named && trigger.relationId() != row.table().id())
              || !routines.meetsCondition(call)
          : !routines.applies(call)) {
        continue;
      }
      Row returned = enabled.run(call, Map.of());
      if (returned == null) {
        return false;
      }
      int[] ordinals = TriggerVariables.ordinals(row.table(), returned.type());
      for (int i = 0; values != null && i < ordinals.length; i++) {
        Object value = returned.get(i).boxed();
        if (!row.table().columns().get(ordinals[i]).isGenerated()
            && !Objects.deepEquals(value, values[ordinals[i]])) {
          values[ordinals[i]] = value;
          changed.add(ordinals[i]);
        }
      }
    }
    return true;
  }

  /**
   * As in PostgreSQL, the referential actions for a row come just before its AFTER triggers, and
   * the rows that they change go to the end of the queue.
   */
  @Override
  public void completeStatement(Transaction transaction, int position) {
    RowRules rules = host.rowRules();
    RowRules firing = new ReferentialTriggers(rules, this, after);
    try {
      if (releasesKeys) {
        acted = position;
        after.fire(
            end -> {
              transaction.setRowRules(firing);
              routines.asTrigger(() -> transaction.applyActions(acted, end));
              acted = end;
            },
            _ -> {});
      } else if (after.hasReferringRows()) {
        requireParents(transaction, position);
      }
      transaction.setRowRules(firing);
      transaction.completeStatement(position);
    } finally {
      transaction.setRowRules(rules);
    }
  }

  /**
   * A row's foreign keys are checked after the triggers of the rows before it, which may supply its
   * parent or fail first. That matters only if a parent is missing now.
   */
  private void requireParents(Transaction transaction, int position) {
    try {
      transaction.checkForeignKeys(position, transaction.position(), Transaction.Due.STATEMENT);
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.FOREIGN_KEY_VIOLATION) {
        throw failure;
      }
      acted = position;
      after.fire(
          _ -> {},
          written -> {
            transaction.checkForeignKeys(acted, written, Transaction.Due.STATEMENT);
            acted = written;
          });
    }
  }

  @Override
  public void finish() {
    after.fire(_ -> {}, _ -> {});
  }

  @Override
  public void close() {
    after.close();
  }
}
