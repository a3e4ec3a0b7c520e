package io.phenixdb.executor.file.page;

import dev.hardwood.metadata.Encoding;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parquet's PageHeader structure. Confined to a thread. */
final class PageHeader {
  /** The kinds of pages, in the order of their codes. */
  enum Kind {
    DATA,
    INDEX,
    DICTIONARY,
    DATA_V2
  }

  private static final int KIND = 1;
  private static final int UNCOMPRESSED_BYTES = 2;
  private static final int COMPRESSED_BYTES = 3;
  private static final int CHECKSUM = 4;
  private static final int DATA_PAGE = 5;
  private static final int DICTIONARY_PAGE = 7;
  private static final int DATA_PAGE_V2 = 8;

  private static final int VALUES = 1;
  private static final int ENCODING = 2;
  private static final int DEFINITION_ENCODING = 3;

  private static final int ENCODING_V2 = 4;
  private static final int DEFINITION_BYTES = 5;
  private static final int REPETITION_BYTES = 6;
  private static final int IS_COMPRESSED = 7;

  /** The encodings by their codes. */
  private static final List<Encoding> ENCODINGS =
      List.of(
          Encoding.PLAIN,
          Encoding.UNKNOWN,
          Encoding.PLAIN_DICTIONARY,
          Encoding.RLE,
          Encoding.BIT_PACKED,
          Encoding.DELTA_BINARY_PACKED,
          Encoding.DELTA_LENGTH_BYTE_ARRAY,
          Encoding.DELTA_BYTE_ARRAY,
          Encoding.RLE_DICTIONARY,
          Encoding.BYTE_STREAM_SPLIT);

  private final int length;
  private int kind = -1;
  private int uncompressedBytes = -1;
  private int bytes = -1;
  private @Nullable Integer checksum;
  private int values = -1;
  private Encoding encoding = Encoding.UNKNOWN;
  private Encoding definitionEncoding = Encoding.UNKNOWN;
  private int definitionBytes;
  private int repetitionBytes;
  private boolean compressed = true;

  /** Reads a header and moves the buffer behind it. */
  PageHeader(ByteBuffer in) {
    int start = in.position();
    ThriftReader reader = new ThriftReader(in);
    reader.structure(field -> {
      switch (field) {
        case KIND -> kind = reader.number();
        case UNCOMPRESSED_BYTES -> uncompressedBytes = reader.number();
        case COMPRESSED_BYTES -> bytes = reader.number();
        case CHECKSUM -> checksum = reader.number();
        case DATA_PAGE -> reader.structure(inner -> readFirstVersion(reader, inner));
        case DICTIONARY_PAGE -> reader.structure(inner -> readValues(reader, inner));
        case DATA_PAGE_V2 -> reader.structure(inner -> readSecondVersion(reader, inner));
        default -> {}
      }
    });
    length = in.position() - start;
  }

  private void readValues(ThriftReader reader, int field) {
    if (field == VALUES) {
      values = reader.number();
    } else if (field == ENCODING) {
      encoding = encoding(reader.number());
    }
  }

  private void readFirstVersion(ThriftReader reader, int field) {
    if (field == DEFINITION_ENCODING) {
      definitionEncoding = encoding(reader.number());
    } else {
      readValues(reader, field);
    }
  }

  private void readSecondVersion(ThriftReader reader, int field) {
    switch (field) {
      case VALUES -> values = reader.number();
      case ENCODING_V2 -> encoding = encoding(reader.number());
      case DEFINITION_BYTES -> definitionBytes = reader.number();
      case REPETITION_BYTES -> repetitionBytes = reader.number();
      case IS_COMPRESSED -> compressed = reader.flag();
      default -> {}
    }
  }

  private static Encoding encoding(int code) {
    return code >= 0 && code < ENCODINGS.size() ? ENCODINGS.get(code) : Encoding.UNKNOWN;
  }

  /** The kind of a page that {@linkplain #fits fits}. */
  Kind kind() {
    return Kind.values()[kind];
  }

  /** Bytes of the header itself. */
  int length() {
    return length;
  }

  /** Bytes of the page behind its header. */
  int bytes() {
    return bytes;
  }

  /** The CRC-32 of those bytes, or null if the writer has left it out. */
  @Nullable Integer checksum() {
    return checksum;
  }

  /** Values of a data page, NULLs included, or entries of a dictionary. */
  int values() {
    return values;
  }

  /** The encoding of the values. */
  Encoding encoding() {
    return encoding;
  }

  /** The encoding of the definition levels in a page of the first version. */
  Encoding definitionEncoding() {
    return definitionEncoding;
  }

  /** Bytes of the repetition levels, with which a page of the second version begins. */
  int repetitionBytes() {
    return repetitionBytes;
  }

  /** Bytes before the compressed part. */
  int levelBytes() {
    return repetitionBytes + definitionBytes;
  }

  /** Bytes that the compressed part becomes. */
  int uncompressedBytes() {
    return uncompressedBytes - levelBytes();
  }

  /** Whether the page is compressed, if its column is. */
  boolean compressed() {
    return compressed;
  }

  /** Whether its numbers are possible for a page of which this many bytes are left. */
  boolean fits(long left) {
    return kind >= 0
        && kind < Kind.values().length
        && (values >= 0 || kind() == Kind.INDEX)
        && repetitionBytes >= 0
        && definitionBytes >= 0
        && (long) repetitionBytes + definitionBytes <= Math.min(bytes, uncompressedBytes)
        && bytes <= left - length;
  }
}
