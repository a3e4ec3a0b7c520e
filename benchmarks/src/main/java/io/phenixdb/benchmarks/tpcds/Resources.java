package io.phenixdb.benchmarks.tpcds;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the templates and distributions of TPC-DS from the class path. Stateless. */
final class Resources {
  private Resources() {}

  /** The lines of a resource, without comments and empty lines. */
  static List<String> lines(String name) {
    try (InputStream in = Resources.class.getClassLoader().getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is not on the class path");
      }
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
          .lines()
          .map(line -> line.contains("--") ? line.substring(0, line.indexOf("--")) : line)
          .filter(line -> !line.isBlank())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
