package io.phenixdb.executor.file.parquet;

import io.phenixdb.storage.column.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * The Parquet footer's metadata of one column chunk.
 *
 * @param offset of the first page in the file
 * @param values how many, NULLs and empty lists included
 * @param nulls how many of them are NULLs or empty lists
 * @param uncompressedBytes of the pages with their headers
 * @param compressedBytes the same as stored in the file
 * @param extremes of its values, or null where they are not known
 */
record ChunkMetadata(
    ParquetColumn column,
    long offset,
    long values,
    long nulls,
    long uncompressedBytes,
    long compressedBytes,
    @Nullable Extremes extremes) {
  /** The encoding of values: one after the other. */
  static final int PLAIN = 0;

  /** The encoding of levels. */
  static final int RUNS = 3;

  private static final int ZSTD = 6;

  void describe(ThriftWriter out) {
    out.beginElement().large(2, offset).begin(3);
    out.number(1, column.leaf().physical().ordinal());
    out.list(2, ThriftWriter.Elements.NUMBERS, 2).element(PLAIN).element(RUNS);
    out.list(3, ThriftWriter.Elements.TEXTS, column.path().size());
    column.path().forEach(out::element);
    out.number(4, ZSTD)
        .large(5, values)
        .large(6, uncompressedBytes)
        .large(7, compressedBytes)
        .large(9, offset);
    out.begin(12).large(3, nulls);
    Extremes range = extremes;
    if (range != null) {
      out.bytes(5, plain(range.largest())).bytes(6, plain(range.smallest()));
    }
    out.end().end().end();
  }

  /** A number in the plain encoding of pages. */
  private byte[] plain(long value) {
    ByteWriter bytes = new ByteWriter(Long.BYTES);
    if (column.leaf().physical() == PhysicalType.INT32) {
      bytes.putInt((int) value);
    } else {
      bytes.putLong(value);
    }
    return bytes.toByteArray();
  }
}
