package io.phenixdb.sqltests.expression;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The tables in the resource folder {@code functions}. Stateless. */
final class FunctionFiles {
  private FunctionFiles() {}

  /** The fields of each line that is no comment. They are separated by a bar between blanks. */
  static List<List<String>> read(String name) {
    try (InputStream in = FunctionFiles.class.getResourceAsStream("/functions/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" \\| ", -1)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
