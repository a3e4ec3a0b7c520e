package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A statement's copy of an element table, in memory. Its row ids count from 1, and it has no keys
 * or indexes. Immutable.
 */
final class CopiedTable implements TableReader {
  private final TableDefinition table;
  private final List<Batch> batches = new ArrayList<>();

  /** By row id: the position of its batch in the upper half, and of its row in the lower. */
  private final long[] places;

  /** Reads a working table, whose last column has the row ids. */
  private CopiedTable(TableDefinition table, MaterializedRows rows, Buffer buffer) {
    this.table = table;
    buffer.add(rows.size() * Long.BYTES);
    this.places = new long[Math.toIntExact(rows.size() + 1)];
    try (BatchCursor cursor = rows.read()) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        buffer.add(batch);
        LongColumn rowIds = (LongColumn) batch.column(table.columns().size());
        for (int row = 0; row < batch.size(); row++) {
          places[(int) rowIds.get(row)] = ((long) batches.size() << Integer.SIZE) | row;
        }
        batches.add(Columns.dense(batch));
      }
    }
  }

  /** Whether a table id is that of a copy: the negated number of its working table. */
  static boolean isCopy(long tableId) {
    return tableId < 0;
  }

  static MaterializedRows rowsOf(long tableId, ExecutionContext context) {
    return Objects.requireNonNull(context.workingTable(PhysicalPlan.WorkingTable.kept(-tableId)));
  }

  static CopiedTable load(TableDefinition table, ExecutionContext context) {
    MaterializedRows rows = rowsOf(table.id(), context);
    return rows.derived(CopiedTable.class, buffer -> new CopiedTable(table, rows, buffer));
  }

  /** A copy that has been loaded. */
  static CopiedTable of(long tableId, ExecutionContext context) {
    return rowsOf(tableId, context)
        .derived(
            CopiedTable.class,
            _ -> {
              throw new IllegalStateException(
                  "the graph of table " + tableId + " has not been read");
            });
  }

  /** Passes on some columns of all rows with their ids, in the order of those. */
  void forEachBatch(int[] columns, BiConsumer<long[], Batch> consumer) {
    for (long first = 1; first < places.length; first += Batch.TARGET_ROWS) {
      long[] rowIds = batchFrom(first);
      consumer.accept(rowIds, rows(rowIds, rowIds.length, columns));
    }
  }

  private long[] batchFrom(long first) {
    return LongStream.range(first, Math.min(places.length, first + Batch.TARGET_ROWS)).toArray();
  }

  private Batch rows(long[] rowIds, int count, int[] columns) {
    return Batch.of(
        count, Arrays.stream(columns).mapToObj(column -> column(rowIds, count, column)).toList());
  }

  private ColumnVector column(long[] rowIds, int count, int column) {
    if (column == ScanRequest.ROW_ID) {
      return new LongColumn(DataType.BIGINT, Arrays.copyOf(rowIds, count), null, count);
    }
    ColumnBuilder values = new ColumnBuilder(table.columns().get(column).type(), count);
    for (int i = 0; i < count; i++) {
      long place = places[(int) rowIds[i]];
      values.appendFrom(batches.get((int) (place >>> Integer.SIZE)).column(column), (int) place);
    }
    return values.build();
  }

  @Override
  public TableDefinition table() {
    return table;
  }

  @Override
  public BatchCursor scan(ScanRequest request, ScanStatistics statistics) {
    return new BatchCursor() {
      private long next = Math.max(1, request.firstRowId());

      @Override
      public @Nullable Batch next() {
        long[] rowIds = batchFrom(next);
        next += rowIds.length;
        return rowIds.length == 0 ? null : rows(rowIds, rowIds.length, request.columns());
      }

      @Override
      public void close() {
        next = places.length;
      }
    };
  }

  @Override
  public Batch fetch(long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return rows(rowIds, count, columns);
  }

  @Override
  public int @Nullable [] rowSizes(
      long[] rowIds, int count, int[] columns, ScanStatistics statistics) {
    return null; // all rows are in memory already
  }

  @Override
  public long version() {
    return 0;
  }

  @Override
  public boolean visible(long rowId) {
    return rowId > 0 && rowId < places.length;
  }

  @Override
  public Tier tier(long rowId) {
    return Tier.HOT;
  }

  @Override
  public long estimatedRows() {
    return places.length - 1L;
  }

  @Override
  public List<TierUsage> tierUsage() {
    return List.of();
  }

  @Override
  public void lookup(int key, Batch keys, long[] rowIds) {
    throw noIndex();
  }

  @Override
  public long lookupLong(int key, long value) {
    throw noIndex();
  }

  @Override
  public long[] lookupAll(LookupIndex index, Batch keys, int row) {
    throw noIndex();
  }

  @Override
  public IndexCursor scanIndex(LookupIndex index, List<KeyRange> ranges, boolean descending) {
    throw noIndex();
  }

  @Override
  public long estimatedRows(LookupIndex index, List<KeyRange> ranges) {
    throw noIndex();
  }

  private IllegalArgumentException noIndex() {
    return new IllegalArgumentException("the copy of " + table.name() + " has no key or index");
  }
}
