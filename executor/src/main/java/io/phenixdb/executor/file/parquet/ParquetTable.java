package io.phenixdb.executor.file.parquet;

import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parquet files as a table.
 *
 * @param names for each file, the column name of each of its fields
 */
record ParquetTable(
    List<SourceFile> files, List<List<String>> names, List<FileColumn> columns, double rows)
    implements ReadableFile {

  @Override
  public String description() {
    return SourceFile.describe("parquet", files);
  }

  @Override
  public FileCursor read(int[] fields, ZoneId zone) {
    return read(fields, List.of(), zone);
  }

  @Override
  public FileCursor read(int[] fields, List<ColumnRange> ranges, ZoneId zone) {
    return new Cursor(fields, ranges, new JavaValues(zone));
  }

  private final class Cursor implements FileCursor {
    private final int[] wanted;
    private final List<ColumnRange> ranges;
    private final JavaValues values;

    /** The wanted fields that the current file has. */
    private final List<ParquetField> fields = new ArrayList<>();

    /** For each wanted column, its position in {@link #fields}, or -1. */
    private final int[] positions;

    private int part = -1;
    private @Nullable ParquetFileReader open;
    private Iterator<RowRun> runs = Collections.emptyIterator();
    private @Nullable RunReader run;

    Cursor(int[] wanted, List<ColumnRange> ranges, JavaValues values) {
      this.wanted = wanted;
      this.ranges = ranges;
      this.values = values;
      this.positions = new int[wanted.length];
    }

    @Override
    public SourceFile file() {
      return files.get(part);
    }

    @Override
    public long line(int row) {
      return 0;
    }

    @Override
    public @Nullable Batch next() {
      try {
        while (true) {
          if (run != null && run.next() instanceof Batch batch) {
            return arranged(batch);
          }
          closeRun();
          if (open != null && runs.hasNext()) {
            run = new RunReader(open, fields, runs.next());
            continue;
          }
          close();
          if (part + 1 == files.size()) {
            return null;
          }
          openNextFile();
        }
      } catch (IOException | RuntimeException e) {
        throw ParquetFormat.damaged(file(), e);
      }
    }

    private void openNextFile() throws IOException {
      part++;
      ParquetFileReader reader = ParquetFormat.open(file());
      open = reader;
      fields.clear();
      for (int i = 0; i < wanted.length; i++) {
        ParquetField field = field(reader, wanted[i]);
        if (field != null && !fields.contains(field)) {
          fields.add(field);
        }
        positions[i] = fields.indexOf(field);
      }
      runs =
          RowRun.matching(
                  reader.getFileMetaData(),
                  ranges,
                  column ->
                      field(reader, column) instanceof ParquetField field
                          ? FlatColumn.of(field)
                          : null)
              .iterator();
    }

    /** The field of a column, or null if the current file has none. */
    private @Nullable ParquetField field(ParquetFileReader reader, int position) {
      FileColumn column = columns.get(position);
      int place = names.get(part).indexOf(column.name());
      if (place < 0) {
        return null;
      }
      SchemaNode node = reader.getFileSchema().getRootNode().children().get(place);
      return new ParquetField(file(), place, node, FieldShape.of(node), column.type(), values);
    }

    private Batch arranged(Batch read) {
      ColumnVector[] result = new ColumnVector[wanted.length];
      Arrays.setAll(
          result,
          i ->
              positions[i] < 0
                  ? NullColumns.of(columns.get(wanted[i]).type(), read.size())
                  : read.column(positions[i]));
      return Batch.of(read.size(), result);
    }

    private void closeRun() throws IOException {
      RunReader ended = run;
      run = null;
      if (ended != null) {
        ended.close();
      }
    }

    @Override
    public void close() {
      ParquetFileReader reader = open;
      open = null;
      try (reader) {
        closeRun();
      } catch (IOException | RuntimeException e) {
        throw ParquetFormat.damaged(file(), e);
      }
    }
  }
}
