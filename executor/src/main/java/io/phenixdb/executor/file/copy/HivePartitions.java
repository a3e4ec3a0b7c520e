package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns that folders named {@code key=value} give their files, as Hive writes them and DuckDB
 * reads them. Stateless.
 */
final class HivePartitions {
  private static final String DAY = "\\d{4}-\\d\\d?-\\d\\d?";

  private HivePartitions() {}

  /**
   * The keys that the files have no column for, in alphabetical order.
   *
   * @throws DatabaseException 22P04 if the option demands keys and those of the files differ
   */
  static List<PathColumns.Column> columns(
      List<SourceFile> files, ReadableFile table, FileOptions options) {
    if (!options.flag(FileOption.HIVE_PARTITIONING, true)) {
      return List.of();
    }
    List<Map<String, String>> folders = files.stream().map(HivePartitions::folders).toList();
    Set<String> keys = folders.getFirst().keySet();
    for (int i = 1; i < files.size(); i++) {
      if (folders.get(i).keySet().equals(keys)) {
        continue;
      }
      if (!options.has(FileOption.HIVE_PARTITIONING)) {
        return List.of();
      }
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the folders of '%s' have the keys %s, and those of '%s' have %s"
              .formatted(
                  files.getFirst().path(), keys, files.get(i).path(), folders.get(i).keySet()));
    }
    return keys.stream()
        .filter(key -> table.columns().stream().noneMatch(column -> column.name().equals(key)))
        .map(key ->
            new PathColumns.Column(
                new FileColumn(key, type(folders, key)), file -> value(folders(file), key)))
        .toList();
  }

  private static Map<String, String> folders(SourceFile file) {
    Map<String, String> values = new TreeMap<>();
    for (Path folder : Objects.requireNonNullElse(file.path().getParent(), Path.of(""))) {
      String[] parts = folder.toString().split("=", -1);
      if (parts.length == 2 && !parts[0].isEmpty()) {
        values.putIfAbsent(decoded(parts[0]).toLowerCase(Locale.ROOT), parts[1]);
      }
    }
    return values;
  }

  private static @Nullable String value(Map<String, String> folders, String key) {
    String text = folders.get(key);
    return text == null
            || text.equalsIgnoreCase("NULL")
            || text.equals("__HIVE_DEFAULT_PARTITION__")
        ? null
        : decoded(text);
  }

  /** Decodes percent-encoding. A plus, and a percent sign without two digits, stay as they are. */
  private static String decoded(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private static DataType type(List<Map<String, String>> folders, String key) {
    Set<DataType> types =
        folders.stream()
            .filter(values -> value(values, key) != null)
            .map(values -> Objects.requireNonNull(values.get(key)))
            .distinct()
            .map(HivePartitions::type)
            .collect(Collectors.toSet());
    return types.size() == 1 ? types.iterator().next() : DataType.VARCHAR;
  }

  private static DataType type(String text) {
    DataType type = DataType.VARCHAR;
    if (text.matches("0|-?[1-9]\\d*")) {
      type = DataType.BIGINT;
    } else if (text.matches(DAY)) {
      type = DataType.DATE;
    } else if (text.matches(DAY + "[ T]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6})?)?")) {
      type = DataType.TIMESTAMP;
    }
    try {
      var _ = new JavaValues(ZoneOffset.UTC).toLayout(text, type);
      return type;
    } catch (DatabaseException outOfRange) {
      return DataType.VARCHAR;
    }
  }
}
