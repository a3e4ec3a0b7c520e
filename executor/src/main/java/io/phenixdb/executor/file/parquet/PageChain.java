package io.phenixdb.executor.file.parquet;

import dev.hardwood.InputFile;
import dev.hardwood.metadata.ColumnChunk;
import dev.hardwood.metadata.ColumnMetaData;
import dev.hardwood.metadata.CompressionCodec;
import dev.hardwood.metadata.FileMetaData;
import dev.hardwood.metadata.RowGroup;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Validates the page headers of a Parquet file before the libraries read it, because they trust
 * them. A page that exceeds its column chunk causes an endless loop on threads that cannot be
 * stopped, and Snappy overruns its buffer if a page expands beyond its declared size. Only the
 * first bytes of each page are read.
 */
public final class PageChain {
  /** Page headers are small, but statistics in them can hold long texts. */
  private static final int MAX_HEADER_BYTES = 16 << 20;

  private static final int USUAL_HEADER_BYTES = 1 << 12;

  /** PAR1, with which a file begins. */
  private static final int MARK_BYTES = 4;

  /** The metadata's length, and PAR1 again. */
  private static final int END_BYTES = 8;

  private final InputFile file;

  private PageChain(InputFile file) {
    this.file = file;
  }

  /** Checks all pages of an open file; 22P04 for one that does not fit. */
  public static void check(InputFile file, FileMetaData metadata) throws IOException {
    PageChain chain = new PageChain(file);
    for (RowGroup group : metadata.rowGroups()) {
      for (ColumnChunk column : group.columns()) {
        requireLibrary(column.metaData().codec());
        chain.check(column.metaData(), column.chunkStartOffset());
        if (group.numRows() < 0 || group.numRows() > column.metaData().numValues()) {
          throw damaged(
              column.metaData(),
              column.chunkStartOffset(),
              "the row group claims " + group.numRows() + " rows");
        }
      }
    }
    // An early writer for Rust left the total at zero.
    boolean countsDiffer = metadata.numRows() != 0 && metadata.numRows() != rows(metadata);
    if (countsDiffer || (metadata.rowGroups().isEmpty() && chain.holdsData())) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the Parquet file is damaged: it claims " + metadata.numRows() + " rows and has others");
    }
  }

  /** The rows of all row groups. */
  static long rows(FileMetaData metadata) {
    return metadata.rowGroups().stream().mapToLong(RowGroup::numRows).sum();
  }

  private static void requireLibrary(CompressionCodec codec) {
    if (codec == CompressionCodec.BROTLI) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the Parquet file is compressed with Brotli, which is not read; write it with Zstandard");
    } else if (codec == CompressionCodec.SNAPPY) {
      OptionalLibrary.SNAPPY.require("a Parquet file that is compressed with Snappy");
    } else if (codec == CompressionCodec.LZ4 || codec == CompressionCodec.LZ4_RAW) {
      OptionalLibrary.LZ4.require("a Parquet file that is compressed with LZ4");
    }
  }

  /** Whether there is anything between the mark at the beginning and the metadata at the end. */
  private boolean holdsData() throws IOException {
    ByteBuffer end = file.readRange(file.length() - END_BYTES, END_BYTES);
    int metadataBytes = end.order(ByteOrder.LITTLE_ENDIAN).getInt(end.position());
    return file.length() > MARK_BYTES + metadataBytes + END_BYTES;
  }

  private void check(ColumnMetaData column, long start) throws IOException {
    long end = start + column.totalCompressedSize();
    if (start < 0 || end < start || end > file.length()) {
      throw damaged(column, start, "the column does not lie in the file");
    }
    long position = start;
    long values = 0;
    while (position < end && values < column.numValues()) {
      PageHeader page = page(column, position, end, USUAL_HEADER_BYTES);
      values += page.values();
      position += page.length() + page.bytes();
    }
    if (values < column.numValues()) {
      throw damaged(column, position, "only " + values + " of " + column.numValues() + " are here");
    }
  }

  /** Reads a header from the first bytes of its page, and from more if those do not hold it. */
  private PageHeader page(ColumnMetaData column, long position, long end, int wantedBytes)
      throws IOException {
    ByteBuffer bytes = file.readRange(position, (int) Math.min(end - position, wantedBytes));
    try {
      PageHeader page = new PageHeader(bytes);
      if (!page.fits(end - position)) {
        throw damaged(column, position, "a page claims " + page.bytes() + " bytes");
      }
      if (column.codec() == CompressionCodec.SNAPPY
          && page.compressed()
          && page.bytes() > page.levelBytes()) {
        bytes.position(bytes.position() + (int) page.levelBytes());
        long becomes = ThriftReader.unsigned(bytes);
        if (becomes != page.uncompressedBytes()) {
          throw damaged(column, position, "a page becomes " + becomes + " bytes");
        }
      }
      return page;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      if (wantedBytes < Math.min(end - position, MAX_HEADER_BYTES)) {
        return page(column, position, end, 16 * wantedBytes);
      }
      throw damaged(column, position, "the header of a page cannot be read");
    }
  }

  private static DatabaseException damaged(ColumnMetaData column, long position, String what) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "the Parquet file is damaged at byte "
            + position
            + ", among the values of "
            + column.pathInSchema()
            + ": "
            + what);
  }
}
