package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database that a folder of log files belongs to. Log records do not name their database, so
 * each {@code wal} folder and each archive has a file with its id. A database whose archive belongs
 * to another one uses a subfolder that is named after its own id.
 *
 * @param disk below the encryption
 */
public record LogOwner(Disk disk, String databaseId) {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogOwner.class);
  private static final String ID = "[0-9a-f]{32}";

  /** The owner of a folder; null for one of an earlier release. */
  private @Nullable String of(Path folder) throws IOException {
    Path file = folder.resolve(DatabaseDirectory.LOG_OWNER);
    if (!disk.exists(file)) {
      return null;
    }
    try (InputStream in = disk.stream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
  }

  private void write(Path folder) throws IOException {
    if (!databaseId.equals(of(folder))) {
      disk.createFolders(folder);
      DurableFiles.replace(
          disk,
          folder.resolve(DatabaseDirectory.LOG_OWNER),
          (databaseId + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }

  /**
   * Marks the database's own log. A failure is logged, since a database must open on a full disk.
   */
  public void mark(Path wal) {
    try {
      write(wal);
    } catch (IOException e) {
      LOGGER.warn("the next opening records the owner of {}: {}", wal, e.toString());
    }
  }

  /**
   * Checks a folder before the database replays its log from there.
   *
   * @throws DatabaseException XX001 if it names another database
   */
  public void requireOwn(Path wal) {
    try {
      if (of(wal) instanceof String owner && owner.matches(ID) && !owner.equals(databaseId)) {
        throw new DatabaseException(
            SqlState.DATA_CORRUPTED,
            "%s holds the log of another database (%s, not %s); put this database's own log back, or restore it from a backup"
                .formatted(wal, owner, databaseId));
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read the owner of " + wal, e);
    }
  }

  /** Takes possession of an archive or of a subfolder in it, and returns that folder. */
  public Path claim(Path archive) {
    Path own = archive.resolve(databaseId);
    try {
      disk.createFolders(archive);
      // Another process may claim the archive at this moment.
      try (Disk.DiskLock lock = disk.lock(archive.resolve("LOCK"))) {
        String owner = of(archive);
        boolean isFree = lock != null && owner == null && !disk.isFolder(own);
        Path folder = isFree || databaseId.equals(owner) ? archive : own;
        write(folder);
        return folder;
      }
    } catch (IOException e) {
      LOGGER.warn("the log archive is {} until the next opening: {}", own, e.toString());
      return own;
    }
  }

  /**
   * The folders with this database's log, among some that a user has named.
   *
   * @throws DatabaseException 22023 for one that has only the log of other databases
   */
  List<Path> ownFolders(List<Path> named) throws IOException {
    List<Path> folders = new ArrayList<>();
    for (Path folder : named) {
      Path own = folder.resolve(databaseId);
      String owner = of(folder);
      if (owner == null || owner.equals(databaseId)) {
        folders.add(folder);
      } else if (!disk.isFolder(own)) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "%s holds the log of another database, or of a branch or restored copy of this one; name the log archive and the wal folder of the database that was backed up"
                .formatted(folder));
      }
      if (disk.isFolder(own)) {
        folders.add(own);
      }
    }
    return folders;
  }

  /** Some folders, with the subfolders of all databases that archive in them. */
  List<Path> allFolders(List<Path> named) throws IOException {
    List<Path> folders = new ArrayList<>(named);
    for (Path folder : named.stream().filter(disk::isFolder).toList()) {
      disk.entries(folder).stream()
          .filter(entry -> String.valueOf(entry.getFileName()).matches(ID))
          .forEach(folders::add);
    }
    return folders;
  }
}
