package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The text format of PostgreSQL's COPY: it names no columns, so that only COPY reads it. */
public final class TabFormat implements FileFormat {
  /** Its name in COPY. */
  public static final String NAME = "text";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Set<String> endings() {
    return Set.of();
  }

  @Override
  public Set<FileOption> options() {
    return EnumSet.of(
        FileOption.DELIMITER,
        FileOption.NULL,
        FileOption.HEADER,
        FileOption.ENCODING,
        FileOption.COMPRESSION,
        FileOption.SKIP,
        FileOption.DATE_FORMAT,
        FileOption.TIMESTAMP_FORMAT,
        FileOption.ON_ERROR);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "the format text names no columns: use COPY table FROM 'file' (FORMAT text), or"
            + " read_csv('file', delimiter = '\\t', null = '\\N')");
  }

  @Override
  public RecordText records(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    return new TabText(columns, options, zone);
  }

  /** What parts fields. */
  public static char delimiter(FileOptions options) {
    Character delimiter = options.character(FileOption.DELIMITER);
    return delimiter == null ? '\t' : delimiter;
  }

  /** What a field holds for NULL. */
  public static String nullText(FileOptions options) {
    String text = options.text(FileOption.NULL);
    return text == null ? "\\N" : text;
  }
}
