package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.graph.GraphmlFormat;
import io.phenixdb.executor.file.json.JsonFormat;
import io.phenixdb.executor.file.parquet.ParquetFormat;
import io.phenixdb.executor.file.text.CsvFormat;
import io.phenixdb.executor.file.text.TabFormat;
import io.phenixdb.executor.file.vector.NpyFormat;
import io.phenixdb.executor.file.vector.VecsFormat;
import io.phenixdb.executor.file.vector.WordVectorFormat;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All kinds of files that can be read as tables: a new one is one line here. Stateless. */
public final class FileFormats {
  private static final List<FileFormat> ALL =
      Stream.of(
              List.of(
                  new CsvFormat(),
                  new TabFormat(),
                  new JsonFormat(),
                  new ParquetFormat(),
                  new NpyFormat(),
                  new WordVectorFormat()),
              VecsFormat.all(),
              GraphmlFormat.all())
          .flatMap(List::stream)
          .toList();

  private FileFormats() {}

  /** Whether a format has this name in lower case. */
  public static boolean has(String name) {
    return ALL.stream().anyMatch(format -> format.name().equals(name));
  }

  /** The format of a name; 0A000 when there is none. */
  public static FileFormat named(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return ALL.stream()
        .filter(format -> format.name().equals(lower))
        .findFirst()
        .orElseThrow(() -> unknown("there is no format '" + name + "'"));
  }

  /**
   * The format of a COPY: CSV where neither the statement nor the file's name tells another.
   *
   * @param name its name, or empty
   */
  public static FileFormat ofCopy(String name, SourceFile file) {
    if (!name.isEmpty()) {
      return named(name);
    }
    return ending(file).orElseGet(() -> named("csv"));
  }

  /** The format that a file's name tells; 0A000 when it tells none. */
  public static FileFormat of(SourceFile file) {
    return ending(file)
        .orElseThrow(() -> unknown("the name of '" + file.name() + "' tells no format"));
  }

  private static Optional<FileFormat> ending(SourceFile file) {
    String name = file.name().toLowerCase(Locale.ROOT).replaceFirst("\\.(gz|zst|zstd)$", "");
    String ending = name.substring(name.lastIndexOf('.') + 1);
    return ALL.stream().filter(format -> format.endings().contains(ending)).findFirst();
  }

  private static DatabaseException unknown(String what) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        what
            + "; name one, as in read_csv('file'): there are "
            + ALL.stream()
                .filter(format -> !(format instanceof TabFormat))
                .map(format -> "read_" + format.name())
                .collect(Collectors.joining(", ")));
  }
}
