package io.phenixdb.tools.run;

import io.phenixdb.tools.worker.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The tests that may be skipped.
 *
 * @param names {@code CLASS} or {@code CLASS#METHOD}
 * @param strict whether all other tests must run
 */
record AllowedSkips(Set<String> names, boolean strict) {
  static final String FILE = ".ci/allowed-skips";

  /** Reads the list of a checkout, in which each name is followed by a reason. */
  static AllowedSkips of(Path root, boolean strict) throws IOException {
    Set<String> names = new HashSet<>();
    if (strict) {
      for (String line : Files.readAllLines(root.resolve(FILE))) {
        if (!line.isBlank() && !line.startsWith("#")) {
          String[] parts = line.strip().split("\\s+", 2);
          if (parts.length < 2) {
            throw new IllegalArgumentException(FILE + " gives no reason for " + parts[0]);
          }
          names.add(parts[0]);
        }
      }
    }
    return new AllowedSkips(names, strict);
  }

  boolean allow(Task task, Event skip) {
    String method = skip.test().split(" ", 2)[0];
    return !strict
        || names.contains(task.simpleName())
        || names.contains(task.simpleName() + "#" + method);
  }
}
