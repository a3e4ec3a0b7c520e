package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.delta.StoredColumns;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A page whose rows are in a delta chunk, at the position that their id says. */
final class DeltaPage extends PatchedBlock implements RowPage {
  private final DeltaChunk chunk;
  private final long firstRowId;
  private final SharedValues shared;

  DeltaPage(DeltaChunk chunk, long firstRowId, SharedValues shared) {
    this.shared = shared;
    this.chunk = chunk;
    this.firstRowId = firstRowId;
  }

  DeltaChunk chunk() {
    return chunk;
  }

  long rowId(int position) {
    return firstRowId + position;
  }

  /** Whether some row shares its value of one of these columns. */
  boolean sharesAny(int[] columnIds) {
    for (int columnId : columnIds) {
      if (chunk.shares(columnId)) {
        return true;
      }
    }
    return false;
  }

  @Override
  IntToLongFunction rowIdsByPosition() {
    return this::rowId;
  }

  @Override
  ColumnVector storedValues(int columnId, DataType type, int[] positions, int count) {
    if (chunk.shares(columnId)) {
      return shared.values(this, chunk, columnId, type, positions, count);
    }
    return chunk.has(columnId)
        ? chunk.column(columnId, type, rows()).gather(positions, count)
        : NullColumns.of(type, count);
  }

  static int position(long rowId) {
    return (int) (rowId - 1) & (DeltaChunk.ROWS - 1);
  }

  @Override
  public boolean visible(long rowId, long snapshot) {
    return chunk.visible(position(rowId), snapshot);
  }

  @Override
  public long end(long rowId) {
    return position(rowId) < chunk.count() ? chunk.end(position(rowId)) : 0;
  }

  @Override
  public long begin(long rowId) {
    return position(rowId) < chunk.count() ? chunk.begin(position(rowId)) : Long.MAX_VALUE;
  }

  @Override
  public boolean markEnd(long rowId, long timestamp, long oldest) {
    return position(rowId) < chunk.count() && chunk.end(position(rowId), timestamp, oldest);
  }

  @Override
  public @Nullable RowBlock block(long rowId) {
    return position(rowId) < chunk.count() ? this : null;
  }

  @Override
  public int offset(long rowId) {
    return position(rowId);
  }

  @Override
  public int rows() {
    return chunk.count();
  }

  @Override
  public ColumnVector column(int columnId, DataType type, int rows) {
    if (chunk.shares(columnId)) {
      return shared.column(this, columnId, type, rows);
    }
    return isPatched(columnId)
        ? patchedColumn(columnId, type, rows)
        : chunk.column(columnId, type, rows);
  }

  @Override
  public IntUnaryOperator valueSizes(int columnId, DataType type) {
    if (chunk.shares(columnId)) {
      return shared.sizes(this, chunk, columnId, type);
    }
    return isPatched(columnId) ? patchedSizes(columnId) : chunk.valueSizes(columnId, type);
  }

  @Override
  public @Nullable LongColumn origins(int columnId) {
    return chunk.shares(columnId) ? chunk.origins(columnId) : null;
  }

  @Override
  public boolean isKnownNotNull(int columnId, DataType type, int offset) {
    return chunk.stored() == null
        && !isPatched(columnId)
        && !chunk.column(columnId, type, chunk.count()).isNull(offset);
  }

  @Override
  public boolean isResident(int[] columnIds) {
    return chunk.stored() == null;
  }

  @Override
  public boolean has(int columnId) {
    return chunk.has(columnId) || isPatched(columnId);
  }

  @Override
  public @Nullable ColumnVector residentColumn(int columnId, DataType type) {
    return isPatched(columnId) || chunk.shares(columnId)
        ? null
        : chunk.column(columnId, type, chunk.count());
  }

  @Override
  public long written(int offset) {
    return chunk.begin(offset);
  }

  @Override
  public Tier tier() {
    return Tier.HOT;
  }

  @Override
  VectorBlock storedVectors(int columnId, DataType type) {
    return chunk.stored() instanceof StoredColumns file
        ? file.vectors(columnId, type)
        : (VectorColumn) chunk.column(columnId, type, chunk.count());
  }
}
