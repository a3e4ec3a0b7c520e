package io.phenixdb.executor.file.parquet;

import com.github.luben.zstd.Zstd;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayOutputStream;

/**
 * The values of one column in one row group, gathered into compressed pages. Confined to one
 * thread.
 */
final class ColumnChunk {
  private static final int PAGE_BYTES = 1 << 20;
  private static final int COMPRESSION_LEVEL = 3;
  private static final int DATA_PAGE = 0;

  private final ParquetColumn column;
  private final Levels repetitions = new Levels();
  private final Levels definitions = new Levels();
  private final ByteWriter values = new ByteWriter(1 << 12);
  private final ByteArrayOutputStream pages = new ByteArrayOutputStream();
  private int pageValues;
  private long totalValues;
  private long nulls;
  private long uncompressedBytes;
  private long smallest = Long.MAX_VALUE;
  private long largest = Long.MIN_VALUE;
  private int bits;
  private int bitCount;

  ColumnChunk(ParquetColumn column) {
    this.column = column;
  }

  /** Bytes gathered so far. */
  long sizeBytes() {
    return pages.size() + values.size();
  }

  /** Appends the first rows of a column vector. */
  void append(ColumnVector source, int rows) {
    for (int row = 0; row < rows; row++) {
      if (source.isNull(row) || column.isEmpty()) {
        level(0, 0);
      } else if (source instanceof ArrayColumn arrays) {
        array(arrays, row);
      } else if (source instanceof VectorColumn vectors) {
        vector(vectors, row);
      } else {
        level(0, column.presentLevel());
        value(source, row);
      }
      if (values.size() >= PAGE_BYTES) {
        endPage();
      }
    }
  }

  private void array(ArrayColumn arrays, int row) {
    int from = arrays.offsets()[row];
    int to = arrays.offsets()[row + 1];
    if (from == to) {
      level(0, 1);
    }
    for (int i = from; i < to; i++) {
      boolean absent = arrays.elements().isNull(i);
      level(i == from ? 0 : 1, absent ? column.presentLevel() - 1 : column.presentLevel());
      if (!absent) {
        value(arrays.elements(), i);
      }
    }
  }

  private void vector(VectorColumn vectors, int row) {
    int dimension = vectors.type().precision();
    for (int i = 0; i < dimension; i++) {
      level(i == 0 ? 0 : 1, column.presentLevel());
      values.putInt(Float.floatToRawIntBits(vectors.values()[row * dimension + i]));
    }
  }

  private void level(int repetition, int definition) {
    if (column.list()) {
      repetitions.add(repetition, 1);
    }
    definitions.add(definition, 1);
    pageValues++;
    if (definition < column.presentLevel()) {
      nulls++;
    }
  }

  private void value(ColumnVector source, int row) {
    switch (source) {
      case LongColumn longs -> whole(longs.get(row));
      case DoubleColumn doubles -> {
        if (column.leaf().physical() == PhysicalType.FLOAT) {
          values.putInt(Float.floatToRawIntBits((float) doubles.get(row)));
        } else {
          values.putLong(Double.doubleToRawLongBits(doubles.get(row)));
        }
      }
      case BytesColumn bytes when column.leaf().type().kind() == TypeKind.DECIMAL ->
          wideDecimal(bytes, row);
      case BytesColumn bytes -> {
        if (column.leaf().physical() == PhysicalType.BYTE_ARRAY) {
          values.putInt(bytes.length(row));
        }
        values.putBytes(bytes.bytes(), bytes.start(row), bytes.length(row));
      }
      case VectorColumn ignored -> throw new IllegalArgumentException("a vector is a list");
      case ArrayColumn ignored -> throw new IllegalArgumentException("an array is a list");
    }
  }

  /** Writes a big-endian number without the leading bytes that only repeat its sign. */
  private void wideDecimal(BytesColumn decimals, int row) {
    byte[] bytes = decimals.bytes();
    int length = column.leaf().lengthBytes();
    int first = decimals.start(row) + decimals.length(row) - length;
    for (int i = decimals.start(row); i < first; i++) {
      if (bytes[i] != bytes[first] >> (Byte.SIZE - 1)) {
        throw outOfRange();
      }
    }
    values.putBytes(bytes, first, length);
  }

  private DatabaseException outOfRange() {
    return new DatabaseException(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "a value of column " + column.name() + " does not fit its type " + column.leaf().type());
  }

  private void whole(long value) {
    smallest = Math.min(smallest, value);
    largest = Math.max(largest, value);
    switch (column.leaf().physical()) {
      case INT32 -> {
        if (value != (int) value) {
          throw outOfRange();
        }
        values.putInt((int) value);
      }
      case BOOLEAN -> {
        bits |= (int) value << bitCount++;
        if (bitCount == Byte.SIZE) {
          endBits();
        }
      }
      default -> values.putLong(value);
    }
  }

  private void endBits() {
    if (bitCount > 0) {
      values.putByte(bits);
      bits = 0;
      bitCount = 0;
    }
  }

  private void endPage() {
    if (pageValues == 0) {
      return;
    }
    endBits();
    ByteWriter page = new ByteWriter(values.size() + 64);
    if (column.list()) {
      repetitions.writeTo(page);
    }
    definitions.writeTo(page);
    page.putBytes(values.array(), 0, values.size());
    byte[] compressed = Zstd.compress(page.toByteArray(), COMPRESSION_LEVEL);
    ThriftWriter header =
        new ThriftWriter()
            .number(1, DATA_PAGE)
            .number(2, page.size())
            .number(3, compressed.length)
            .begin(5)
            .number(1, pageValues)
            .number(2, ChunkMetadata.PLAIN)
            .number(3, ChunkMetadata.RUNS)
            .number(4, ChunkMetadata.RUNS)
            .end();
    byte[] headerBytes = header.finish();
    pages.writeBytes(headerBytes);
    pages.writeBytes(compressed);
    uncompressedBytes += headerBytes.length + page.size();
    totalValues += pageValues;
    pageValues = 0;
    values.clear();
  }

  /** The pages; nothing can be appended any more. */
  byte[] finish() {
    endPage();
    return pages.toByteArray();
  }

  /**
   * What the file says of the chunk, once it is finished.
   *
   * @param offset of the chunk's first page in the file
   */
  ChunkMetadata metadata(long offset) {
    boolean isKnown =
        smallest <= largest && !column.list() && column.leaf().physical() != PhysicalType.BOOLEAN;
    return new ChunkMetadata(
        column,
        offset,
        totalValues,
        nulls,
        uncompressedBytes,
        pages.size(),
        isKnown ? new Extremes(smallest, largest) : null);
  }
}
