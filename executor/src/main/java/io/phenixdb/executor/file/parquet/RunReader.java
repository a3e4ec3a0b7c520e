package io.phenixdb.executor.file.parquet;

import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.page.ChunkReader;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads some fields of a run of rows. Flat ones are decoded by columns. The library reads the
 * others row by row: nested ones, and those with a rare codec or encoding. Confined to one thread.
 */
final class RunReader implements Closeable {
  private final int width;
  private final long end;
  private final List<Flat> flat = new ArrayList<>();
  private final List<Nested> nested = new ArrayList<>();
  private final @Nullable RowReader rows;

  /** The position in the file of the next row. */
  private long row;

  /** A flat field, and its position in the result. */
  private record Flat(int position, FlatColumn column, ChunkReader chunks) {}

  /** Another field, its position in the result, and its index in the library's rows. */
  private record Nested(int position, ParquetField field, int index) {}

  /** Starts to read distinct fields. */
  RunReader(ParquetFile file, List<ParquetField> fields, RowRun run) throws IOException {
    this.width = fields.size();
    this.row = run.start();
    this.end = run.end();
    boolean byName = canSelectByName(file);
    for (int i = 0; i < width; i++) {
      ParquetField field = fields.get(i);
      if (FlatColumn.of(field) instanceof FlatColumn column
          && run.groups().stream()
              .allMatch(group -> ChunkReader.reads(group.columns().get(column.chunk())))) {
        flat.add(new Flat(i, column, file.chunks(column.node(), run)));
      } else {
        nested.add(new Nested(i, field, byName ? nested.size() : field.place()));
      }
    }
    String[] names = nested.stream().map(each -> each.field().node().name()).toArray(String[]::new);
    this.rows =
        nested.isEmpty()
            ? null
            : file.rowReader(
                byName ? ColumnProjection.columns(names) : ColumnProjection.all(), run);
  }

  /** The library takes a name with a dot for the path to a nested field. */
  private static boolean canSelectByName(ParquetFile file) {
    List<String> names = file.fields().stream().map(SchemaNode::name).toList();
    return Set.copyOf(names).size() == names.size()
        && names.stream().noneMatch(name -> name.isEmpty() || name.contains("."));
  }

  /** Returns the next rows, or null at the end of the run. A batch ends with any column's page. */
  @Nullable Batch next() throws IOException {
    if (row == end) {
      return null;
    }
    int count = (int) Math.min(Batch.TARGET_ROWS, end - row);
    for (Flat each : flat) {
      count = each.chunks().available(count, Batch.TARGET_BYTES / width);
    }
    ColumnVector[] result = new ColumnVector[width];
    if (rows != null) {
      count = readNested(rows, count, result);
    }
    for (Flat each : flat) {
      result[each.position()] = each.column().read(each.chunks().read(count), row);
    }
    row += count;
    return Batch.of(count, result);
  }

  /** Reads as many rows as fit into a batch, up to a limit, and returns their number. */
  private int readNested(RowReader reader, int most, ColumnVector[] result) throws IOException {
    List<ColumnBuilder> builders =
        nested.stream().map(each -> new ColumnBuilder(each.field().type(), 1)).toList();
    int count = 0;
    for (long bytes = 0; count < most && bytes < Batch.TARGET_BYTES; count++) {
      requireRow(reader.hasNext(), row + count);
      reader.next();
      bytes = 0;
      for (int i = 0; i < nested.size(); i++) {
        Nested each = nested.get(i);
        Object value = each.field().convert(reader.getRawValue(each.index()), row + count);
        BoxedValues.append(builders.get(i), value);
        bytes += builders.get(i).sizeBytes();
      }
    }
    for (int i = 0; i < nested.size(); i++) {
      result[nested.get(i).position()] = builders.get(i).build();
    }
    return count;
  }

  private void requireRow(boolean present, long position) throws EOFException {
    if (!present) {
      throw new EOFException("it is damaged, and holds " + position + " of its " + end + " rows");
    }
  }

  /** The library tells again of damage that it has found. */
  @Override
  public void close() throws IOException {
    if (rows != null) {
      rows.close();
    }
  }
}
