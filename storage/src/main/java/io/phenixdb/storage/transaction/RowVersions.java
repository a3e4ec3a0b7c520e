package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The history of one table, as a transaction writes it.
 *
 * <ol>
 *   <li>New rows begin {@link SystemVersioning#FOREVER} until the transaction commits.
 *   <li>A row that ends is copied to the {@link HistoryTable} if it was committed: what the
 *       transaction itself has made and replaced leaves no trace. The copy ends FOREVER, too.
 *   <li>{@link CommitTimes} puts the time of the commit in the place of both.
 * </ol>
 *
 * <p>A transaction that queries the past therefore sees only committed versions. An update that
 * changes no value, as row locks and checks of new constraints are, begins no version. Confined to
 * the transaction's thread.
 */
final class RowVersions {

  /** How far the clock of the machine that wrote a version may have been ahead of this one. */
  private static final long CLOCK_SKEW_MICROS = 60_000_000;

  private final TransactionView transaction;
  private final TableDefinition table;
  private final int[] ordinals;
  private final int start;
  private final int end;
  private final long historyTableId;

  /** The history of a table that has one. */
  RowVersions(TransactionView transaction, TableDefinition table) {
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    this.transaction = transaction;
    this.table = table;
    this.ordinals = IntStream.range(0, table.columns().size()).toArray();
    this.start = table.ordinalOf(versioning.startColumnId());
    this.end = table.ordinalOf(versioning.endColumnId());
    this.historyTableId = versioning.historyTableId();
  }

  /**
   * What an update does.
   *
   * @param rows the new versions
   * @param ended old versions that go to the history
   */
  record Replacement(Batch rows, Batch ended) {}

  /** New rows, which have not begun yet. */
  Batch begin(Batch rows) {
    long[] starts = new long[rows.size()];
    Arrays.fill(starts, SystemVersioning.FOREVER);
    return timed(rows, starts);
  }

  private Batch timed(Batch rows, long[] starts) {
    long[] ends = new long[rows.size()];
    Arrays.fill(ends, SystemVersioning.FOREVER);
    ColumnVector[] columns = TransactionReader.columns(rows);
    columns[start] = new LongColumn(table.columns().get(start).type(), starts, null, rows.size());
    columns[end] = new LongColumn(table.columns().get(end).type(), ends, null, rows.size());
    return Batch.of(rows.size(), columns);
  }

  /** Tells new versions of rows that still stand from those that only write them again. */
  Replacement replace(long[] rowIds, Batch rows, BitSet changed) {
    Batch old = fetch(rowIds, rows.size());
    LongColumn oldStarts = (LongColumn) old.column(start);
    long[] starts = new long[rows.size()];
    int[] ended = new int[rows.size()];
    int count = 0;
    for (int row = 0; row < starts.length; row++) {
      boolean differs = differs(old, rows, row, changed);
      starts[row] = differs ? SystemVersioning.FOREVER : oldStarts.get(row);
      if (differs && oldStarts.get(row) != SystemVersioning.FOREVER) {
        ended[count++] = row;
      }
    }
    return new Replacement(timed(rows, starts), old.select(ended, count));
  }

  private boolean differs(Batch old, Batch rows, int row, BitSet changed) {
    for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
      if (i != start
          && i != end
          && !table.columns().get(i).isHidden()
          && !SameValues.at(old.column(i), rows.column(i), row)) {
        return true;
      }
    }
    return false;
  }

  private Batch fetch(long[] rowIds, int count) {
    return transaction.reader(table).fetch(rowIds, count, ordinals, new ScanStatistics());
  }

  /** Copies rows that have just been deleted to the history. */
  void keep(long[] deleted) {
    for (long[] some :
        transaction
            .reader(table)
            .batches(deleted, deleted.length, ordinals, new ScanStatistics())) {
      Batch rows = fetch(some, some.length);
      LongColumn starts = (LongColumn) rows.column(start);
      int[] committed = new int[some.length];
      int count = 0;
      for (int row = 0; row < some.length; row++) {
        if (starts.get(row) != SystemVersioning.FOREVER) {
          committed[count++] = row;
        }
      }
      keep(rows.select(committed, count));
    }
  }

  /**
   * Writes the versions that have ended into the history.
   *
   * @return the others, with the rules of the table applied
   * @throws DatabaseException 22008 for times that no version can have
   */
  Batch load(Batch versions, long nowMicros) {
    LongColumn starts = (LongColumn) versions.column(start);
    LongColumn ends = (LongColumn) versions.column(end);
    long latest = nowMicros + CLOCK_SKEW_MICROS;
    for (int row = 0; row < versions.size(); row++) {
      if (starts.isNull(row)
          || ends.isNull(row)
          || starts.get(row) > Math.min(ends.get(row), latest)
          || (ends.get(row) > latest && ends.get(row) != SystemVersioning.FOREVER)) {
        throw new DatabaseException(
            SqlState.DATETIME_FIELD_OVERFLOW,
            "a version of %s cannot have the times %s: it begins in the past, and ends afterwards in the past or on 9999-12-30"
                .formatted(table.name(), KeyText.of(new ColumnVector[] {starts, ends}, row)));
      }
    }
    int[] ended =
        IntStream.range(0, versions.size()).filter(row -> ends.get(row) <= latest).toArray();
    int[] standing =
        IntStream.range(0, versions.size()).filter(row -> ends.get(row) > latest).toArray();
    keep(versions.select(ended, ended.length));
    Batch current = versions.select(standing, standing.length);
    if (standing.length == 0) {
      return current;
    }
    List<Integer> given =
        Arrays.stream(ordinals)
            .filter(ordinal -> !table.columns().get(ordinal).isGenerated())
            .boxed()
            .toList();
    return transaction.scope().rows().applyRules(new RowRules.Change(table, given, false), current);
  }

  /** Writes old versions into the history. */
  void keep(Batch ended) {
    if (ended.size() > 0) {
      transaction.writeSet().append(historyTableId, table.columnIds(), ended);
    }
  }
}
