package io.phenixdb.executor.file.copy;

import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Arrays;
import java.util.UUID;

/** Opens the files of COPY, with the SQLSTATEs that their troubles have. */
final class CopyFiles {
  private CopyFiles() {}

  /** Something that writes a file's content. */
  @FunctionalInterface
  interface Content {
    long write(OutputStream out) throws IOException;
  }

  /**
   * Writes a file as a whole: on a failure what was there before is still there. A pipe or a device
   * such as /dev/stdout takes the rows as they come.
   */
  static long write(Path path, Content content) {
    Path target = path.toAbsolutePath();
    Path folder = target.getParent();
    if (folder == null || !Files.isDirectory(folder) || Files.isDirectory(target)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_FILE, "'" + target + "' is no file in an existing folder");
    }
    try {
      if (!Files.exists(target)) {
        return replace(target, content);
      }
      Path real = target.toRealPath();
      return Files.isRegularFile(real) ? replace(real, content) : writeTo(real, content);
    } catch (IOException e) {
      throw SourceFile.failed("writing", path, e);
    }
  }

  private static long replace(Path target, Content content) throws IOException {
    // Files.createTempFile would give the file to its owner alone.
    Path temporary = target.resolveSibling(".copy-" + UUID.randomUUID() + ".tmp");
    try {
      long rows = writeTo(temporary, content, StandardOpenOption.CREATE_NEW);
      keepPermissions(target, temporary);
      move(temporary, target);
      return rows;
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static long writeTo(Path file, Content content, OpenOption... how) throws IOException {
    OpenOption[] options = Arrays.copyOf(how, how.length + 1);
    options[how.length] = StandardOpenOption.WRITE;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file, options))) {
      return content.write(out);
    }
  }

  private static void keepPermissions(Path from, Path to) throws IOException {
    PosixFileAttributeView old = Files.getFileAttributeView(from, PosixFileAttributeView.class);
    if (old != null && Files.exists(from)) {
      Files.setPosixFilePermissions(to, old.readAttributes().permissions());
    }
  }

  private static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
