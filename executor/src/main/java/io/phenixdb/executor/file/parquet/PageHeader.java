package io.phenixdb.executor.file.parquet;

import java.nio.ByteBuffer;

/** Parquet's PageHeader structure. Confined to a thread. */
final class PageHeader {
  private static final int UNCOMPRESSED_BYTES = 2;
  private static final int COMPRESSED_BYTES = 3;
  private static final int DATA_PAGE = 5;
  private static final int DATA_PAGE_V2 = 8;
  private static final int VALUES = 1;
  private static final int DEFINITION_BYTES = 5;
  private static final int REPETITION_BYTES = 6;
  private static final int IS_COMPRESSED = 7;

  private final int length;
  private long uncompressedBytes = -1;
  private long bytes = -1;
  private long values;
  private long levelBytes;
  private boolean compressed = true;

  /** Reads a header and moves the buffer behind it. */
  PageHeader(ByteBuffer in) {
    int start = in.position();
    ThriftReader reader = new ThriftReader(in);
    reader.structure(field -> {
      switch (field) {
        case UNCOMPRESSED_BYTES -> uncompressedBytes = reader.number();
        case COMPRESSED_BYTES -> bytes = reader.number();
        case DATA_PAGE -> reader.structure(inner -> readValues(reader, inner));
        case DATA_PAGE_V2 -> reader.structure(inner -> readSecondVersion(reader, inner));
        default -> {}
      }
    });
    length = in.position() - start;
  }

  private void readValues(ThriftReader reader, int field) {
    if (field == VALUES) {
      values = reader.number();
    }
  }

  private void readSecondVersion(ThriftReader reader, int field) {
    switch (field) {
      case VALUES -> values = reader.number();
      case DEFINITION_BYTES, REPETITION_BYTES -> levelBytes += reader.number();
      case IS_COMPRESSED -> compressed = reader.flag();
      default -> {}
    }
  }

  /** Bytes of the header itself. */
  int length() {
    return length;
  }

  /** Bytes of the page behind its header. */
  long bytes() {
    return bytes;
  }

  /** Values of a data page, 0 for a dictionary. */
  long values() {
    return values;
  }

  /** Bytes before the compressed part. */
  long levelBytes() {
    return levelBytes;
  }

  /** Bytes that the compressed part becomes. */
  long uncompressedBytes() {
    return uncompressedBytes - levelBytes;
  }

  /** Whether the page is compressed, if its column is. */
  boolean compressed() {
    return compressed;
  }

  /** Whether its numbers are possible for a page of which this many bytes are left. */
  boolean fits(long left) {
    return values >= 0
        && levelBytes >= 0
        && levelBytes <= bytes
        && levelBytes <= uncompressedBytes
        && bytes <= left - length;
  }
}
