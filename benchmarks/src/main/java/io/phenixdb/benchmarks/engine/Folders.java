package io.phenixdb.benchmarks.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The folders that the databases of a benchmark are in. Stateless. */
public final class Folders {
  private Folders() {}

  /** What all files take but those of a log, which is made in advance and used again. */
  public static long bytes(Path folder) throws IOException {
    long bytes = 0;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.toString();
        bytes += name.endsWith(".log") || name.endsWith(".wal") ? 0 : Files.size(file);
      }
    }
    return bytes;
  }
}
