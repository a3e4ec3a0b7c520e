package io.phenixdb.executor.file.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.file.ColumnNames;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.RecordText;
import io.phenixdb.executor.file.RowTable;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * JSON: an array of objects, or a sequence of objects (JSON Lines). A member is a column; a value
 * that is no object is the only column of its row, {@code json}.
 */
public final class JsonFormat implements FileFormat {
  /** The column of values that are no objects. */
  static final String VALUE = "json";

  /** How many values of a file are looked at for types, unless an option says it. */
  private static final long SAMPLE_ROWS = 200_000;

  @Override
  public String name() {
    return "json";
  }

  @Override
  public Set<String> endings() {
    return Set.of("json", "jsonl", "ndjson");
  }

  @Override
  public Set<FileOption> options() {
    return Set.of(
        FileOption.COLUMNS,
        FileOption.TYPES,
        FileOption.ENCODING,
        FileOption.COMPRESSION,
        FileOption.SAMPLE_SIZE,
        FileOption.UNION_BY_NAME);
  }

  @Override
  public ReadableFile open(List<SourceFile> files, FileRequest request) {
    long wanted = request.options().number(FileOption.SAMPLE_SIZE, SAMPLE_ROWS);
    Map<String, JsonGuess> members = new LinkedHashMap<>();
    long rows = 0;
    boolean all = true;
    for (SourceFile file : files) {
      try (JsonRecords records = new JsonRecords(file, request.options())) {
        JsonNode record = records.next();
        long read = 0;
        for (; record != null && (wanted < 0 || read < wanted); record = records.next()) {
          add(record, members);
          read++;
        }
        rows += read;
        all &= record == null;
      }
    }
    boolean given = request.options().has(FileOption.COLUMNS);
    if (members.isEmpty() && !given) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          files.getFirst().name() + " has no rows that would tell its columns; set columns");
    }
    List<String> written =
        given
            ? request.types().stream().map(FileColumn::name).toList()
            : List.copyOf(members.keySet());
    List<String> names = ColumnNames.of(written);
    List<FileColumn> columns = new ArrayList<>();
    List<JsonRows.Member> read = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      JsonGuess guess = members.getOrDefault(written.get(i), new JsonGuess());
      DataType asked = type(request, written.get(i));
      columns.add(new FileColumn(names.get(i), asked == null ? guess.type() : asked));
      read.add(
          new JsonRows.Member(written.get(i), asked == null, asked == null ? guess.order() : null));
    }
    return new RowTable(
        name(),
        files,
        columns,
        all ? rows : 10.0 * rows,
        (file, fields, zone) -> new JsonRows(files.get(file), request.options(), read, zone));
  }

  @Override
  public RecordText records(List<FileColumn> columns, FileOptions options, ZoneId zone) {
    return new JsonLines(columns, options, zone);
  }

  private static void add(JsonNode record, Map<String, JsonGuess> members) {
    if (record.isObject()) {
      record
          .properties()
          .forEach(member ->
              members
                  .computeIfAbsent(member.getKey(), key -> new JsonGuess())
                  .add(member.getValue()));
    } else {
      members.computeIfAbsent(VALUE, key -> new JsonGuess()).add(record);
    }
  }

  /** The type that the statement gives a member, or null. */
  private static @Nullable DataType type(FileRequest request, String name) {
    return request.types().stream()
        .filter(column -> column.name().equalsIgnoreCase(name))
        .findFirst()
        .map(FileColumn::type)
        .orElse(null);
  }
}
