package io.phenixdb.executor.file.page;

import dev.hardwood.InputFile;
import dev.hardwood.metadata.ColumnChunk;
import dev.hardwood.metadata.ColumnMetaData;
import dev.hardwood.metadata.CompressionCodec;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The page headers of a column chunk, each validated. The libraries trust them: a page that exceeds
 * its chunk causes an endless loop, and Snappy overruns its buffer if a page expands beyond its
 * declared size. Only the first bytes of each page are read. Confined to one thread.
 */
public final class PageChain {
  /** Page headers are small, but statistics in them can hold long texts. */
  private static final int MAX_HEADER_BYTES = 16 << 20;

  private static final int USUAL_HEADER_BYTES = 1 << 12;

  private final InputFile file;
  private final ColumnMetaData column;
  private final long end;

  /** Where the next header begins. */
  private long position;

  /** The values of the data pages so far. */
  private long values;

  PageChain(InputFile file, ColumnChunk chunk) throws IOException {
    this.file = file;
    this.column = chunk.metaData();
    this.position = chunk.chunkStartOffset();
    this.end = position + column.totalCompressedSize();
    if (position < 0 || end < position || end > file.length()) {
      throw damaged("the column does not lie in the file");
    }
  }

  /** Checks all pages of a chunk; 22P04 for one that does not fit. */
  public static void check(InputFile file, ColumnChunk chunk) throws IOException {
    PageChain chain = new PageChain(file, chunk);
    while (chain.values < chain.column.numValues()) {
      var _ = chain.next();
    }
  }

  /** The next header; 22P04 if there is none, or if it does not fit. */
  PageHeader next() throws IOException {
    if (position == end) {
      throw damaged("only " + values + " of " + column.numValues() + " are here");
    }
    PageHeader page = read(USUAL_HEADER_BYTES);
    if (page.kind() == PageHeader.Kind.DATA || page.kind() == PageHeader.Kind.DATA_V2) {
      values += page.values();
    }
    position += (long) page.length() + page.bytes();
    return page;
  }

  /** The offset in the file behind the last page. */
  long position() {
    return position;
  }

  /** Reads a header from the first bytes of its page, and from more if those do not hold it. */
  private PageHeader read(int wantedBytes) throws IOException {
    ByteBuffer bytes = file.readRange(position, (int) Math.min(end - position, wantedBytes));
    try {
      PageHeader page = new PageHeader(bytes);
      if (!page.fits(end - position)) {
        throw damaged("a page claims " + page.values() + " values in " + page.bytes() + " bytes");
      }
      if (column.codec() == CompressionCodec.SNAPPY
          && page.compressed()
          && page.bytes() > page.levelBytes()) {
        bytes.position(bytes.position() + page.levelBytes());
        long becomes = ThriftReader.unsigned(bytes);
        if (becomes != page.uncompressedBytes()) {
          throw damaged("a page becomes " + becomes + " bytes");
        }
      }
      return page;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      if (wantedBytes < Math.min(end - position, MAX_HEADER_BYTES)) {
        return read(16 * wantedBytes);
      }
      throw damaged("the header of a page cannot be read");
    }
  }

  /** The error 22P04 for the current place. */
  DatabaseException damaged(String what) {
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
