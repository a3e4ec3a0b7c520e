package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory of a segment file, at its end: columns, blocks, and of each block of a column its
 * place, checksum and zone map.
 *
 * @param columns the table's columns in the segment, first the two that every segment has: {@link
 *     #ROW_ID} and {@link #BEGIN}
 * @param pagesAt where the {@link PageChecksums} of all parts are, one behind the other, or {@link
 *     #NO_PAGES}
 * @param sorted the columns that ascend through the segment; none in version 1
 * @param series the texts that are stored once for each time series
 * @param paths of JSONB columns, whose values are in the last columns
 */
record SegmentFooter(
    long tableId,
    List<SegmentColumn> columns,
    long pagesAt,
    List<Block> blocks,
    List<SortedColumn> sorted,
    SeriesTable series,
    List<StoredPath> paths) {
  /** Column id of the row ids. */
  static final int ROW_ID = -1;

  /** Column id of the begin timestamps. */
  static final int BEGIN = -2;

  /** The position of the table's first column, which follows these two. */
  static final int FIRST_POSITION = 2;

  static final int MAGIC = 0x47535850;
  static final int END_MAGIC = 0x45535850;
  static final int FORMAT_VERSION = 7;

  static final int HEADER_BYTES = 16;

  /** The place of the {@link PageChecksums} in versions that have none. */
  static final long NO_PAGES = 0;

  /** Footer length, its checksum, the end magic. */
  static final int TRAILER_BYTES = 12;

  private static final int MAX_BLOCK_ROWS = 4096;

  SegmentFooter {
    columns = List.copyOf(columns);
    blocks = List.copyOf(blocks);
    sorted = List.copyOf(sorted);
    paths = List.copyOf(paths);
  }

  /** A column by its id in the table. */
  record SegmentColumn(int id, DataType type) {}

  /**
   * A block of rows.
   *
   * @param parts one for each column
   */
  record Block(
      int rows,
      long firstRowId,
      long lastRowId,
      long minBegin,
      long maxBegin,
      List<BlockPart> parts) {
    Block {
      parts = List.copyOf(parts);
    }
  }

  /**
   * The encoded rows of one column in a block.
   *
   * @param pagesBytes what the {@link PageChecksums} of the parts before it take
   */
  record BlockPart(long offsetBytes, int lengthBytes, int crc32c, ZoneMap zone, long pagesBytes) {
    Span span() {
      return new Span(offsetBytes, lengthBytes);
    }

    /** What the checksums of the parts up to this one take. */
    long endOfPages() {
      return pagesBytes + PageChecksums.bytes(lengthBytes);
    }
  }

  long rows() {
    long sum = 0;
    for (Block block : blocks) {
      sum += block.rows();
    }
    return sum;
  }

  /** The header of a segment file. */
  static byte[] header(long tableId) {
    ByteWriter out = new ByteWriter(HEADER_BYTES);
    out.putInt(MAGIC);
    out.putInt(FORMAT_VERSION);
    out.putLong(tableId);
    return out.toByteArray();
  }

  /** Footer and trailer. */
  byte[] toBytes() {
    ByteWriter out = new ByteWriter(1024);
    out.putLong(tableId);
    out.putVarLong(columns.size());
    for (SegmentColumn column : columns) {
      out.putInt(column.id());
      out.putString(JsonText.write(RecordJson.toJson(column.type())));
    }
    out.putLong(pagesAt);
    out.putVarLong(blocks.size());
    for (Block block : blocks) {
      out.putVarLong(block.rows());
      out.putLong(block.firstRowId());
      out.putLong(block.lastRowId());
      out.putLong(block.minBegin());
      out.putLong(block.maxBegin());
      for (BlockPart part : block.parts()) {
        out.putLong(part.offsetBytes());
        out.putInt(part.lengthBytes());
        out.putInt(part.crc32c());
        part.zone().write(out);
      }
    }
    out.putVarLong(sorted.size());
    for (SortedColumn column : sorted) {
      column.write(out);
    }
    series.write(out);
    StoredPath.write(paths, out);
    int length = out.size();
    out.putInt(length);
    out.putInt(Crc32c.of(out.array(), length));
    out.putInt(END_MAGIC);
    return out.toByteArray();
  }

  /** Bytes of the footer, given the trailer; XX001 when it is none. */
  static int length(ByteBuffer trailer, long fileBytes, String source) {
    ByteBuffer in = trailer.slice().order(ByteOrder.LITTLE_ENDIAN);
    int length = in.getInt(0);
    if (in.getInt(8) != END_MAGIC
        || length < 0
        || length > fileBytes - HEADER_BYTES - TRAILER_BYTES) {
      throw new ByteReader(trailer, source + " offset " + (fileBytes - TRAILER_BYTES))
          .corrupt("the end of a segment expected");
    }
    return length;
  }

  /**
   * Reads and validates a footer.
   *
   * @param version of the format of the file
   * @param source file and offset, for messages
   */
  static SegmentFooter read(
      ByteBuffer footer, int expectedCrc, int version, long fileBytes, String source) {
    int crc = Crc32c.of(footer.duplicate());
    ByteReader in = new ByteReader(footer, source);
    if (crc != expectedCrc) {
      throw in.corrupt("a footer with another checksum");
    }
    long tableId = in.getLong();
    List<SegmentColumn> columns = new ArrayList<>();
    int width = in.getCount(5);
    for (int i = 0; i < width; i++) {
      int id = in.getInt();
      Object type = JsonText.read(in.getString(), source);
      columns.add(new SegmentColumn(id, RecordJson.fromJson(type, DataType.class, source)));
    }
    long pagesAt = version < 4 ? NO_PAGES : in.getLong();
    List<Block> blocks = new ArrayList<>();
    int blockCount = in.getCount(33);
    long pagesBytes = 0;
    for (int i = 0; i < blockCount; i++) {
      Block block = readBlock(in, columns, pagesBytes, fileBytes);
      pagesBytes = width == 0 ? 0 : block.parts().getLast().endOfPages();
      blocks.add(block);
    }
    if (pagesAt < 0 || pagesAt > fileBytes - HEADER_BYTES) {
      throw in.corrupt("checksums of pages at " + pagesAt);
    }
    List<SortedColumn> sorted = new ArrayList<>();
    int sortedCount = version < 2 ? 0 : in.getCount(2);
    for (int i = 0; i < sortedCount; i++) {
      sorted.add(SortedColumn.read(in, width));
    }
    SeriesTable series = SeriesTable.read(in, columns, fileBytes);
    return new SegmentFooter(
        tableId, columns, pagesAt, blocks, sorted, series, StoredPath.read(in, columns));
  }

  private static Block readBlock(
      ByteReader in, List<SegmentColumn> columns, long pagesBytes, long fileBytes) {
    long rows = in.getVarLong();
    if (rows < 1 || rows > MAX_BLOCK_ROWS) {
      throw in.corrupt("a block of " + rows + " rows");
    }
    long firstRowId = in.getLong();
    long lastRowId = in.getLong();
    long minBegin = in.getLong();
    long maxBegin = in.getLong();
    List<BlockPart> parts = new ArrayList<>();
    long pages = pagesBytes;
    for (SegmentColumn column : columns) {
      long offset = in.getLong();
      int length = in.getInt();
      int crc = in.getInt();
      if (offset < HEADER_BYTES || length < 1 || offset > fileBytes - length) {
        throw in.corrupt("a block at offset " + offset + " of " + length + " bytes");
      }
      BlockPart part = new BlockPart(offset, length, crc, ZoneMap.read(in, column.type()), pages);
      pages = part.endOfPages();
      parts.add(part);
    }
    return new Block((int) rows, firstRowId, lastRowId, minBegin, maxBegin, parts);
  }
}
