package io.phenixdb.storage.table.segment;

import static io.phenixdb.storage.table.segment.SegmentFooter.FIRST_POSITION;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.table.segment.SegmentFooter.Block;
import io.phenixdb.storage.table.segment.SegmentFooter.BlockPart;
import io.phenixdb.storage.table.segment.SegmentFooter.SegmentColumn;
import io.phenixdb.storage.tier.ImageOutput;
import io.phenixdb.storage.tier.ObjectStore.Span;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a segment block by block. Confined to one thread; the caller closes it. */
public final class SegmentWriter implements AutoCloseable {
  private final long tableId;
  private final List<SegmentColumn> columns = new ArrayList<>();
  private final boolean heavy;
  private final DataType[] types;
  private final ImageOutput out;
  private final List<Block> blocks = new ArrayList<>();
  private final ByteWriter pages = new ByteWriter(1024);
  private final List<SortedColumnDetector> detectors = new ArrayList<>();
  private final PathWriter paths;
  private final @Nullable SeriesWriter series;

  /**
   * Begins a segment.
   *
   * @param columnIds ids of the table's columns, in the order of {@link #addBlock}
   * @param heavy whether bytes count more than time: the cold tier
   * @param temporary the file in which it grows, or null for the heap
   */
  public SegmentWriter(
      long tableId, int[] columnIds, DataType[] types, boolean heavy, @Nullable NewFile temporary)
      throws IOException {
    this(tableId, columnIds, types, heavy, temporary, SeriesColumn.NONE);
  }

  /** Begins a segment of a table that may have a {@link SeriesColumn}. */
  public SegmentWriter(
      long tableId,
      int[] columnIds,
      DataType[] types,
      boolean heavy,
      @Nullable NewFile temporary,
      int seriesColumnId)
      throws IOException {
    this.tableId = tableId;
    this.heavy = heavy;
    this.types = types;
    columns.add(new SegmentColumn(SegmentFooter.ROW_ID, DataType.BIGINT));
    columns.add(new SegmentColumn(SegmentFooter.BEGIN, DataType.BIGINT));
    for (int i = 0; i < columnIds.length; i++) {
      detectors.add(new SortedColumnDetector(columns.size()));
      columns.add(new SegmentColumn(columnIds[i], types[i]));
    }
    int seriesColumn = Arrays.stream(columnIds).boxed().toList().indexOf(seriesColumnId);
    this.series = seriesColumn < 0 ? null : new SeriesWriter(types, seriesColumn);
    if (series != null) {
      columns.add(new SegmentColumn(SeriesTable.NUMBERS_ID, DataType.BIGINT));
    }
    this.paths = new PathWriter(columns, this::part);
    this.out = new ImageOutput(temporary);
    out.write(SegmentFooter.header(tableId));
  }

  /** A finished segment: its bytes, their checksum and a digest for its name. */
  public record Finished(StoredImage image, long crc32c, String digest) {}

  /**
   * Adds a block of at most 4096 rows.
   *
   * @param rowIds ascending
   * @param begins begin timestamps
   * @param values stay as they are until {@link #finish}
   */
  public void addBlock(long[] rowIds, long[] begins, ColumnVector[] values) throws IOException {
    int rows = rowIds.length;
    List<BlockPart> parts = new ArrayList<>();
    parts.add(part(new LongColumn(DataType.BIGINT, rowIds, null, rows)));
    parts.add(part(new LongColumn(DataType.BIGINT, begins, null, rows)));
    ColumnVector numbers = series == null ? null : series.add(values, rows);
    for (int i = 0; i < values.length; i++) {
      parts.add(
          series != null && series.hasLastBlock(i)
              ? part(new byte[] {SeriesTable.REFERENCE}, ZoneMap.of(values[i], series.firstRows()))
              : part(values[i]));
      detectors.get(i).add(values[i]);
    }
    if (numbers != null) {
      parts.add(part(numbers));
    }
    paths.add(values, rows, parts);
    long minBegin = Arrays.stream(begins).min().orElseThrow();
    long maxBegin = Arrays.stream(begins).max().orElseThrow();
    blocks.add(new Block(rows, rowIds[0], rowIds[rows - 1], minBegin, maxBegin, parts));
  }

  private BlockPart part(ColumnVector column) throws IOException {
    return part(BlockCodec.encode(column, heavy), ZoneMap.of(column));
  }

  private BlockPart part(byte[] bytes, ZoneMap zone) throws IOException {
    BulkWork.pace();
    long offset = out.sizeBytes();
    int pagesBytes = pages.size();
    out.write(bytes);
    PageChecksums.write(bytes, pages);
    return new BlockPart(offset, bytes.length, Crc32c.of(bytes, bytes.length), zone, pagesBytes);
  }

  /** Bytes written so far. */
  public long sizeBytes() {
    return out.sizeBytes();
  }

  /** Writes the footer and returns the synced image. */
  public Finished finish() throws IOException {
    List<SortedColumn> sorted =
        detectors.stream().map(SortedColumnDetector::finish).filter(Objects::nonNull).toList();
    List<StoredPath> stored = paths.finish(blocks);
    SeriesTable table = series == null ? SeriesTable.NONE : write(series);
    long pagesAt = out.sizeBytes();
    out.write(pages.toByteArray());
    out.write(
        new SegmentFooter(tableId, columns, pagesAt, blocks, sorted, table, stored).toBytes());
    StoredImage image = out.finish();
    return new Finished(image, out.crc32c(), out.digest());
  }

  private SeriesTable write(SeriesWriter collected) throws IOException {
    List<SeriesTable.Label> labels = new ArrayList<>();
    for (int i = 0; i < types.length; i++) {
      if (SeriesColumn.canLabel(types[i])
          && collected.label(i, types[i]) instanceof ColumnVector values
          && values.size() > 0) {
        byte[] bytes = BlockCodec.encode(values, heavy);
        Span span = new Span(out.sizeBytes(), bytes.length);
        out.write(bytes);
        int crc = Crc32c.of(bytes, bytes.length);
        labels.add(new SeriesTable.Label(FIRST_POSITION + i, values.size(), span, crc));
      }
    }
    return new SeriesTable(FIRST_POSITION + types.length, labels);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
