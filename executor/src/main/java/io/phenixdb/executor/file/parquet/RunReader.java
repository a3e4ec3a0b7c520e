package io.phenixdb.executor.file.parquet;

import dev.hardwood.reader.ColumnReader;
import dev.hardwood.reader.ColumnReaders;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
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
 * Reads some fields of a run of rows: flat ones by columns, and nested ones row by row. The library
 * decodes the pages ahead on its own threads. Confined to one thread.
 */
final class RunReader implements Closeable {
  /** The rows that the library's threads hand over at once. */
  private static final int DECODED_ROWS = 8 * Batch.TARGET_ROWS;

  private final int width;
  private final long end;
  private final List<Flat> flat = new ArrayList<>();
  private final List<Nested> nested = new ArrayList<>();
  private final @Nullable ColumnReaders columns;
  private final @Nullable RowReader rows;

  /** The position in the file of the next row. */
  private long row;

  /** The rows of the library's current batch, and how many of them were taken. */
  private int decoded;

  private int taken;

  /** A flat field, and its position in the result. */
  private record Flat(int position, FlatColumn column) {}

  /** Another field, its position in the result, and its index in the library's rows. */
  private record Nested(int position, ParquetField field, int index) {}

  /** Starts to read distinct fields. If that fails, closing the file ends what has started. */
  RunReader(ParquetFileReader file, List<ParquetField> fields, RowRun run) throws IOException {
    this.width = fields.size();
    this.row = run.start();
    this.end = run.end();
    boolean byName = canSelectByName(file);
    for (int i = 0; i < width; i++) {
      ParquetField field = fields.get(i);
      if (byName && FlatColumn.of(field) instanceof FlatColumn column) {
        flat.add(new Flat(i, column));
      } else {
        nested.add(new Nested(i, field, byName ? nested.size() : field.place()));
      }
    }
    String[] flatNames = flat.stream().map(each -> each.column().name()).toArray(String[]::new);
    String[] nestedNames =
        nested.stream().map(each -> each.field().node().name()).toArray(String[]::new);
    this.columns =
        flat.isEmpty()
            ? null
            : file.buildColumnReaders(ColumnProjection.columns(flatNames))
                .batchSize(DECODED_ROWS)
                .skip(row)
                .head(end - row)
                .build();
    this.rows =
        nested.isEmpty()
            ? null
            : file.buildRowReader()
                .projection(byName ? ColumnProjection.columns(nestedNames) : ColumnProjection.all())
                .skip(row)
                .head(end - row)
                .build();
  }

  /** The library takes a name with a dot for the path to a nested field. */
  private static boolean canSelectByName(ParquetFileReader file) {
    List<String> names =
        file.getFileSchema().getRootNode().children().stream().map(SchemaNode::name).toList();
    return Set.copyOf(names).size() == names.size()
        && names.stream().noneMatch(name -> name.isEmpty() || name.contains("."));
  }

  /** Returns the next rows, or null at the end of the run. */
  @Nullable Batch next() throws IOException {
    if (row == end) {
      return null;
    }
    int count = (int) Math.min(Batch.TARGET_ROWS, end - row);
    ColumnVector[] result = new ColumnVector[width];
    if (columns != null) {
      count = decodedRows(columns, count);
    }
    if (rows != null) {
      count = readNested(rows, count, result);
    }
    if (columns != null) {
      for (Flat each : flat) {
        ColumnReader reader = columns.getColumnReader(each.column().name());
        result[each.position()] = each.column().read(reader, taken, count, row);
      }
      taken += count;
    }
    row += count;
    return Batch.of(count, result);
  }

  /** Returns how many rows of the flat fields are decoded and fit into a batch, up to a limit. */
  private int decodedRows(ColumnReaders readers, int most) throws IOException {
    if (taken == decoded) {
      requireRow(readers.nextBatch(), row);
      decoded = readers.getRecordCount();
      taken = 0;
    }
    int count = Math.min(most, decoded - taken);
    for (Flat each : flat) {
      ColumnReader reader = readers.getColumnReader(each.column().name());
      count = each.column().fitting(reader, taken, count, Batch.TARGET_BYTES / width);
    }
    return count;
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
    try (ColumnReaders _ = columns) {
      if (rows != null) {
        rows.close();
      }
    }
  }
}
