package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.Encodings;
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
import io.phenixdb.storage.runtime.file.TextInput;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Texts of records and fields, whatever parts them. */
public final class CsvFormat implements FileFormat {
  private static final int HEAD_CHARACTERS = 1 << 18;

  @Override
  public String name() {
    return "csv";
  }

  @Override
  public Set<String> endings() {
    return Set.of("csv", "tsv", "tab", "psv", "txt", "dat");
  }

  @Override
  public Set<FileOption> options() {
    return EnumSet.complementOf(
        EnumSet.of(
            FileOption.FORMAT,
            FileOption.FORCE_QUOTE,
            FileOption.FILE_NAME,
            FileOption.HIVE_PARTITIONING));
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    List<CsvPart> parts = new ArrayList<>();
    for (SourceFile file : files) {
      parts.add(new CsvPart(file, layout(file, request.options())));
    }
    return new CsvColumns(parts, request).table();
  }

  @Override
  public RecordText records(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    return new CsvText(columns, options, zone);
  }

  private static CsvLayout layout(SourceFile file, FileOptions options) {
    char[] head = new char[HEAD_CHARACTERS];
    int filled = 0;
    try (Reader text = text(file, options)) {
      int count = text.read(head, 0, head.length);
      while (count > 0) {
        filled += count;
        count = text.read(head, filled, head.length - filled);
      }
    } catch (IOException e) {
      throw unreadable(file, e);
    }
    boolean known = options.has(FileOption.COLUMNS) || options.has(FileOption.NAMES);
    if (filled == 0 && !known) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT, file.name() + " is empty: it has no columns");
    }
    return new LayoutFinder(new String(head, 0, filled), filled < head.length, options, file.name())
        .find();
  }

  /** The text of a file. */
  static Reader text(SourceFile file, FileOptions options) throws IOException {
    return new TextInput(file.open(options), Encodings.of(options));
  }

  /** The error of a text that cannot be read. */
  static DatabaseException unreadable(SourceFile file, IOException e) {
    return e instanceof CharacterCodingException
        ? new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT, file.name() + ": " + e.getMessage(), e)
        : SourceFile.failed("reading", file.path(), e);
  }
}
