package io.phenixdb.arrow.format;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.message.ArrowFieldNode;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;

/**
 * Copies columns into the buffers of Arrow record batches, in the order of Arrow's columnar format.
 * A column consists of the column vectors of several batches. Confined to one thread.
 *
 * <p>A column vector may hold anything in the place of a NULL, such as the value that a view hides.
 * Those places are zeroed.
 */
final class ColumnEncoder implements AutoCloseable {
  private final BufferAllocator allocator;
  private final ValueConversion values;
  private final List<ArrowFieldNode> nodes = new ArrayList<>();
  private final List<ArrowBuf> buffers = new ArrayList<>();
  private int used;

  ColumnEncoder(BufferAllocator allocator, ValueConversion values) {
    this.allocator = allocator;
    this.values = values;
  }

  /**
   * The columns that were added. The caller closes the record batch, whose buffers the next one
   * overwrites.
   */
  ArrowRecordBatch build(int rows) {
    ArrowRecordBatch batch =
        new ArrowRecordBatch(rows, List.copyOf(nodes), List.copyOf(buffers.subList(0, used)));
    nodes.clear();
    used = 0;
    return batch;
  }

  void add(DataType type, List<ColumnVector> parts) {
    int rows = parts.stream().mapToInt(ColumnVector::size).sum();
    if (type.kind() == TypeKind.NULL) {
      nodes.add(new ArrowFieldNode(rows, rows));
      return;
    }
    validity(parts, rows);
    switch (type.kind()) {
      case NULL -> throw new AssertionError(type);
      case BOOLEAN -> booleans(parts, rows);
      case TINYINT -> fixed(parts, rows, 1, ColumnEncoder::int8);
      case SMALLINT -> fixed(parts, rows, 2, ColumnEncoder::int16);
      case INTEGER, DATE -> fixed(parts, rows, 4, ColumnEncoder::int32);
      case BIGINT, TIME, TIMESTAMP, TIMESTAMP_TZ ->
          fixed(
              parts,
              rows,
              8,
              (part, out) -> out.asLongBuffer().put(((LongColumn) part).values(), 0, part.size()));
      case REAL -> fixed(parts, rows, 4, ColumnEncoder::float32);
      case DOUBLE ->
          fixed(
              parts,
              rows,
              8,
              (part, out) ->
                  out.asDoubleBuffer().put(((DoubleColumn) part).values(), 0, part.size()));
      case DECIMAL -> fixed(parts, rows, 16, ColumnEncoder::decimals);
      case UUID -> fixed(parts, rows, 16, ColumnEncoder::uuids);
      case INTERVAL_MONTH, INTERVAL_MICROS -> fixed(parts, rows, 16, ColumnEncoder::intervals);
      case CHAR, VARCHAR, JSON, VARBINARY -> strings(parts, rows);
      case ENUM, EXTENDED -> {
        if (type.is(ExtendedKind.INTERVAL)) {
          fixed(parts, rows, 16, ColumnEncoder::intervals);
        } else {
          strings(parts.stream().map(this::texts).toList(), rows);
        }
      }
      case ARRAY -> arrays(Objects.requireNonNull(type.component()), parts, rows);
      case VECTOR -> vectors(type.precision(), parts, rows);
    }
  }

  /** Buffers are reused, because the first write to fresh memory costs more than the copy. */
  private ByteBuffer allocate(long lengthBytes) {
    if (used == buffers.size()) {
      buffers.add(allocator.buffer(lengthBytes));
    } else if (buffers.get(used).capacity() < lengthBytes) {
      buffers.set(used, allocator.buffer(lengthBytes)).close();
    }
    ArrowBuf buffer = buffers.get(used++);
    return buffer
        .writerIndex(lengthBytes)
        .nioBuffer(0, Math.toIntExact(lengthBytes))
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  private void bitmap(long[] words) {
    allocate((long) words.length * Long.BYTES).asLongBuffer().put(words);
  }

  private void validity(List<ColumnVector> parts, int rows) {
    long[] valid = NullBits.all(rows);
    int nullCount = 0;
    int first = 0;
    for (ColumnVector part : parts) {
      for (int row = 0; part.mayHaveNulls() && row < part.size(); row++) {
        if (part.isNull(row)) {
          valid[(first + row) >> 6] &= ~(1L << (first + row));
          nullCount++;
        }
      }
      first += part.size();
    }
    nodes.add(new ArrowFieldNode(rows, nullCount));
    bitmap(valid);
  }

  private void booleans(List<ColumnVector> parts, int rows) {
    long[] bits = new long[NullBits.words(rows)];
    int at = 0;
    for (ColumnVector part : parts) {
      for (int row = 0; row < part.size(); row++, at++) {
        bits[at >> 6] |= part.isNull(row) ? 0 : ((LongColumn) part).get(row) << at;
      }
    }
    bitmap(bits);
  }

  /** Writes a column vector to the start of a buffer. It may skip the places of NULLs. */
  private interface Writer {
    void write(ColumnVector part, ByteBuffer out);
  }

  private void fixed(List<ColumnVector> parts, int rows, int widthBytes, Writer writer) {
    ByteBuffer all = allocate((long) rows * widthBytes);
    byte[] zero = new byte[widthBytes];
    int offsetBytes = 0;
    for (ColumnVector part : parts) {
      ByteBuffer out =
          all.slice(offsetBytes, part.size() * widthBytes).order(ByteOrder.LITTLE_ENDIAN);
      writer.write(part, out);
      for (int row = 0; part.mayHaveNulls() && row < part.size(); row++) {
        if (part.isNull(row)) {
          out.put(row * widthBytes, zero);
        }
      }
      offsetBytes += out.capacity();
    }
  }

  private static void int8(ColumnVector part, ByteBuffer out) {
    long[] numbers = ((LongColumn) part).values();
    for (int row = 0; row < part.size(); row++) {
      out.put(row, (byte) numbers[row]);
    }
  }

  private static void int16(ColumnVector part, ByteBuffer out) {
    long[] numbers = ((LongColumn) part).values();
    for (int row = 0; row < part.size(); row++) {
      out.putShort(2 * row, (short) numbers[row]);
    }
  }

  private static void int32(ColumnVector part, ByteBuffer out) {
    long[] numbers = ((LongColumn) part).values();
    for (int row = 0; row < part.size(); row++) {
      out.putInt(4 * row, (int) numbers[row]);
    }
  }

  private static void float32(ColumnVector part, ByteBuffer out) {
    double[] numbers = ((DoubleColumn) part).values();
    for (int row = 0; row < part.size(); row++) {
      out.putFloat(4 * row, (float) numbers[row]);
    }
  }

  private static void decimals(ColumnVector part, ByteBuffer out) {
    for (int row = 0; row < part.size(); row++) {
      if (part instanceof LongColumn small) {
        out.putLong(16 * row, small.get(row)).putLong(16 * row + 8, small.get(row) >> 63);
      } else if (!part.isNull(row)) {
        ByteBuffer bigEndian = ByteBuffer.wrap(((BytesColumn) part).get(row));
        out.putLong(16 * row, bigEndian.getLong(8)).putLong(16 * row + 8, bigEndian.getLong(0));
      }
    }
  }

  private static void uuids(ColumnVector part, ByteBuffer out) {
    BytesColumn ids = (BytesColumn) part;
    for (int row = 0; row < part.size(); row++) {
      if (!part.isNull(row)) {
        out.put(16 * row, ids.bytes(), ids.start(row), 16);
      }
    }
  }

  private static void intervals(ColumnVector part, ByteBuffer out) {
    for (int row = 0; row < part.size(); row++) {
      if (!part.isNull(row)) {
        Interval value = interval(part, row);
        if (Math.abs(value.micros() / (Long.MAX_VALUE / 1000)) > 0) {
          throw new DatabaseException(
              SqlState.DATETIME_FIELD_OVERFLOW,
              "the time part of an interval exceeds Arrow's 292 years; apply justify_hours");
        }
        out.putInt(16 * row, value.months())
            .putInt(16 * row + 4, value.days())
            .putLong(16 * row + 8, value.micros() * 1000);
      }
    }
  }

  private static Interval interval(ColumnVector part, int row) {
    if (part instanceof LongColumn amounts) {
      return part.type().kind() == TypeKind.INTERVAL_MONTH
          ? Interval.of(amounts.get(row), 0, 0)
          : Interval.ofMicros(amounts.get(row));
    }
    return Interval.decode(((BytesColumn) part).get(row));
  }

  private ColumnVector texts(ColumnVector part) {
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, part.size());
    for (int row = 0; row < part.size(); row++) {
      texts.appendString(Objects.requireNonNullElse(values.toText(part, row), ""));
    }
    return texts.build();
  }

  private void strings(List<ColumnVector> given, int rows) {
    List<BytesColumn> parts = given.stream().map(part -> (BytesColumn) emptyNulls(part)).toList();
    ByteBuffer offsets = allocate(4L * (rows + 1)).putInt(0);
    ByteBuffer bytes = allocate(parts.stream().mapToLong(BytesColumn::byteCount).sum());
    for (BytesColumn part : parts) {
      int[] starts = part.offsets();
      putEnds(starts, part.size(), bytes.position(), offsets);
      bytes.put(part.bytes(), starts[0], starts[part.size()] - starts[0]);
    }
  }

  private void arrays(DataType component, List<ColumnVector> parts, int rows) {
    ByteBuffer offsets = allocate(4L * (rows + 1)).putInt(0);
    List<ColumnVector> elements = new ArrayList<>();
    int elementCount = 0;
    for (ColumnVector part : parts) {
      // Gathering also drops the elements that belong to no row.
      ArrayColumn arrays = (ArrayColumn) part.gather(present(part), part.size());
      putEnds(arrays.offsets(), part.size(), elementCount, offsets);
      elements.add(arrays.elements());
      elementCount += arrays.elements().size();
    }
    add(component, elements);
  }

  private static void putEnds(int[] starts, int rows, int first, ByteBuffer offsets) {
    int at = offsets.position();
    for (int row = 0; row < rows; row++) {
      offsets.putInt(at + 4 * row, starts[row + 1] - starts[0] + first);
    }
    offsets.position(at + 4 * rows);
  }

  /** The same strings with no bytes in the places of NULLs. */
  private static ColumnVector emptyNulls(ColumnVector part) {
    if (!part.mayHaveNulls()) {
      return part;
    }
    ColumnBuilder copy = new ColumnBuilder(part.type(), part.size());
    for (int row = 0; row < part.size(); row++) {
      if (part.isNull(row)) {
        copy.appendNull();
      } else {
        copy.appendFrom(part, row);
      }
    }
    return copy.build();
  }

  /** The position of each row, or -1 for a NULL. */
  private static int[] present(ColumnVector part) {
    return IntStream.range(0, part.size()).map(row -> part.isNull(row) ? -1 : row).toArray();
  }

  private void vectors(int dimension, List<ColumnVector> parts, int rows) {
    nodes.add(new ArrowFieldNode((long) rows * dimension, 0));
    bitmap(NullBits.all(rows * dimension));
    fixed(
        parts,
        rows,
        Float.BYTES * dimension,
        (part, out) ->
            out.asFloatBuffer().put(((VectorColumn) part).values(), 0, part.size() * dimension));
  }

  @Override
  public void close() {
    buffers.forEach(ArrowBuf::close);
  }
}
