package io.phenixdb.server.web;

import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.file.copy.FileFormats;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The files that a result can be saved as. COPY's writers format their rows. */
enum ExportFormat {
  /** The byte order mark tells a spreadsheet the encoding. */
  CSV("text/csv", "\uFEFF", "", "\r\n", "\r\n"),
  JSON("application/json", "[", ",", "\n", "\n]\n");

  private static final FileOptions FOR_SPREADSHEETS =
      new FileOptions(
          Map.of(FileOption.HEADER, List.of("true"), FileOption.ESCAPE_FORMULAS, List.of("true")));

  private final String contentType;
  private final String start;
  private final String separator;
  private final String lineEnd;
  private final String end;

  ExportFormat(String contentType, String start, String separator, String lineEnd, String end) {
    this.contentType = contentType;
    this.start = start;
    this.separator = separator;
    this.lineEnd = lineEnd;
    this.end = end;
  }

  /** The format of a name; 0A000 if there is none. */
  static ExportFormat named(String name) {
    return switch (name) {
      case "csv" -> CSV;
      case "json" -> JSON;
      default ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "a result is saved as csv or json, not as " + name);
    };
  }

  String contentType() {
    return contentType;
  }

  /** Gives the next batch, or none after the last. */
  @FunctionalInterface
  interface Batches {
    Optional<Batch> next() throws SQLException;
  }

  /** Writes a whole file, and returns its length in bytes. */
  long write(List<FileColumn> columns, ZoneId zone, Batches batches, OutputStream out)
      throws IOException, SQLException {
    RecordText records =
        this == CSV
            ? FileFormats.named("csv").records(columns, FOR_SPREADSHEETS, zone)
            : FileFormats.named("json").records(withUniqueNames(columns), FileOptions.NONE, zone);
    StringBuilder text = new StringBuilder(start).append(Objects.toString(records.header(), ""));
    long bytes = 0;
    String before = "";
    while (batches.next().orElse(null) instanceof Batch batch) {
      for (int row = 0; row < batch.size(); row++) {
        records.append(batch, row, text.append(before).append(lineEnd));
        before = separator;
      }
      bytes += flush(text, out);
    }
    return bytes + flush(text.append(end), out);
  }

  private static int flush(StringBuilder text, OutputStream out) throws IOException {
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    out.write(bytes);
    text.setLength(0);
    return bytes.length;
  }

  /** Readers of JSON keep only one member of a name, so a repeated name gets a free number. */
  private static List<FileColumn> withUniqueNames(List<FileColumn> columns) {
    Set<String> taken = new HashSet<>(columns.stream().map(FileColumn::name).toList());
    Set<String> seen = new HashSet<>();
    List<FileColumn> unique = new ArrayList<>();
    for (FileColumn column : columns) {
      String name = column.name();
      if (!seen.add(name)) {
        for (int number = 1; !taken.add(name); number++) {
          name = column.name() + "_" + number;
        }
      }
      unique.add(new FileColumn(name, column.type()));
    }
    return unique;
  }
}
