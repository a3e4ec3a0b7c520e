package io.phenixdb.benchmarks.features;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The resources of this package. Stateless. */
final class FeatureFiles {
  private FeatureFiles() {}

  /** The lines that are no comments. An indented line continues the one before it. */
  static List<String> lines(String name) {
    try {
      return Resources.toString(
              Resources.getResource(FeatureFiles.class, name), StandardCharsets.UTF_8)
          .replaceAll("\\R +", " ")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The texts after the first bar of each line, by each of the comma-separated keys before it. */
  static Map<String, String> table(String name) {
    Map<String, String> table = new HashMap<>();
    for (String line : lines(name)) {
      String[] fields = line.split(" \\| ", 2);
      for (String key : fields[0].split(", ", -1)) {
        table.put(key, fields[1]);
      }
    }
    return table;
  }
}
