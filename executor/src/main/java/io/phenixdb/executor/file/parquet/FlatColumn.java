package io.phenixdb.executor.file.parquet;

import dev.hardwood.Validity;
import dev.hardwood.metadata.LogicalType;
import dev.hardwood.metadata.PhysicalType;
import dev.hardwood.metadata.RepetitionType;
import dev.hardwood.metadata.Statistics;
import dev.hardwood.reader.BinaryDictionary;
import dev.hardwood.reader.BinaryValues;
import dev.hardwood.reader.ColumnReader;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns the library's arrays for a field that is not nested into columns. Plain numbers and ASCII
 * text are copied, and other values are converted one by one. Confined to one thread.
 */
final class FlatColumn {
  private final ParquetField field;
  private final PhysicalType physical;
  private final @Nullable PlainNumbers numbers;

  /** Whether the column has the type that the field has by itself. */
  private final boolean ownType;

  private @Nullable BinaryDictionary dictionary;

  /** The values of {@link #dictionary}, or null if its rows are converted one by one. */
  private @Nullable BytesColumn entries;

  private FlatColumn(ParquetField field, SchemaNode.PrimitiveNode node) {
    this.field = field;
    this.physical = node.type();
    this.numbers = PlainNumbers.of(node, field.shape().type(), field.type());
    this.ownType = field.shape().type().equals(field.type());
  }

  /** Returns null for a nested field, and for FLOAT16, whose bytes the library's arrays lack. */
  static @Nullable FlatColumn of(ParquetField field) {
    return field.node() instanceof SchemaNode.PrimitiveNode node
            && node.repetitionType() != RepetitionType.REPEATED
            && !(node.logicalType() instanceof LogicalType.Float16Type)
        ? new FlatColumn(field, node)
        : null;
  }

  /** The name by which the library selects the field. */
  String name() {
    return field.node().name();
  }

  /** The position of the field's chunk in a row group. */
  int chunk() {
    return ((SchemaNode.PrimitiveNode) field.node()).columnIndex();
  }

  /**
   * Returns the bounds of a chunk's values. Floats have none, because Parquet's statistics omit
   * NaN, which is the greatest value in SQL.
   */
  ZoneMap bounds(Statistics statistics) {
    Object min = bound(statistics.minValue(), statistics);
    Object max = bound(statistics.maxValue(), statistics);
    boolean both = min != null && max != null;
    return new ZoneMap(BoundOrder.of(field.type()), 0, both ? min : null, both ? max : null);
  }

  private @Nullable Object bound(byte @Nullable [] stored, Statistics statistics) {
    if (stored == null) {
      return null;
    }
    if (isText()) {
      return statistics.isMinMaxDeprecated() ? null : stored; // Old writers compared signed bytes.
    }
    int width = physical == PhysicalType.INT32 ? Integer.BYTES : Long.BYTES;
    if (numbers == null || isBinary() || stored.length != width) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN);
    long number = width == Integer.BYTES ? bytes.getInt() : bytes.getLong();
    return numbers.contains(number) ? numbers.convert(number) : null;
  }

  private boolean isBinary() {
    return switch (physical) {
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> true;
      case BOOLEAN, INT32, INT64, FLOAT, DOUBLE -> false;
    };
  }

  private boolean isText() {
    return field.type().equals(DataType.VARCHAR)
        && ((SchemaNode.PrimitiveNode) field.node()).logicalType() instanceof LogicalType.StringType
        && isBinary();
  }

  /** Returns how many of some rows fit into a number of bytes; at least one does. */
  int fitting(ColumnReader reader, int from, int count, long bytes) {
    if (physical != PhysicalType.BYTE_ARRAY) {
      return count;
    }
    BinaryValues values = reader.getBinaryValues();
    int rows = 0;
    for (long total = 0; rows < count && total < bytes; rows++) {
      total += values.length(from + rows);
    }
    return rows;
  }

  /**
   * Converts some rows of the library's current batch.
   *
   * @param row the position in the file of the row {@code from}
   */
  ColumnVector read(ColumnReader reader, int from, int count, long row) throws IOException {
    long[] nulls = nulls(reader.getLeafValidity(), from, count);
    if (numbers != null) {
      long[] values = storedNumbers(reader, from, count);
      for (int i = 0; i < count; i++) {
        if (numbers.contains(values[i])) {
          values[i] = numbers.convert(values[i]);
        } else if (NullBits.isNull(nulls, i)) {
          values[i] = 0;
        } else {
          values[i] =
              (Long) Objects.requireNonNull(field.convert(stored(reader, from + i), row + i));
        }
      }
      return new LongColumn(field.type(), values, nulls, count);
    }
    if (ownType && physical == PhysicalType.DOUBLE) {
      double[] values = Arrays.copyOfRange(reader.getDoubles(), from, from + count);
      return new DoubleColumn(field.type(), values, nulls, count);
    }
    if (ownType && physical == PhysicalType.FLOAT) {
      float[] floats = reader.getFloats();
      double[] values = new double[count];
      Arrays.setAll(values, i -> floats[from + i]);
      return new DoubleColumn(field.type(), values, nulls, count);
    }
    if (entries(reader) instanceof BytesColumn known) {
      int[] codes = Arrays.copyOfRange(reader.getDictionaryIds(), from, from + count);
      for (int i = 0; (i = NullBits.next(nulls, i, count)) < count; i++) {
        codes[i] = 0;
      }
      return BytesColumn.coded(field.type(), known, codes, nulls, count);
    }
    BinaryValues texts = isText() ? reader.getBinaryValues() : null;
    ColumnBuilder column = new ColumnBuilder(field.type(), count);
    for (int i = 0; i < count; i++) {
      int at = from + i;
      if (NullBits.isNull(nulls, i)) {
        column.appendNull();
      } else if (texts != null && isAscii(texts.buffer(at), texts.start(at), texts.end(at))) {
        column.appendBytes(texts.buffer(at), texts.start(at), texts.length(at));
      } else {
        BoxedValues.append(column, field.convert(stored(reader, at), row + i));
      }
    }
    return column.build();
  }

  private static long @Nullable [] nulls(Validity validity, int from, int count) {
    if (!validity.hasNulls()) {
      return null;
    }
    long[] nulls = new long[NullBits.words(count)];
    for (int i = 0; i < count; i++) {
      nulls[i >> 6] |= (validity.isNull(from + i) ? 1L : 0) << i;
    }
    return nulls;
  }

  private long[] storedNumbers(ColumnReader reader, int from, int count) {
    if (physical == PhysicalType.INT64) {
      return Arrays.copyOfRange(reader.getLongs(), from, from + count);
    }
    long[] values = new long[count];
    if (physical == PhysicalType.INT32) {
      int[] ints = reader.getInts();
      for (int i = 0; i < count; i++) {
        values[i] = ints[from + i];
      }
    } else if (physical == PhysicalType.BOOLEAN) {
      boolean[] truths = reader.getBooleans();
      Arrays.setAll(values, i -> truths[from + i] ? 1 : 0);
    } else {
      BinaryValues decimals = reader.getBinaryValues();
      Arrays.setAll(values, i -> bigEndian(decimals, from + i));
    }
    return values;
  }

  /** Bytes that a long cannot hold give a number that no decimal of 18 digits has. */
  private static long bigEndian(BinaryValues values, int index) {
    int length = values.length(index);
    if (length < 1 || length > Long.BYTES) {
      return Long.MIN_VALUE;
    }
    byte[] bytes = values.buffer(index);
    int start = values.start(index);
    long number = bytes[start];
    for (int i = 1; i < length; i++) {
      number = (number << Byte.SIZE) | Byte.toUnsignedLong(bytes[start + i]);
    }
    return number;
  }

  private Object stored(ColumnReader reader, int index) {
    return switch (physical) {
      case BOOLEAN -> (Object) reader.getBooleans()[index];
      case INT32 -> (Object) reader.getInts()[index];
      case INT64 -> (Object) reader.getLongs()[index];
      case FLOAT -> (Object) reader.getFloats()[index];
      case DOUBLE -> (Object) reader.getDoubles()[index];
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> reader.getBinaryValues().getBinary(index);
    };
  }

  /** A zero byte does not count, because text cannot hold it. */
  private static boolean isAscii(byte[] bytes, int start, int end) {
    int signs = 0;
    for (int i = start; i < end; i++) {
      signs |= bytes[i] - 1;
    }
    return signs >= 0;
  }

  /** The converted dictionary of the current batch, if it has a small one. */
  private @Nullable BytesColumn entries(ColumnReader reader) throws IOException {
    BinaryDictionary current =
        isBinary() && field.type().layout() == Layout.BYTES ? reader.getBinaryDictionary() : null;
    if (!Objects.equals(current, dictionary)) {
      dictionary = current;
      entries = current == null ? null : converted(current);
    }
    return entries;
  }

  private @Nullable BytesColumn converted(BinaryDictionary stored) throws IOException {
    if (stored.size() == 0 || stored.size() > Batch.TARGET_ROWS) {
      return null;
    }
    ColumnBuilder column = new ColumnBuilder(field.type(), stored.size());
    try {
      for (int i = 0; i < stored.size(); i++) {
        BoxedValues.append(column, field.convert(stored.getBinary(i), 0));
      }
    } catch (DatabaseException unfit) {
      return null; // If a row has that entry, its own conversion fails and names the row.
    }
    return (BytesColumn) column.build();
  }
}
