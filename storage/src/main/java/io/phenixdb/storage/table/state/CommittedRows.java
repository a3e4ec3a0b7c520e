package io.phenixdb.storage.table.state;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.spi.StoredRows;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The rows of an engine's tables. */
record CommittedRows(LongFunction<@Nullable TableStore> stores) implements StoredRows {

  private TableStore.@Nullable Place find(long tableId, long rowId) {
    TableStore store = stores.apply(tableId);
    return store == null ? null : store.find(rowId);
  }

  @Override
  public @Nullable Tier tier(long tableId, long rowId) {
    TableStore.Place place = find(tableId, rowId);
    return place == null ? null : place.block().tier();
  }

  @Override
  public long coldRows(long tableId) {
    TableStore store = stores.apply(tableId);
    return store == null
        ? 0
        : store.segments().stream()
            .filter(segment -> segment.tier() == Tier.COLD)
            .mapToLong(Segment::rows)
            .sum();
  }

  @Override
  public boolean readVector(
      long tableId, long rowId, int columnId, DataType type, float[] out, int offset) {
    TableStore.Place place = find(tableId, rowId);
    if (place == null) {
      return false;
    }
    RowBlock block = place.block();
    int row = place.offset();
    ColumnVector vectors = block.residentColumn(columnId, type);
    if (vectors == null) {
      vectors = block.values(columnId, type, new int[] {row}, 1);
      row = 0;
    }
    if (vectors.isNull(row)) {
      return false;
    }
    int dimension = type.precision();
    System.arraycopy(((VectorColumn) vectors).values(), row * dimension, out, offset, dimension);
    return true;
  }
}
