package io.phenixdb.executor.session.group;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileTrees;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder {@code databases} of the main database, with a folder for each other database.
 * Immutable.
 */
record DatabaseFolders(Path root) {
  /**
   * What the names of folders begin with that are being filled or deleted; no database has such a
   * name.
   */
  private static final String WORK = ".";

  private static final Logger LOGGER = LoggerFactory.getLogger(DatabaseFolders.class);

  /**
   * The folder of a database. Bytes other than small letters, digits, hyphens and underscores are
   * written as {@code %xx}.
   */
  Path of(String name) {
    StringBuilder text = new StringBuilder();
    for (byte each : name.getBytes(StandardCharsets.UTF_8)) {
      boolean plain =
          (each >= 'a' && each <= 'z')
              || (each >= '0' && each <= '9')
              || each == '_'
              || each == '-';
      text.append(plain ? Character.toString(each) : "%" + HexFormat.of().toHexDigits(each));
    }
    return root.resolve(text.toString());
  }

  /** The names of the databases. */
  List<String> names() {
    return entries().stream()
        .filter(folder -> !isWork(folder) && Files.exists(folder.resolve(ManifestFile.NAME)))
        .map(folder -> URLDecoder.decode(folder.getFileName().toString(), StandardCharsets.UTF_8))
        .toList();
  }

  /** Raises 42P04 if the folder of a name has a database, such as one that was restored into it. */
  void requireUnused(String name) {
    if (Files.exists(of(name).resolve(ManifestFile.NAME))) {
      throw new DatabaseException(
          SqlState.DUPLICATE_DATABASE,
          "%s holds a database already; restart the server to open it, or remove the folder"
              .formatted(of(name)));
    }
  }

  private static boolean isWork(Path folder) {
    return folder.getFileName().toString().startsWith(WORK);
  }

  private List<Path> entries() {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(root)) {
      return all.toList();
    } catch (IOException e) {
      throw DiskFailure.of("cannot list " + root, e);
    }
  }

  /** A new name for a folder that {@link #clear} deletes. */
  Path work() {
    return root.resolve(WORK + UUID.randomUUID());
  }

  /** Renames a folder, durably and all at once. */
  void move(Path from, Path to) {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      new LocalDisk().syncFolder(root);
      new LocalDisk().syncFolder(requireNonNull(root.toAbsolutePath().getParent()));
    } catch (IOException e) {
      throw DiskFailure.of("cannot rename " + from, e);
    }
  }

  /**
   * Deletes the folders of {@link #work}, also those that a crash or an earlier call has left. A
   * failure is no error: Windows may refuse to delete a file that a branch has mapped.
   */
  void clear() {
    for (Path folder : entries().stream().filter(DatabaseFolders::isWork).toList()) {
      try {
        FileTrees.delete(folder);
      } catch (IOException | UncheckedIOException e) {
        LOGGER.warn("{} is deleted later: {}", folder, e.toString());
      }
    }
  }
}
