package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.FileParts;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Files as a table with more columns, whose values come from the path of each row's file. */
record PathColumns(ReadableFile files, List<Column> added) implements ReadableFile {
  /** The column that names the file of each row. */
  static final Column FILE_NAME =
      new Column(new FileColumn("filename", DataType.VARCHAR), file -> file.path().toString());

  /** A column, and the text of its value for a file. */
  record Column(FileColumn column, Function<SourceFile, @Nullable String> text) {}

  static ReadableFile add(ReadableFile files, List<Column> added) {
    return added.isEmpty() ? files : new PathColumns(files, added);
  }

  @Override
  public String description() {
    return files.description();
  }

  @Override
  public List<FileColumn> columns() {
    return Stream.concat(files.columns().stream(), added.stream().map(Column::column)).toList();
  }

  @Override
  public double rows() {
    return files.rows();
  }

  @Override
  public FileCursor read(int[] fields, ZoneId zone) {
    return read(fields, List.of(), zone);
  }

  @Override
  public FileCursor read(int[] fields, List<ColumnRange> ranges, ZoneId zone) {
    return widened(files.read(stored(fields), stored(ranges), zone), fields, zone);
  }

  @Override
  public boolean splits() {
    return files.splits();
  }

  @Override
  public @Nullable FileParts split(int[] fields, List<ColumnRange> ranges, ZoneId zone, int most) {
    FileParts parts = files.split(stored(fields), stored(ranges), zone, most);
    if (parts == null) {
      return null;
    }
    return new FileParts() {
      @Override
      public int count() {
        return parts.count();
      }

      @Override
      public FileCursor open(int part) {
        return widened(parts.open(part), fields, zone);
      }

      @Override
      public void close() {
        parts.close();
      }
    };
  }

  private int[] stored(int[] fields) {
    int stored = files.columns().size();
    return Arrays.stream(fields).filter(field -> field < stored).toArray();
  }

  private List<ColumnRange> stored(List<ColumnRange> ranges) {
    int stored = files.columns().size();
    return ranges.stream().filter(range -> range.column() < stored).toList();
  }

  private FileCursor widened(FileCursor rows, int[] fields, ZoneId zone) {
    JavaValues values = new JavaValues(zone);
    return new FileCursor() {
      @Override
      public SourceFile file() {
        return rows.file();
      }

      @Override
      public long line(int row) {
        return rows.line(row);
      }

      @Override
      public @Nullable Batch next() {
        Batch batch = rows.next();
        return batch == null ? null : widened(batch, fields, rows.file(), values);
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  private Batch widened(Batch batch, int[] fields, SourceFile file, JavaValues values) {
    int stored = files.columns().size();
    ColumnVector[] columns = new ColumnVector[fields.length];
    int next = 0;
    for (int i = 0; i < fields.length; i++) {
      if (fields[i] < stored) {
        columns[i] = batch.column(next++);
      } else {
        Column extra = added.get(fields[i] - stored);
        DataType type = extra.column().type();
        columns[i] =
            BoxedValues.repeat(type, values.toLayout(extra.text().apply(file), type), batch.size());
      }
    }
    return Batch.of(batch.size(), columns);
  }
}
