package io.phenixdb.executor.file;

import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Files that give their rows one by one, as a table.
 *
 * @param format its name
 * @param rows an estimate of their number
 */
public record RowTable(
    String format, List<SourceFile> files, List<FileColumn> columns, double rows, Opener opener)
    implements ReadableFile {

  /** Opens a file, whose rows the caller closes. */
  @FunctionalInterface
  public interface Opener {
    /**
     * The rows of a file.
     *
     * @param file position among the files
     * @param fields positions of the columns that will be asked for
     * @param zone of moments whose text names none
     */
    FileRows open(int file, int[] fields, ZoneId zone);
  }

  @Override
  public String description() {
    return SourceFile.describe(format, files);
  }

  @Override
  public FileCursor read(int[] fields, ZoneId zone) {
    return new Cursor(fields, zone);
  }

  private final class Cursor implements FileCursor {
    private final int[] fields;
    private final ZoneId zone;
    private final long[] lines = new long[Batch.TARGET_ROWS];
    private int part;
    private @Nullable FileRows open;

    Cursor(int[] fields, ZoneId zone) {
      this.fields = fields;
      this.zone = zone;
    }

    @Override
    public SourceFile file() {
      return files.get(part);
    }

    @Override
    public long line(int row) {
      return lines[row];
    }

    @Override
    public @Nullable Batch next() {
      while (part < files.size()) {
        FileRows current = open == null ? opener.open(part, fields, zone) : open;
        open = current;
        Batch batch = batch(current);
        if (batch != null) {
          return batch;
        }
        close();
        part++;
      }
      return null;
    }

    private @Nullable Batch batch(FileRows current) {
      ColumnBuilder[] builders =
          Arrays.stream(fields)
              .mapToObj(field -> new ColumnBuilder(columns.get(field).type(), 1))
              .toArray(ColumnBuilder[]::new);
      int count = 0;
      for (long bytes = 0;
          count < Batch.TARGET_ROWS && bytes < Batch.TARGET_BYTES && current.next();
          count++) {
        lines[count] = current.line();
        bytes = 0;
        for (int i = 0; i < fields.length; i++) {
          current.append(fields[i], builders[i]);
          bytes += builders[i].sizeBytes();
        }
      }
      return count == 0
          ? null
          : Batch.of(
              count,
              Arrays.stream(builders).map(ColumnBuilder::build).toArray(ColumnVector[]::new));
    }

    @Override
    public void close() {
      if (open != null) {
        open.close();
      }
      open = null;
    }
  }
}
