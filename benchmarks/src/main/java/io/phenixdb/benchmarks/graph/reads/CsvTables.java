package io.phenixdb.benchmarks.graph.reads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** One CSV file for each table of a workload, without a header. Its values need no quotes. */
final class CsvTables implements AutoCloseable {
  private final Map<String, Writer> files = new HashMap<>();

  CsvTables(Workload workload, Path folder) throws IOException {
    for (Workload.Table table : workload.tables()) {
      files.put(table.name(), Files.newBufferedWriter(file(folder, table)));
    }
  }

  static Path file(Path folder, Workload.Table table) {
    return folder.resolve(table.name() + ".csv");
  }

  void add(String table, @Nullable Object... values) {
    StringJoiner line = new StringJoiner(",", "", "\n");
    for (Object value : values) {
      line.add(value == null ? "" : value.toString());
    }
    try {
      Objects.requireNonNull(files.get(table)).write(line.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Writer file : files.values()) {
      file.close();
    }
  }
}
