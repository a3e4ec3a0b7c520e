package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Files as a table with one more column, which names the file of each row. */
record NamedFiles(ReadableFile files) implements ReadableFile {
  private static final FileColumn NAME = new FileColumn("filename", DataType.VARCHAR);

  @Override
  public String description() {
    return files.description();
  }

  @Override
  public List<FileColumn> columns() {
    List<FileColumn> columns = new ArrayList<>(files.columns());
    columns.add(NAME);
    return columns;
  }

  @Override
  public double rows() {
    return files.rows();
  }

  @Override
  public FileCursor read(int[] fields, ZoneId zone) {
    int name = files.columns().size();
    FileCursor rows = files.read(Arrays.stream(fields).filter(f -> f != name).toArray(), zone);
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
        return batch == null ? null : named(batch, fields, name, rows.file());
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }

  private static Batch named(Batch batch, int[] fields, int name, SourceFile file) {
    byte[] path = file.path().toString().getBytes(StandardCharsets.UTF_8);
    ColumnVector[] columns = new ColumnVector[fields.length];
    int next = 0;
    for (int i = 0; i < fields.length; i++) {
      columns[i] =
          fields[i] == name
              ? BoxedValues.repeat(DataType.VARCHAR, path, batch.size())
              : batch.column(next++);
    }
    return Batch.of(batch.size(), columns);
  }
}
