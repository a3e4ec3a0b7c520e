package io.phenixdb.executor.file.parquet;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.FileParts;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.time.ZoneId;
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
  /** Fewer rows are read in less time than it takes to wake another thread. */
  private static final int MIN_SPLIT_ROWS = 32_768;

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
    return new ParquetScan(this, fields, ranges, zone).read(0, files.size());
  }

  @Override
  public boolean splits() {
    return rows >= MIN_SPLIT_ROWS;
  }

  @Override
  public @Nullable FileParts split(int[] fields, List<ColumnRange> ranges, ZoneId zone, int most) {
    return splits() ? new ParquetScan(this, fields, ranges, zone).split(most) : null;
  }
}
