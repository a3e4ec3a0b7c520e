package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.error.Violation;
import io.phenixdb.storage.index.key.KeyCursor;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keys WITHOUT OVERLAPS: of the rows that agree in some columns, no two hold at the same time. They
 * are checked at the end of a statement, which may move periods past each other, and again at the
 * commit against what others have committed meanwhile. Stateless.
 */
final class PeriodKeys {
  /** The rows that are checked together, since a lookup may call other nodes. */
  private static final int CHECKED_ROWS = 256;

  private PeriodKeys() {}

  /** Whether a table has any. */
  static boolean areOn(TableDefinition table) {
    return table.validTime() != null && !table.validTime().keys().isEmpty();
  }

  /** Whether rows on different shards can violate one of a table. */
  static boolean spanShards(ConstraintScope scope, TableDefinition table) {
    return table.validTime() instanceof ValidTime time
        && time.keys().stream()
            .anyMatch(key -> !scope.isColocated(table, keyColumns(ordinals(table, time, key))));
  }

  /** The key's columns, then the start and the end of the period, by their ordinals. */
  private static int[] ordinals(TableDefinition table, ValidTime time, ValidTime.Key key) {
    return time.intervalIndex(table, key).columns().stream().mapToInt(Integer::intValue).toArray();
  }

  private static List<Integer> keyColumns(int[] ordinals) {
    return Arrays.stream(ordinals, 0, ordinals.length - 2).boxed().toList();
  }

  /**
   * Checks the rows that a statement has written.
   *
   * @param position where the statement began
   * @throws DatabaseException 23P01
   */
  static void complete(LockingTransaction transaction, int position) {
    WriteSet writes = transaction.writeSet();
    for (int i = position; i < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Inserted inserted) {
        TableDefinition table = writes.catalog().table(inserted.table().tableId());
        if (table != null && areOn(table) && !transaction.scope().isCopy(table)) {
          ValidTime time = Objects.requireNonNull(table.validTime());
          time.keys().forEach(key -> check(transaction, table, time, key, inserted));
        }
      }
    }
  }

  private static void check(
      LockingTransaction transaction,
      TableDefinition table,
      ValidTime time,
      ValidTime.Key key,
      Operation.Inserted inserted) {
    int[] ordinals = ordinals(table, time, key);
    ConstraintScope scope = transaction.scopeOf(table, keyColumns(ordinals));
    Neighbours neighbours = new Neighbours(scope, table, key);
    long[] written = inserted.standingRowIds();
    for (int from = 0; from < written.length; from += CHECKED_ROWS) {
      long[] own = Arrays.copyOfRange(written, from, Math.min(written.length, from + CHECKED_ROWS));
      Batch rows = transaction.reader(table).fetch(own, own.length, ordinals, new ScanStatistics());
      boolean local = scope instanceof LocalScope;
      if (local) {
        lock(transaction, table, key, keyColumns(ordinals), rows);
      }
      long[][] sameKey =
          local && transaction.actsOnLatestRows()
              ? neighbours.latest(transaction, rows)
              : neighbours.inSnapshot(rows);

      requireApart(
          scope.rows().reader(table),
          key,
          Arrays.stream(own).map(scope::rowId).toArray(),
          rows,
          sameKey);
    }
  }

  /** Takes the locks of all rows that a transaction has written to a table. */
  static void lockAll(LockingTransaction transaction, TableWriteSet own) {
    if (transaction.writeSet().catalog().table(own.tableId()) instanceof TableDefinition table
        && table.validTime() instanceof ValidTime time) {
      for (ValidTime.Key key : time.keys()) {
        int[] ordinals = ordinals(table, time, key);
        for (int i = 0; i < own.chunkCount(); i++) {
          if (own.standingValues(i, table, ordinals) instanceof Batch rows) {
            lock(transaction, table, key, keyColumns(ordinals), rows);
          }
        }
      }
    }
  }

  /** Checks some rows of a scope against a new key. */
  static void checkRows(
      ConstraintScope scope, TableDefinition table, ValidTime.Key key, long[] rowIds) {
    int[] ordinals = ordinals(table, Objects.requireNonNull(table.validTime()), key);
    TableReader reader = scope.rows().reader(table);
    Neighbours neighbours = new Neighbours(scope, table, key);
    for (int from = 0; from < rowIds.length; from += CHECKED_ROWS) {
      long[] some = Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + CHECKED_ROWS));
      Batch rows = reader.peek(some, some.length, ordinals, new ScanStatistics());
      requireApart(reader, key, some, rows, neighbours.inSnapshot(rows));
    }
  }

  private static Batch withoutPeriod(Batch rows) {
    return rows.project(IntStream.range(0, rows.width() - 2).toArray());
  }

  /** Compares each row, given as its key and period, with the others that have its key. */
  private static void requireApart(
      TableReader reader, ValidTime.Key key, long[] rowIds, Batch rows, long[][] sameKey) {
    TableDefinition table = reader.table();
    ValidTime time = Objects.requireNonNull(table.validTime());
    int[] period = {table.ordinalOf(time.startColumnId()), table.ordinalOf(time.endColumnId())};
    long[] others =
        Arrays.stream(sameKey).flatMapToLong(Arrays::stream).distinct().sorted().toArray();
    Batch periods = reader.fetch(others, others.length, period, new ScanStatistics());
    ColumnVector[] values = TransactionReader.columns(rows);
    for (int row = 0; row < rowIds.length; row++) {
      for (long other : sameKey[row]) {
        if (other != rowIds[row]
            && !ForeignKeys.anyNull(values, row)
            && overlap(
                values,
                row,
                periods.column(0),
                periods.column(1),
                Arrays.binarySearch(others, other))) {
          throw violation(
              table,
              key.name(),
              KeyText.of(
                  TransactionReader.columns(withoutPeriod(rows).select(new int[] {row}, 1)), 0),
              null);
        }
      }
    }
  }

  private record Validity(long start, long end) implements OverlapLocks.Extent {
    @Override
    public boolean conflictsWith(OverlapLocks.Extent extent) {
      return extent instanceof Validity other && start < other.end && other.start < end;
    }
  }

  /**
   * Waits for open transactions with overlapping rows. The rows have the key's columns and then the
   * period.
   */
  private static void lock(
      LockingTransaction transaction,
      TableDefinition table,
      ValidTime.Key key,
      List<Integer> ordinals,
      Batch rows) {
    ColumnVector[] values = TransactionReader.columns(rows);
    LongColumn starts = (LongColumn) values[ordinals.size()];
    LongColumn ends = (LongColumn) values[ordinals.size() + 1];
    for (int row = 0; row < rows.size(); row++) {
      if (!ForeignKeys.anyNull(values, row)) {
        transaction
            .keyLocks()
            .overlaps()
            .take(
                OverlapLocks.Group.of(table, key.name(), ordinals, values, row),
                new Validity(starts.get(row), ends.get(row)));
      }
    }
  }

  /**
   * For rows that are given as key and period, finds the rows with the same key that may overlap.
   */
  private static final class Neighbours {
    private final ConstraintScope scope;
    private final TableDefinition table;
    private final List<Integer> keyColumns;
    private final KeyProbe probe;

    Neighbours(ConstraintScope scope, TableDefinition table, ValidTime.Key key) {
      this.scope = scope;
      this.table = table;
      this.keyColumns = key.columnIds().stream().map(table::ordinalOf).toList();
      this.probe = new KeyProbe(intervalIndex(table, key));
    }

    /** Other shards cannot be asked for an interval, so they return all rows with the key. */
    long[][] inSnapshot(Batch rows) {
      return scope.rows().reader(table) instanceof TransactionReader reader
          ? search(reader, rows, reader::visible)
          : scope.rows().lookup(table, keyColumns).findAll(withoutPeriod(rows));
    }

    long[][] latest(LockingTransaction transaction, Batch rows) {
      TransactionReader reader = transaction.reader(table);
      LatestRows committed = new LatestRows(transaction, reader, probe);
      committed.advance();
      return search(reader, rows, id -> id < 0 ? reader.visible(id) : committed.test(id));
    }

    private long[][] search(TransactionReader reader, Batch rows, LongPredicate counts) {
      ColumnVector[] values = TransactionReader.columns(rows);
      return IntStream.range(0, rows.size())
          .mapToObj(row ->
              reader.scanIndex(probe, near(probe.columns, values, row), false, counts).rest())
          .toArray(long[][]::new);
    }
  }

  private static IndexColumns intervalIndex(TableDefinition table, ValidTime.Key key) {
    return new IndexColumns(
        table, Objects.requireNonNull(table.validTime()).intervalIndex(table, key));
  }

  private static List<KeyRange> near(IndexColumns index, ColumnVector[] values, int row) {
    return ForeignKeys.anyNull(values, row) ? List.of() : index.overlapping(values, row);
  }

  /** Checks what a transaction is about to commit against the latest committed rows. */
  static void validate(DatabaseState state, TableWriteSet own, TableDefinition table) {
    ValidTime time = Objects.requireNonNull(table.validTime());
    TableStore store = state.table(own.tableId());
    for (ValidTime.Key key : time.keys()) {
      int[] ordinals = ordinals(table, time, key);
      StoredIndex index = store == null ? null : store.keys().find(intervalIndex(table, key));
      if (store == null || index == null) {
        continue;
      }
      ColumnSelection period =
          ColumnSelection.of(
              table, new int[] {ordinals[ordinals.length - 2], ordinals[ordinals.length - 1]});

      for (int i = 0; i < own.chunkCount(); i++) {
        Batch rows = own.standingValues(i, table, ordinals);
        for (int at = 0; rows != null && at < rows.size(); at++) {
          int row = at;
          ColumnVector[] values = rows.columns();
          LongPredicate conflicts =
              id ->
                  store.standing(id)
                      && !own.hasEnded(id)
                      && overlaps(store, period, id, values, row);
          if (new KeyCursor(
                      index.index().ordered(),
                      null,
                      near(index.columns(), values, row),
                      false,
                      conflicts)
                  .rest()
                  .length
              > 0) {
            throw violation(
                table, key.name(), KeyText.of(Arrays.copyOf(values, values.length - 2), 0), null);
          }
        }
      }
    }
  }

  private static boolean overlaps(
      TableStore store, ColumnSelection period, long rowId, ColumnVector[] values, int row) {
    TableStore.Place place = store.place(rowId);
    Batch other =
        period.gather(
            new RowBlock[] {place.block()}, new int[] {place.offset()}, new long[] {rowId}, 1);
    return overlap(values, row, other.column(0), other.column(1), 0);
  }

  /** Whether the period in the last two columns of a row has a moment in common with another. */
  private static boolean overlap(
      ColumnVector[] values, int row, ColumnVector starts, ColumnVector ends, int other) {
    LongColumn start = (LongColumn) values[values.length - 2];
    LongColumn end = (LongColumn) values[values.length - 1];
    return start.get(row) < ((LongColumn) ends).get(other)
        && ((LongColumn) starts).get(other) < end.get(row);
  }

  static DatabaseException violation(
      TableDefinition table, String key, String values, @Nullable DatabaseException cause) {
    return new DatabaseException(
            SqlState.EXCLUSION_VIOLATION,
            "two rows of table "
                + table.name()
                + " with the key "
                + values
                + " would hold at the same time (key "
                + key
                + " WITHOUT OVERLAPS)",
            cause)
        .about(new ErrorSubject(table.name().schema(), table.name().name(), "", key))
        .worded(Violation.of("conflicting key value violates exclusion constraint \"" + key + '"'));
  }
}
