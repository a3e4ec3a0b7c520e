package io.phenixdb.executor.file.parquet;

import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file of a scan, with the fields and the row groups that the scan wants. Thread-safe. */
final class ScannedFile implements AutoCloseable {
  private final ParquetScan scan;
  private final int index;
  private final ParquetFile file;

  /** The wanted fields that the file has. */
  private final List<ParquetField> fields = new ArrayList<>();

  /** For each wanted column, its position in {@link #fields}, or -1. */
  private final int[] positions;

  private final List<RowRun> groups;

  private ScannedFile(ParquetScan scan, int index, ParquetFile file) {
    this.scan = scan;
    this.index = index;
    this.file = file;
    this.positions = new int[scan.wanted().length];
    for (int i = 0; i < positions.length; i++) {
      ParquetField field = field(scan.wanted()[i]);
      if (field != null && !fields.contains(field)) {
        fields.add(field);
      }
      positions[i] = fields.indexOf(field);
    }
    this.groups =
        RowRun.matching(
            file.metadata(),
            scan.ranges(),
            column -> field(column) instanceof ParquetField field ? FlatColumn.of(field) : null);
  }

  /** Opens the file at a position among those of the table. */
  static ScannedFile open(ParquetScan scan, int index) {
    SourceFile source = scan.table().files().get(index);
    try {
      ParquetFile file = ParquetFile.open(source);
      try {
        return new ScannedFile(scan, index, file);
      } catch (RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(source, e);
    }
  }

  SourceFile source() {
    return scan.table().files().get(index);
  }

  /** A run for each row group that may have wanted rows. */
  List<RowRun> groups() {
    return groups;
  }

  /** The field of a column, or null if the file has none. */
  private @Nullable ParquetField field(int position) {
    FileColumn column = scan.table().columns().get(position);
    int place = scan.table().names().get(index).indexOf(column.name());
    if (place < 0) {
      return null;
    }
    SchemaNode node = file.fields().get(place);
    return new ParquetField(
        source(), place, node, FieldShape.of(node), column.type(), scan.values());
  }

  RunReader read(RowRun run) throws IOException {
    return new RunReader(file, fields, run);
  }

  /** The scan's columns of a batch that a reader has returned. */
  Batch arranged(Batch read) {
    ColumnVector[] result = new ColumnVector[positions.length];
    for (int i = 0; i < result.length; i++) {
      result[i] =
          positions[i] < 0
              ? NullColumns.of(scan.table().columns().get(scan.wanted()[i]).type(), read.size())
              : read.column(positions[i]);
    }
    return Batch.of(read.size(), result);
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(source(), e);
    }
  }
}
