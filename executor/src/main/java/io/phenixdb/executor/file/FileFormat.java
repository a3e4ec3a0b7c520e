package io.phenixdb.executor.file;

import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/** A kind of file whose content is rows. Stateless; {@code FileFormats} lists them. */
public interface FileFormat {

  /** Its name in lower case, as in {@code FORMAT csv} and {@code read_csv}. */
  String name();

  /** How names of such files end, in lower case and without the point. */
  Set<String> endings();

  /** The options that say something about such a file. */
  Set<FileOption> options();

  /**
   * Looks at files until their columns are known.
   *
   * @param files at least one
   * @param request what the statement says; its options are some of {@link #options}
   * @throws io.phenixdb.storage.error.DatabaseException 22P04 for damage, 22023 for options that do
   *     not fit the files, 22000 for what may mean two things
   */
  ReadableFile open(List<SourceFile> files, FileRequest request);

  /**
   * Rows as records of such a text; 0A000 when it is none.
   *
   * @param zone in which moments are written
   */
  default RecordText records(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "rows are not written in the format " + name() + "; use csv, json, text or parquet");
  }

  /** Writes a file of the format; 0A000 when it is only read. */
  default RowWriter writer(
      OutputStream out, List<FileColumn> columns, FileOptions options, ZoneId zone)
      throws IOException {
    Charset charset = Encodings.of(options);
    return new RecordWriter(
        out, records(columns, options, zone), charset == null ? StandardCharsets.UTF_8 : charset);
  }
}
