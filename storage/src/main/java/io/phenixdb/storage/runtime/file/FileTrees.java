package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Folders of the local file system with all that is in them. Stateless. */
public final class FileTrees {
  private FileTrees() {}

  /** Deletes a file or a folder, if it exists. Links are not followed. */
  public static void delete(Path root) throws IOException {
    if (Files.exists(root)) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
    }
  }
}
