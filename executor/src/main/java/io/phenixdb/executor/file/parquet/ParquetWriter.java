package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.file.RowWriter;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Writes batches to a Parquet file: {@code PAR1}, row groups, their metadata, its length, {@code
 * PAR1}. Holds one row group in memory, compressed. Confined to one thread.
 */
public final class ParquetWriter implements RowWriter {
  private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
  private static final long GROUP_BYTES = 64L << 20;
  private static final int GROUP_ROWS = 1 << 20;
  private static final int FORMAT_VERSION = 2;

  private final OutputStream out;
  private final List<ParquetColumn> columns;
  private final List<RowGroup> groups = new ArrayList<>();
  private List<ColumnChunk> chunks;
  private long offset;
  private int groupRows;
  private long rows;

  private record RowGroup(List<ChunkMetadata> chunks, int rows) {}

  /**
   * A file that has no rows yet.
   *
   * @param out stays open
   */
  public ParquetWriter(OutputStream out, List<FileColumn> fields) throws IOException {
    this(out, fields, new int[fields.size()]);
  }

  /**
   * A file that has no rows yet, of a table that is made of several files.
   *
   * @param out stays open
   * @param ids what the table knows each column by, 0 for nothing; the elements of a list have the
   *     next one
   */
  public ParquetWriter(OutputStream out, List<FileColumn> fields, int[] ids) throws IOException {
    this.out = out;
    this.columns =
        IntStream.range(0, ids.length)
            .mapToObj(i -> ParquetColumn.of(fields.get(i).name(), fields.get(i).type(), ids[i]))
            .toList();
    this.chunks = newChunks();
    write(MAGIC);
  }

  private List<ColumnChunk> newChunks() {
    return columns.stream().map(ColumnChunk::new).toList();
  }

  private void write(byte[] bytes) throws IOException {
    out.write(bytes);
    offset += bytes.length;
  }

  @Override
  public void write(Batch batch) throws IOException {
    long bytes = 0;
    for (int i = 0; i < chunks.size(); i++) {
      chunks.get(i).append(batch.column(i), batch.size());
      bytes += chunks.get(i).sizeBytes();
    }
    groupRows += batch.size();
    if (bytes >= GROUP_BYTES || groupRows >= GROUP_ROWS) {
      endGroup();
    }
  }

  private void endGroup() throws IOException {
    if (groupRows == 0) {
      return;
    }
    List<ChunkMetadata> metadata = new ArrayList<>();
    for (ColumnChunk chunk : chunks) {
      long start = offset;
      write(chunk.finish());
      metadata.add(chunk.metadata(start));
    }
    groups.add(new RowGroup(metadata, groupRows));
    rows += groupRows;
    groupRows = 0;
    chunks = newChunks();
  }

  /** By the ids of columns, what is known of their values once the file is finished. */
  public Map<Integer, Extremes> extremes() {
    Map<Integer, Extremes> found = new HashMap<>();
    for (RowGroup group : groups) {
      for (ChunkMetadata chunk : group.chunks()) {
        Extremes extremes = chunk.extremes();
        if (extremes != null && chunk.column().id() > 0) {
          found.merge(chunk.column().id(), extremes, Extremes::and);
        }
      }
    }
    return found;
  }

  @Override
  public void finish() throws IOException {
    endGroup();
    ThriftWriter meta = new ThriftWriter().number(1, FORMAT_VERSION);
    int elements = 1 + columns.stream().mapToInt(ParquetColumn::schemaElements).sum();
    meta.list(2, ThriftWriter.Elements.STRUCTS, elements);
    meta.beginElement().text(4, "schema").number(5, columns.size()).end();
    columns.forEach(column -> column.describe(meta));
    meta.large(3, rows);
    meta.list(4, ThriftWriter.Elements.STRUCTS, groups.size());
    groups.forEach(group -> describe(group, meta));
    meta.text(6, "PhenixDB");
    // That extremes are compared as the types say, without which readers do not trust them.
    meta.list(7, ThriftWriter.Elements.STRUCTS, columns.size());
    columns.forEach(column -> meta.beginElement().begin(1).end().end());
    byte[] footer = meta.finish();
    write(footer);
    ByteWriter end = new ByteWriter(Integer.BYTES);
    end.putInt(footer.length);
    write(end.toByteArray());
    write(MAGIC);
  }

  private static void describe(RowGroup group, ThriftWriter meta) {
    meta.beginElement().list(1, ThriftWriter.Elements.STRUCTS, group.chunks().size());
    long bytes = 0;
    for (ChunkMetadata chunk : group.chunks()) {
      chunk.describe(meta);
      bytes += chunk.uncompressedBytes();
    }
    meta.large(2, bytes).large(3, group.rows()).end();
  }
}
