package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.SharedValues;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A chunk of a transaction's own rows as a block. It has one writer, the transaction's thread. */
final class OwnBlock implements RowBlock {
  private final DeltaChunk chunk;

  /** Null until a row shares a value. */
  private @Nullable SharedValues shared;

  private long sharedBytes;

  OwnBlock(DeltaChunk chunk) {
    this.chunk = chunk;
  }

  /** Notes that rows will be appended which share so many bytes with committed rows. */
  void share(SharedValues values, long bytes) {
    shared = values;
    sharedBytes += bytes;
  }

  /** The size of the values that its rows share. */
  long sharedBytes() {
    return sharedBytes;
  }

  @Override
  public int rows() {
    return chunk.count();
  }

  @Override
  public ColumnVector column(int columnId, DataType type, int rows) {
    return chunk.shares(columnId)
        ? requireNonNull(shared).column(this, columnId, type, rows)
        : chunk.column(columnId, type, rows);
  }

  @Override
  public ColumnVector values(int columnId, DataType type, int[] positions, int count) {
    return chunk.shares(columnId)
        ? requireNonNull(shared).values(this, chunk, columnId, type, positions, count)
        : RowBlock.super.values(columnId, type, positions, count);
  }

  @Override
  public IntUnaryOperator valueSizes(int columnId, DataType type) {
    return chunk.shares(columnId)
        ? requireNonNull(shared).sizes(this, chunk, columnId, type)
        : chunk.valueSizes(columnId, type);
  }

  @Override
  public @Nullable LongColumn origins(int columnId) {
    return chunk.shares(columnId) ? chunk.origins(columnId) : null;
  }

  @Override
  public boolean isResident(int[] columnIds) {
    return chunk.stored() == null;
  }

  @Override
  public boolean has(int columnId) {
    return chunk.has(columnId);
  }

  @Override
  public @Nullable ColumnVector residentColumn(int columnId, DataType type) {
    return chunk.shares(columnId) ? null : chunk.column(columnId, type, chunk.count());
  }

  @Override
  public Tier tier() {
    return Tier.HOT;
  }
}
