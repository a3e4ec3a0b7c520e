package io.phenixdb.storage.table.search;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeCollation;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.SortKeys;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.VertexKey;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The key columns of a vertex table, and keys as the vertex directory holds them: one column of
 * layout LONG as its long, anything else encoded as bytes (longs and doubles in 8 bytes, byte
 * strings after their length). Equal keys have one encoding: a text is padded as its key column
 * pads it, and a nondeterministic collation replaces it with its sort key. Immutable.
 */
final class KeyColumns {
  private final List<DataType> types;
  private final boolean singleLong;
  private final int[] positions;

  /** Null unless a column has a nondeterministic collation. */
  private final @Nullable SortKeys sortKeys;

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
    this.sortKeys =
        types.stream().anyMatch(DataType::hasNondeterministicCollation) ? loadSortKeys() : null;
  }

  /** Fails before a commit needs a sort key, which would be too late to refuse the commit. */
  private static SortKeys loadSortKeys() {
    OptionalLibrary.ICU.require("a property graph whose key has a nondeterministic collation");
    return ServiceLoader.load(SortKeys.class, KeyColumns.class.getClassLoader())
        .findFirst()
        .orElseThrow();
  }

  /** Whether an encoded key holds sort keys, so that only the vertex's row has its values. */
  boolean isCollated() {
    return sortKeys != null;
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

  /** The encoded key that some columns of a row name. */
  VertexKey byteKey(Batch rows, int[] columns, int row) {
    return new VertexKey(encode(rows, columns, row, sortKeys));
  }

  /** The same with texts in the place of sort keys, which {@link #append} can read. */
  byte[] spelledKey(Batch rows, int[] columns, int row) {
    return encode(rows, columns, row, null);
  }

  private byte[] encode(Batch rows, int[] columns, int row, @Nullable SortKeys collating) {
    byte[][] strings = new byte[columns.length][];
    int length = 0;
    for (int i = 0; i < columns.length; i++) {
      if (rows.column(columns[i]) instanceof BytesColumn bytes) {
        strings[i] = string(bytes, row, types.get(i), collating);
        length += Integer.BYTES + strings[i].length;
      } else {
        length += Long.BYTES;
      }
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (int i = 0; i < columns.length; i++) {
      switch (rows.column(columns[i])) {
        case LongColumn longs -> out.putLong(longs.get(row));
        case DoubleColumn doubles -> out.putLong(Double.doubleToLongBits(doubles.get(row) + 0.0));
        case BytesColumn _ -> out.putInt(strings[i].length).put(strings[i]);
        case VectorColumn vector -> throw new IllegalStateException(vector.type().toString());
        case ArrayColumn array -> throw new IllegalStateException(array.type().toString());
      }
    }
    return out.array();
  }

  private static byte[] string(
      BytesColumn column, int row, DataType type, @Nullable SortKeys collating) {
    if (column.type().extension() != null) {
      // A NUMERIC has an empty tail, which is a zero byte, so that 1.0 names the vertex 1.
      int length = column.keyEnd(row) - column.start(row);
      byte[] key = new byte[length + 1];
      System.arraycopy(column.bytes(), column.start(row), key, 0, length);
      return key;
    }
    if (collating != null
        && type.collation() instanceof TypeCollation collation
        && !collation.deterministic()) {
      boolean padded = type.kind() == TypeKind.CHAR || column.type().kind() == TypeKind.CHAR;
      byte[] text = padded ? PaddedTexts.unpadded(column, row) : column.get(row);
      return collating.of(collation.locale(), new String(text, StandardCharsets.UTF_8));
    }
    return PaddedTexts.converted(column, row, type);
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

  /** Whether some bytes begin with an encoded key, so that {@link #append} can read them. */
  boolean isPrefixOf(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    for (DataType type : types) {
      int length =
          type.layout() != Layout.BYTES
              ? Long.BYTES
              : in.remaining() < Integer.BYTES ? -1 : in.getInt();
      if (length < 0 || length > in.remaining()) {
        return false;
      }
      in.position(in.position() + length);
    }
    return true;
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
