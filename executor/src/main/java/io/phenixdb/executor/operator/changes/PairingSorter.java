package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.sort.ExternalSorter;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A stable external sort of the entries of {@link ChangePairs}. Confined to one thread. */
final class PairingSorter implements AutoCloseable {
  private static final List<DataType> TYPES =
      List.of(DataType.VARCHAR, DataType.BIGINT, DataType.VARCHAR);
  private static final int KEY = 0;
  private static final int POSITION = 1;
  private static final int BEFORE = 2;

  private final ExternalSorter sorter;
  private final ColumnBuilder keys = new ColumnBuilder(TYPES.get(KEY));
  private final ColumnBuilder positions = new ColumnBuilder(TYPES.get(POSITION));
  private final ColumnBuilder befores = new ColumnBuilder(TYPES.get(BEFORE));
  private @Nullable BatchCursor sorted;
  private @Nullable Batch batch;
  private int nextRow;

  /**
   * A row of a commit.
   *
   * @param position counts the removed rows, and then the added ones
   * @param before what is kept of a removed row
   */
  record Entry(String key, long position, @Nullable String before) {}

  private PairingSorter(Object operator, int column, ExecutionContext context) {
    RowComparator order = new RowComparator(List.of(new SortKey(column, false, false)), TYPES);
    this.sorter = new ExternalSorter(operator, order, TYPES, context);
  }

  static PairingSorter byKey(Object operator, ExecutionContext context) {
    return new PairingSorter(operator, KEY, context);
  }

  static PairingSorter byPosition(Object operator, ExecutionContext context) {
    return new PairingSorter(operator, POSITION, context);
  }

  void add(Entry entry) {
    keys.appendString(entry.key());
    positions.appendLong(entry.position());
    befores.appendStringOrNull(entry.before());
    if (keys.size() == Batch.TARGET_ROWS
        || keys.sizeBytes() + befores.sizeBytes() >= Batch.TARGET_BYTES) {
      flush();
    }
  }

  private void flush() {
    if (keys.size() > 0) {
      sorter.add(Batch.of(keys.size(), keys.build(), positions.build(), befores.build()));
    }
  }

  /** The next entry in order, or null after the last one. The first call ends the input. */
  @Nullable Entry next() {
    if (sorted == null) {
      flush();
      sorted = sorter.finish();
    }
    while (batch == null || nextRow == batch.size()) {
      Batch more = sorted.next();
      if (more == null) {
        return null;
      }
      batch = Columns.dense(more);
      nextRow = 0;
    }
    int row = nextRow++;
    BytesColumn before = (BytesColumn) batch.column(BEFORE);
    return new Entry(
        ((BytesColumn) batch.column(KEY)).string(row),
        ((LongColumn) batch.column(POSITION)).get(row),
        before.isNull(row) ? null : before.string(row));
  }

  @Override
  public void close() {
    sorter.close();
  }
}
