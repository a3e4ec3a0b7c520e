package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.VertexKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The key columns of a vertex table, and keys as the vertex directory holds them: one column of
 * layout LONG as its long, anything else encoded as bytes (longs and doubles in 8 bytes, byte
 * strings behind their length). Immutable.
 */
final class KeyColumns {
  private final List<DataType> types;
  private final boolean singleLong;
  private final int[] positions;

  /**
   * Key columns of some types.
   *
   * @throws DatabaseException 0A000 for a VECTOR, an ARRAY or an extended type other than NUMERIC
   */
  KeyColumns(List<DataType> types) {
    this.types = List.copyOf(types);
    for (DataType type : types) {
      if (type.layout() == Layout.VECTOR
          || type.layout() == Layout.ARRAY
          || (type.extension() != null && !type.isNumeric())) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "a graph's key column cannot be of type " + type + "; use a scalar type");
      }
    }
    this.singleLong = types.size() == 1 && types.get(0).layout() == Layout.LONG;
    this.positions = IntStream.range(0, types.size()).toArray();
  }

  /** Where the columns are in a batch of keys alone: 0, 1 and so on. Not to be written. */
  int[] positions() {
    return positions;
  }

  /** Types of the key columns. */
  List<DataType> types() {
    return types;
  }

  /** Whether a key is one long. */
  boolean singleLong() {
    return singleLong;
  }

  /** Whether a key column is NULL in a row; such a row names no vertex. */
  static boolean anyNull(Batch rows, int[] columns, int row) {
    for (int column : columns) {
      if (rows.column(column).isNull(row)) {
        return true;
      }
    }
    return false;
  }

  /** The key of a row when it is a single long. */
  static long longKey(Batch rows, int[] columns, int row) {
    return ((LongColumn) rows.column(columns[0])).get(row);
  }

  /** The encoded key of a row. */
  static VertexKey byteKey(Batch rows, int[] columns, int row) {
    int length = 0;
    for (int column : columns) {
      length +=
          rows.column(column) instanceof BytesColumn bytes ? 4 + length(bytes, row) : Long.BYTES;
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (int column : columns) {
      switch (rows.column(column)) {
        case LongColumn longs -> out.putLong(longs.get(row));
        case DoubleColumn doubles -> out.putLong(Double.doubleToLongBits(doubles.get(row) + 0.0));
        case BytesColumn bytes -> {
          int keyLength = bytes.keyEnd(row) - bytes.start(row);
          out.putInt(length(bytes, row));
          out.put(bytes.bytes(), bytes.start(row), keyLength);
          out.position(out.position() + length(bytes, row) - keyLength);
        }
        case VectorColumn vector -> throw new IllegalStateException(vector.type().toString());
        case ArrayColumn array -> throw new IllegalStateException(array.type().toString());
      }
    }
    return new VertexKey(out.array());
  }

  /** A NUMERIC is held with an empty tail, which is a zero byte, so that 1.0 names the vertex 1. */
  private static int length(BytesColumn column, int row) {
    return column.keyEnd(row) - column.start(row) + (column.type().extension() == null ? 0 : 1);
  }

  /** Compares encoded keys column by column; texts by their bytes. */
  int compare(byte[] one, byte[] other) {
    ByteBuffer left = ByteBuffer.wrap(one);
    ByteBuffer right = ByteBuffer.wrap(other);
    for (DataType type : types) {
      int order =
          switch (type.layout()) {
            case LONG -> Long.compare(left.getLong(), right.getLong());
            case DOUBLE ->
                Double.compare(
                    Double.longBitsToDouble(left.getLong()),
                    Double.longBitsToDouble(right.getLong()));
            case BYTES -> Arrays.compareUnsigned(next(left), next(right));
            case VECTOR, ARRAY -> throw new IllegalStateException(type.toString());
          };
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static byte[] next(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }

  /** Builders of the key columns, for {@link #append}. */
  List<ColumnBuilder> builders() {
    return types.stream().map(ColumnBuilder::new).toList();
  }

  /** Appends an encoded key. */
  static void append(List<ColumnBuilder> builders, byte[] key) {
    ByteBuffer in = ByteBuffer.wrap(key);
    for (ColumnBuilder builder : builders) {
      switch (builder.type().layout()) {
        case LONG -> builder.appendLong(in.getLong());
        case DOUBLE -> builder.appendDouble(Double.longBitsToDouble(in.getLong()));
        case BYTES -> {
          int length = in.getInt();
          builder.appendBytes(key, in.position(), length);
          in.position(in.position() + length);
        }
        case VECTOR, ARRAY -> throw new IllegalStateException(builder.type().toString());
      }
    }
  }

  /** The batch of what was appended. */
  static Batch build(List<ColumnBuilder> builders, int count) {
    return Batch.of(
        count, builders.stream().map(ColumnBuilder::build).toArray(ColumnVector[]::new));
  }
}
