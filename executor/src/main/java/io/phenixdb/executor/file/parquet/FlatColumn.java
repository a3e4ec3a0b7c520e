package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.LogicalType;
import dev.hardwood.metadata.PhysicalType;
import dev.hardwood.metadata.RepetitionType;
import dev.hardwood.metadata.Statistics;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.page.StoredRows;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns the stored values of a field that is not nested into columns. Plain numbers and ASCII text
 * stay as they are, and other values are converted one by one. A dictionary is converted once.
 * Confined to one thread.
 */
final class FlatColumn {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** Batches share a dictionary up to this size. Each of them keeps all of it in memory. */
  private static final int MAX_SHARED_ENTRIES = 16 * Batch.TARGET_ROWS;

  private final ParquetField field;
  private final PhysicalType physical;
  private final @Nullable PlainNumbers numbers;

  /** Whether the column has the type that the field has by itself. */
  private final boolean ownType;

  private @Nullable ColumnVector dictionary;

  /** The values of {@link #dictionary}, or null if one of them does not fit the column. */
  private @Nullable ColumnVector entries;

  private FlatColumn(ParquetField field, SchemaNode.PrimitiveNode node) {
    this.field = field;
    this.physical = node.type();
    this.numbers = PlainNumbers.of(node, field.shape().type(), field.type());
    this.ownType = field.shape().type().equals(field.type());
  }

  /** Returns null for a nested field. */
  static @Nullable FlatColumn of(ParquetField field) {
    return field.node() instanceof SchemaNode.PrimitiveNode node
            && node.repetitionType() != RepetitionType.REPEATED
        ? new FlatColumn(field, node)
        : null;
  }

  SchemaNode.PrimitiveNode node() {
    return (SchemaNode.PrimitiveNode) field.node();
  }

  /** The position of the field's chunk in a row group. */
  int chunk() {
    return node().columnIndex();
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
        && node().logicalType() instanceof LogicalType.StringType
        && isBinary();
  }

  /**
   * Converts some rows.
   *
   * @param row the position in the file of the first one
   */
  @SuppressWarnings("ReferenceEquality")
  ColumnVector read(StoredRows stored, long row) throws IOException {
    int[] codes = stored.codes();
    if (codes == null) {
      return convert(stored.values(), row);
    }
    if (stored.values() != dictionary) {
      dictionary = stored.values();
      entries = entries(dictionary);
    }
    return entries == null
        ? convert(lookUp(stored.values(), codes, stored.nulls()), row)
        : lookUp(entries, codes, stored.nulls());
  }

  private @Nullable ColumnVector entries(ColumnVector stored) throws IOException {
    try {
      return convert(
          stored instanceof LongColumn longs
              ? new LongColumn(longs.type(), longs.values().clone(), null, longs.size())
              : stored,
          0);
    } catch (DatabaseException unfit) {
      return null; // If a row has that entry, its own conversion fails and names the row.
    }
  }

  /** The entries of a dictionary at some codes, which it may overwrite. */
  private static ColumnVector lookUp(ColumnVector known, int[] codes, long @Nullable [] nulls) {
    int count = codes.length;
    if (known instanceof LongColumn longs && !known.mayHaveNulls()) {
      long[] from = longs.values();
      long[] values = new long[count];
      for (int i = 0; i < count; i++) {
        values[i] = from[codes[i]];
      }
      for (int i = 0; (i = NullBits.next(nulls, i, count)) < count; i++) {
        values[i] = 0;
      }
      return LongColumn.bounded(known.type(), values, nulls, count, longs.magnitudeBits());
    }
    if (known instanceof BytesColumn texts
        && !known.mayHaveNulls()
        && known.size() <= MAX_SHARED_ENTRIES) {
      return BytesColumn.coded(known.type(), texts, codes, nulls, count);
    }
    for (int i = 0; (i = NullBits.next(nulls, i, count)) < count; i++) {
      codes[i] = -1;
    }
    return known.gather(codes, count);
  }

  /** Converts stored values, whose array of numbers it may overwrite. */
  private ColumnVector convert(ColumnVector stored, long row) throws IOException {
    int count = stored.size();
    if (numbers != null) {
      return new LongColumn(field.type(), toNumbers(numbers, stored, row), stored.nulls(), count);
    }
    if (ownType && (physical == PhysicalType.DOUBLE || physical == PhysicalType.FLOAT)) {
      return new DoubleColumn(field.type(), toDoubles((LongColumn) stored), stored.nulls(), count);
    }
    BytesColumn texts = isText() ? (BytesColumn) stored : null;
    if (texts != null && isAscii(texts.bytes(), texts.start(0), texts.start(count))) {
      return texts.withType(field.type());
    }
    // Any long fits a decimal that is too wide for plain numbers.
    boolean decimals = ownType && field.type().kind() == TypeKind.DECIMAL;
    byte[] wide = new byte[Decimals.WIDE_BYTES];
    ColumnBuilder column = new ColumnBuilder(field.type(), count);
    for (int i = 0; i < count; i++) {
      long unscaled = decimals ? number(stored, i) : StoredNumbers.NONE;
      if (stored.isNull(i)) {
        column.appendNull();
      } else if (texts != null && isAscii(texts.bytes(), texts.start(i), texts.start(i + 1))) {
        column.appendBytes(texts.bytes(), texts.start(i), texts.length(i));
      } else if (unscaled != StoredNumbers.NONE) {
        Decimals.writeWide(unscaled, wide);
        column.appendBytes(wide, 0, wide.length);
      } else {
        BoxedValues.append(column, field.convert(boxed(stored, i), row + i));
      }
    }
    return column.build();
  }

  private long[] toNumbers(PlainNumbers plain, ColumnVector stored, long row) throws IOException {
    int count = stored.size();
    long[] values = stored instanceof LongColumn longs ? longs.values() : new long[count];
    if (stored instanceof BytesColumn) {
      Arrays.setAll(values, i -> stored.isNull(i) ? 0 : number(stored, i));
    }
    if (plain.leavesUnchanged(values, count)) {
      return values;
    }
    for (int i = 0; i < count; i++) {
      values[i] =
          plain.contains(values[i])
              ? plain.convert(values[i])
              : (Long) Objects.requireNonNull(field.convert(boxed(stored, i), row + i));
    }
    return values;
  }

  /** A decimal or an INT96 in bytes as a long, or {@link StoredNumbers#NONE}. */
  private long number(ColumnVector stored, int index) {
    if (!(stored instanceof BytesColumn values)) {
      return StoredNumbers.NONE;
    }
    return physical == PhysicalType.INT96
        ? StoredNumbers.micros(values.bytes(), values.start(index))
        : StoredNumbers.unscaled(values.bytes(), values.start(index), values.length(index));
  }

  private double[] toDoubles(LongColumn stored) {
    long[] bits = stored.values();
    double[] values = new double[stored.size()];
    if (physical == PhysicalType.DOUBLE) {
      for (int i = 0; i < values.length; i++) {
        values[i] = Double.longBitsToDouble(bits[i]);
      }
    } else {
      for (int i = 0; i < values.length; i++) {
        values[i] = Float.intBitsToFloat((int) bits[i]);
      }
    }
    return values;
  }

  /** A stored value in the class that the library's rows give it. */
  private Object boxed(ColumnVector stored, int index) {
    long bits = stored instanceof LongColumn longs ? longs.get(index) : 0;
    return switch (physical) {
      case BOOLEAN -> (Object) (bits != 0);
      case INT32 -> (Object) (int) bits;
      case INT64 -> (Object) bits;
      case FLOAT -> (Object) Float.intBitsToFloat((int) bits);
      case DOUBLE -> (Object) Double.longBitsToDouble(bits);
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY, INT96 -> ((BytesColumn) stored).get(index);
    };
  }

  /** A zero byte does not count, because text cannot hold it. */
  private static boolean isAscii(byte[] bytes, int start, int end) {
    long signs = 0;
    int at = start;
    for (; at <= end - Long.BYTES; at += Long.BYTES) {
      long word = (long) WORDS.get(bytes, at);
      signs |= word | (word - LOW_BITS);
    }
    for (; at < end; at++) {
      signs |= bytes[at] - 1L;
    }
    return (signs & HIGH_BITS) == 0;
  }
}
