package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The triggers of one modification. BEFORE triggers fire at once. The changed rows are kept, in a
 * temporary file if need be, until all are written; then the AFTER triggers for rows fire, and last
 * those for the statement. Confined to the statement's thread.
 *
 * <p>A row that an UPDATE moves to another partition fires the row triggers for DELETE and INSERT
 * after those of BEFORE UPDATE, and none of AFTER UPDATE.
 */
final class TriggerQueue implements Triggers {
  private final RoutineRunner routines;
  private final RoutineHost host;
  private final Map<Long, List<TriggerDefinition>> enabled = new HashMap<>();
  private final Map<Key, Queued> queued = new LinkedHashMap<>();

  private final Map<Long, Optional<RowMovement>> movements = new HashMap<>();

  /** A kind of change; {@code ofMoves} if it is one half of moving rows between partitions. */
  private record Key(long tableId, Event event, boolean ofMoves) {}

  /**
   * The rows of one kind of change of a table, with the triggers that it fires.
   *
   * @param moved the positions of the kept rows that have changed their partition
   */
  private record Queued(
      Change change, List<TriggerDefinition> triggers, Rows oldRows, Rows newRows, BitSet moved) {
    List<TriggerDefinition> of(boolean before, boolean eachRow) {
      return triggers.stream()
          .filter(each -> each.before() == before && each.eachRow() == eachRow)
          .toList();
    }

    boolean keepsRows() {
      return triggers.stream()
          .anyMatch(each ->
              !each.before()
                  && (each.eachRow()
                      || each.traits().oldTable() != null
                      || each.traits().newTable() != null));
    }

    TriggerCall call(
        TriggerDefinition trigger,
        @Nullable Object @Nullable [] oldRow,
        @Nullable Object @Nullable [] newRow) {
      return new TriggerCall(trigger, change.table(), change.event(), oldRow, newRow);
    }
  }

  TriggerQueue(RoutineRunner routines, RoutineHost host) {
    this.routines = routines;
    this.host = host;
  }

  private List<TriggerDefinition> enabled(TableDefinition table) {
    return enabled.computeIfAbsent(
        table.id(),
        id ->
            host.transaction().catalog().triggersOf(id).stream()
                .filter(trigger -> trigger.fires(host.isReplica()))
                .toList());
  }

  @Override
  public boolean concern(TableDefinition table) {
    return !enabled(table).isEmpty();
  }

  @Override
  public boolean accessTablesBefore(Change change) {
    Catalog catalog = host.transaction().catalog();
    return enabled(change.table()).stream()
        .filter(trigger -> trigger.before() && trigger.eachRow() && fires(trigger, change))
        .anyMatch(trigger -> TriggerFunctions.mayAccessTables(trigger, catalog));
  }

  @Override
  public void begin(Change change) {
    var unused = queue(change);
  }

  private Queued queue(Change change) {
    return queue(change, false);
  }

  private Queued queue(Change change, boolean ofMoves) {
    TableDefinition table = change.table();
    Key key = new Key(table.id(), change.event(), ofMoves);
    Queued queue = queued.get(key);
    if (queue == null) {
      DeclaredType.Row type =
          new DeclaredType.Row(
              table.columns().stream()
                  .map(column -> new DeclaredType.Field(column.name(), column.type()))
                  .toList());
      queue =
          new Queued(
              change,
              enabled(table).stream()
                  .filter(trigger -> fires(trigger, change) && (trigger.eachRow() || !ofMoves))
                  .toList(),
              new Rows(type, context()),
              new Rows(type, context()),
              new BitSet());
      queued.put(key, queue);
      for (TriggerDefinition trigger : queue.of(true, false)) {
        fire(queue.call(trigger, null, null), Map.of());
      }
    }
    return queue;
  }

  /** The DELETE or the INSERT of the rows that an UPDATE moves. */
  private Queued half(Queued update, Event event) {
    return queue(Change.of(update.change().table(), event), true);
  }

  private static boolean fires(TriggerDefinition trigger, Change change) {
    boolean named =
        trigger.eachRow()
            || trigger.traits().partitionId() == 0
            || trigger.traits().partitionId() == change.partitionId();
    return named
        && trigger.events().contains(change.event())
        && (change.event() != Event.UPDATE
            || trigger.columns().isEmpty()
            || trigger.columns().stream()
                .anyMatch(
                    column -> change.assigned().contains(change.table().columnOrdinal(column))));
  }

  private ExecutionContext context() {
    return host.execution(new @Nullable Object[0]);
  }

  @Override
  public Passed beforeInsert(TableDefinition table, Batch rows) {
    return rows.size() == 0 || !concern(table)
        ? new Passed(null, rows)
        : before(queue(Change.of(table, Event.INSERT)), null, rows);
  }

  @Override
  public void inserted(TableDefinition table, Batch rows) {
    if (concern(table)
        && queue(Change.of(table, Event.INSERT)) instanceof Queued queue
        && queue.keepsRows()) {
      queue.newRows().add(rows);
    }
  }

  @Override
  public Passed update(Change change, long[] rowIds, Batch rows) {
    return rows.size() == 0 || !concern(change.table())
        ? new Passed(null, rows)
        : changed(queue(change), rowIds, rows);
  }

  @Override
  public long[] delete(TableDefinition table, long[] rowIds) {
    if (!concern(table)) {
      return rowIds;
    }
    Queued queue = queue(Change.of(table, Event.DELETE));
    int[] ordinals = IntStream.range(0, table.columns().size()).toArray();
    return host
        .transaction()
        .read(table)
        .batches(rowIds, rowIds.length, ordinals, new ScanStatistics())
        .stream()
        .flatMapToLong(some -> Arrays.stream(changed(queue, some, null).of(some)))
        .toArray();
  }

  @Override
  public Batch instead(Change change, @Nullable Batch old, @Nullable Batch rows) {
    return before(queue(change), old, rows).rows();
  }

  private Passed changed(Queued queue, long[] rowIds, @Nullable Batch rows) {
    TableDefinition table = queue.change().table();
    // A trigger must see the row that is really replaced, and take its own locks after that of the
    // row.
    host.transaction().lockForWrite(table, rowIds, rows == null);
    Batch old =
        host.transaction()
            .read(table)
            .fetch(
                rowIds,
                rowIds.length,
                IntStream.range(0, table.columns().size()).toArray(),
                new ScanStatistics());
    Passed passed = before(queue, old, rows);
    Batch replaced = passed.positions() instanceof int[] left ? old.select(left, left.length) : old;
    if (rows != null
        && movement(queue.change()).orElse(null) instanceof RowMovement movement
        && movement.find(replaced, passed.rows()) instanceof BitSet moving
        && !moving.isEmpty()) {
      return move(queue, rowIds, replaced, passed, moving);
    }
    if (queue.keepsRows()) {
      queue.oldRows().add(replaced);
      if (rows != null) {
        queue.newRows().add(passed.rows());
      }
    }
    return passed;
  }

  /** Empty if it makes no difference to any trigger whether the rows of an UPDATE move. */
  private Optional<RowMovement> movement(Change update) {
    TableDefinition table = update.table();
    if (table.partitioning() == null) {
      return Optional.empty();
    }
    return movements.computeIfAbsent(
        table.id(),
        _ ->
            enabled(table).stream()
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
   */
  private Passed move(Queued update, long[] rowIds, Batch old, Passed passed, BitSet moving) {
    Queued deletes = half(update, Event.DELETE);
    List<Batch> written = new ArrayList<>(List.of(old.select(new int[0], 0)));
    IntStream.Builder positions = IntStream.builder();
    LongStream.Builder vanished = LongStream.builder();
    for (int i = 0; i < old.size(); i++) {
      int position = passed.positions() instanceof int[] left ? left[i] : i;
      Batch oldRow = old.select(new int[] {i}, 1);
      Batch newRow = passed.rows().select(new int[] {i}, 1);
      if (moving.get(i)) {
        if (before(deletes, oldRow, null).rows().size() == 0) {
          continue;
        }
        newRow = before(half(update, Event.INSERT), null, newRow).rows();
        if (newRow.size() == 0) {
          deletes.oldRows().add(oldRow);
          vanished.add(rowIds[position]);
          continue;
        }
        update.moved().set(Math.toIntExact(update.oldRows().count()));
      }
      update.oldRows().add(oldRow);
      update.newRows().add(newRow);
      positions.add(position);
      written.add(newRow);
    }
    List<DataType> types =
        update.change().table().columns().stream().map(ColumnDefinition::type).toList();
    return new Passed(
        positions.build().toArray(), Columns.concat(written, types), vanished.build().toArray());
  }

  /**
   * Fires the BEFORE triggers for each row, in the order of their names; each gets the row of the
   * one before.
   */
  private Passed before(Queued queue, @Nullable Batch old, @Nullable Batch rows) {
    Batch subject = rows == null ? requireNonNull(old) : rows;
    List<TriggerDefinition> triggers = queue.of(true, true);
    if (triggers.isEmpty()) {
      return new Passed(null, subject);
    }
    TableDefinition table = queue.change().table();
    List<ColumnBuilder> columns =
        table.columns().stream().map(column -> new ColumnBuilder(column.type())).toList();
    Set<Integer> changed = new TreeSet<>();
    IntStream.Builder passed = IntStream.builder();
    for (int row = 0; row < subject.size(); row++) {
      @Nullable Object[] values = Row.values(subject, row);
      TriggerCall call =
          queue.call(
              triggers.getFirst(),
              old == null ? null : Row.values(old, row),
              rows == null ? null : values);
      if (passes(call, triggers, changed)) {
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
    RowRules.Change rules = new RowRules.Change(table, List.copyOf(changed), false);
    boolean computes =
        !changed.isEmpty() && table.columns().stream().anyMatch(ColumnDefinition::isGenerated);
    return new Passed(
        positions, computes ? host.rowRules().apply(host.transaction(), rules, result) : result);
  }

  /**
   * Whether no trigger returns NULL for a row. The new row takes the values that they return.
   *
   * @param changed takes the ordinals of the columns that get other values
   */
  private boolean passes(TriggerCall row, List<TriggerDefinition> triggers, Set<Integer> changed) {
    int[] ordinals = TriggerVariables.ordinals(row.table());
    @Nullable Object[] values = row.newRow();
    for (TriggerDefinition trigger : triggers) {
      TriggerCall call = new TriggerCall(trigger, row.table(), row.event(), row.oldRow(), values);
      if (!routines.applies(call)) {
        continue;
      }
      Row returned = routines.fire(call, Map.of());
      if (returned == null) {
        return false;
      }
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

  @Override
  public void completeStatement(Transaction transaction, int position) {
    RowRules rules = host.rowRules();
    transaction.setRowRules(
        new RowRules() {
          @Override
          public Batch apply(Transaction same, RowRules.Change change, Batch rows) {
            return rules.apply(same, change, rows);
          }

          @Override
          public void update(Transaction same, RowRules.Change change, long[] rowIds, Batch rows) {
            Passed passed =
                TriggerQueue.this.update(
                    new Triggers.Change(change.table(), Event.UPDATE, change.columns()),
                    rowIds,
                    rows);
            requireAll(passed.rows().size(), rowIds, change.table());
            same.setRowRules(this); // The statements of a trigger have set their own.
            rules.update(
                same,
                change,
                rowIds,
                passed.positions() == null
                    ? rows
                    : rules.apply(
                        same,
                        new RowRules.Change(change.table(), List.of(), false),
                        passed.rows()));
          }

          @Override
          public void delete(Transaction same, TableDefinition table, long[] rowIds) {
            requireAll(TriggerQueue.this.delete(table, rowIds).length, rowIds, table);
            same.setRowRules(this);
            rules.delete(same, table, rowIds);
          }
        });
    try {
      transaction.completeStatement(position);
    } finally {
      transaction.setRowRules(rules);
    }
  }

  private static void requireAll(int passed, long[] rowIds, TableDefinition table) {
    if (passed < rowIds.length) {
      throw new DatabaseException(
          SqlState.FOREIGN_KEY_VIOLATION,
          "a trigger of table "
              + table.name()
              + " keeps a row that a foreign key must change or delete");
    }
  }

  @Override
  public void finish() {
    for (Queued queue : queued.values()) {
      List<TriggerDefinition> triggers = queue.of(false, true);
      long count =
          triggers.isEmpty() && queue.moved().isEmpty()
              ? 0
              : Math.max(queue.oldRows().count(), queue.newRows().count());
      for (long i = 0; i < count; i++) {
        Row old = queue.oldRows().next();
        Row now = queue.newRows().next();
        if (i < queue.moved().length() && queue.moved().get((int) i)) {
          afterRow(half(queue, Event.DELETE), old, null);
          afterRow(half(queue, Event.INSERT), null, now);
        } else {
          afterRow(queue, old, now);
        }
      }
    }
    for (Queued queue : List.copyOf(queued.values()).reversed()) {
      queue.of(false, false).forEach(trigger -> after(queue, queue.call(trigger, null, null)));
    }
  }

  private void afterRow(Queued queue, @Nullable Row old, @Nullable Row now) {
    for (TriggerDefinition trigger : queue.of(false, true)) {
      after(
          queue,
          queue.call(
              trigger, old == null ? null : old.values(), now == null ? null : now.values()));
    }
  }

  private void after(Queued queue, TriggerCall call) {
    Map<String, Rows> tables = new HashMap<>();
    try {
      if (call.trigger().traits().oldTable() instanceof String name) {
        tables.put(name, visible(queue.oldRows(), call.table()));
      }
      if (call.trigger().traits().newTable() instanceof String name) {
        tables.put(name, visible(queue.newRows(), call.table()));
      }
      fire(call, tables);
    } finally {
      tables.values().forEach(Rows::close);
    }
  }

  private Rows visible(Rows rows, TableDefinition table) {
    Rows visible = new Rows(DeclaredType.Row.of(table), context());
    int[] ordinals = TriggerVariables.ordinals(table);
    try (BatchCursor cursor = rows.all().read()) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        visible.add(batch.project(ordinals));
      }
    }
    return visible;
  }

  private void fire(TriggerCall call, Map<String, Rows> tables) {
    if (!routines.applies(call)) {
      return;
    }
    if (call.isDeferred(host.transaction())) {
      host.defer(call);
    } else {
      var unused = routines.fire(call, tables);
    }
  }

  @Override
  public void close() {
    for (Queued queue : queued.values()) {
      queue.oldRows().close();
      queue.newRows().close();
    }
  }
}
