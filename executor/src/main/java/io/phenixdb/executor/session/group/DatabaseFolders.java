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
  /** What the names of folders begin with that are being deleted; no database has such a name. */
  private static final String WORK = ".";

  /** The ending of the empty file that stands beside the folder of a database in the making. */
  private static final String UNFINISHED = ".new";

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
    return entries(root).stream()
        .filter(folder -> !isWork(folder) && Files.exists(folder.resolve(ManifestFile.NAME)))
        .filter(folder -> !Files.exists(markOf(folder)))
        .map(folder -> URLDecoder.decode(folder.getFileName().toString(), StandardCharsets.UTF_8))
        .toList();
  }

  /** Raises 58P01 if the files of a database are gone, so that no empty one takes their place. */
  void requireDatabase(String name) {
    if (!Files.exists(of(name).resolve(ManifestFile.NAME))) {
      throw new DatabaseException(
          SqlState.UNDEFINED_FILE,
          "the files of database \"%s\" are missing from %s; put them back, or drop it"
              .formatted(name, of(name)));
    }
  }

  /**
   * Marks the folder of a name as unfinished, so that {@link #clear} deletes it.
   *
   * @throws DatabaseException 42P04 if the folder holds anything, such as a restored database
   */
  void beginCreation(String name) {
    if (Files.exists(markOf(of(name)))) {
      clear();
    }
    if (Files.isRegularFile(of(name)) || !entries(of(name)).isEmpty()) {
      throw new DatabaseException(
          SqlState.DUPLICATE_DATABASE,
          "%s is not empty; restart the server if it holds a restored database, or remove it"
              .formatted(of(name)));
    }
    try {
      LocalDisk disk = new LocalDisk();
      disk.createFolders(root);
      disk.create(markOf(of(name))).close();
      disk.syncFolder(root);
    } catch (IOException e) {
      throw DiskFailure.of("cannot create a database in " + root, e);
    }
  }

  /** Makes the folder of {@link #beginCreation} a database, durably. */
  void endCreation(String name) {
    try {
      Files.delete(markOf(of(name)));
      sync();
    } catch (IOException e) {
      throw DiskFailure.of("cannot create a database in " + root, e);
    }
  }

  private static Path markOf(Path folder) {
    return folder.resolveSibling(folder.getFileName() + UNFINISHED);
  }

  private static boolean isWork(Path folder) {
    return folder.getFileName().toString().startsWith(WORK);
  }

  private static List<Path> entries(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    } catch (IOException e) {
      throw DiskFailure.of("cannot list " + folder, e);
    }
  }

  /** Takes the folder of a database away, durably and all at once, and then deletes it. */
  void delete(String name) {
    try {
      discard(of(name));
    } catch (IOException e) {
      throw DiskFailure.of("cannot rename " + of(name), e);
    }
    clear();
  }

  private void discard(Path folder) throws IOException {
    if (Files.exists(folder)) {
      Files.move(folder, root.resolve(WORK + UUID.randomUUID()), StandardCopyOption.ATOMIC_MOVE);
      sync();
    }
  }

  private void sync() throws IOException {
    new LocalDisk().syncFolder(root);
    new LocalDisk().syncFolder(requireNonNull(root.toAbsolutePath().getParent()));
  }

  /**
   * Deletes the folders of unfinished and dropped databases, also those that a crash or an earlier
   * call has left. A failure is no error: Windows may refuse to delete a file that a branch has
   * mapped.
   */
  void clear() {
    for (Path entry : entries(root)) {
      String name = entry.getFileName().toString();
      if (name.endsWith(UNFINISHED) && Files.isRegularFile(entry)) {
        try {
          discard(root.resolve(name.substring(0, name.length() - UNFINISHED.length())));
          Files.delete(entry);
          sync();
        } catch (IOException e) {
          LOGGER.warn("{} is deleted later: {}", entry, e.toString());
        }
      }
    }
    for (Path folder : entries(root).stream().filter(DatabaseFolders::isWork).toList()) {
      try {
        FileTrees.delete(folder);
      } catch (IOException | UncheckedIOException e) {
        LOGGER.warn("{} is deleted later: {}", folder, e.toString());
      }
    }
  }
}
