package io.phenixdb.executor.file.vector;

import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.VectorValues;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rows over consecutive numbers. Each has an id, counted from 0, and a vector or a single number.
 */
final class VectorRows implements FileRows {
  /** Any number of rows, each of which begins with its dimension. */
  static final long COUNTED = -1;

  private final SourceFile file;
  private final DataInputStream in;
  private final NumberLayout layout;
  private final int dimension;
  private final boolean counted;
  private final long rows;
  private final byte[] bytes;
  private final float[] vector;
  private long id = -1;

  /**
   * Rows of a stream.
   *
   * @param in owned by the rows
   * @param rows how many the header announces; {@link #COUNTED} without a header
   */
  VectorRows(SourceFile file, DataInputStream in, NumberLayout layout, int dimension, long rows) {
    this.file = file;
    this.in = in;
    this.layout = layout;
    this.dimension = dimension;
    this.counted = rows == COUNTED;
    this.rows = rows;
    this.bytes = new byte[Math.multiplyExact(dimension, layout.bytes())];
    this.vector = new float[dimension];
  }

  @Override
  public boolean next() {
    try {
      int first = in.read();
      if (!counted && (first < 0) != (id + 1 == rows)) {
        throw bad(
            (first < 0 ? "is missing" : "is one too many") + ": the header announces " + rows,
            null);
      }
      if (first < 0) {
        return false;
      }
      if (counted) {
        int count =
            Integer.reverseBytes(
                first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort());
        if (count != dimension) {
          throw bad("has " + count + " components where the first has " + dimension, null);
        }
        in.readFully(bytes);
      } else {
        bytes[0] = (byte) first;
        in.readFully(bytes, 1, bytes.length - 1);
      }
    } catch (EOFException e) {
      throw bad("ends in the middle", e);
    } catch (IOException e) {
      throw SourceFile.failed("reading", file.path(), e);
    }
    id++;
    return true;
  }

  private DatabaseException bad(String what, @Nullable Throwable cause) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "vector " + (id + 1) + " of " + file.name() + " " + what,
        cause);
  }

  @Override
  public void append(int field, ColumnBuilder column) {
    if (field == 0) {
      column.appendLong(id);
      return;
    }
    ByteBuffer numbers = ByteBuffer.wrap(bytes).order(layout.order());
    switch (column.type().layout()) {
      case LONG, BYTES -> appendInteger(numbers, column);
      case DOUBLE -> column.appendDouble(layout.readFloating(numbers));
      case ARRAY -> {
        for (int i = 0; i < dimension; i++) {
          appendInteger(numbers, column.elements());
        }
        column.endArray();
      }
      default -> {
        for (int i = 0; i < dimension; i++) {
          vector[i] = VectorValues.component(component(numbers), column.type());
        }
        column.appendVector(vector, 0);
      }
    }
  }

  private void appendInteger(ByteBuffer numbers, ColumnBuilder column) {
    long value = layout.readInteger(numbers);
    if (column.type().kind() == TypeKind.DECIMAL) {
      String digits = layout.isUnsignedLong() ? Long.toUnsignedString(value) : Long.toString(value);
      BoxedValues.append(column, Decimals.box(new BigDecimal(digits), column.type()));
    } else if (value < 0 && layout.isUnsignedLong()) {
      throw Errors.outOfRange(Long.toUnsignedString(value), column.type());
    } else {
      column.appendLong(value);
    }
  }

  /** The next number as a component of a vector, which must not round an integer. */
  private float component(ByteBuffer numbers) {
    if (layout.isFloating()) {
      return (float) layout.readFloating(numbers);
    }
    long value = layout.readInteger(numbers);
    if ((long) (float) value != value
        || value == Long.MAX_VALUE
        || (value < 0 && layout.isUnsignedLong())) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "vector "
              + (id + 1)
              + " of "
              + file.name()
              + " has an integer that a VECTOR would round; set types {'vector': 'BIGINT[]'}");
    }
    return (float) value;
  }

  @Override
  public void close() {
    file.close(in);
  }
}
