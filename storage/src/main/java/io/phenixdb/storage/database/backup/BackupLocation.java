package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.engine.RemoteOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.UUID;

/** The location of backups: a folder, or a prefix in an object store. Stateless. */
public final class BackupLocation {
  private static final String FILE = "file://";

  private BackupLocation() {}

  /** Does something with a backup. */
  @FunctionalInterface
  public interface Use<T> {
    /** Does it with the disk on which the folder is. */
    T with(Disk disk, Path folder);
  }

  /** Does something with a backup that is there. */
  @FunctionalInterface
  public interface Reading<T> {
    /** Does it with the encryption of the folder. */
    T with(Encryption files, Path folder);
  }

  /**
   * Does something with the backup at a location.
   *
   * @param disk the local one
   * @param location a path, or such as {@code s3://bucket/prefix}
   * @throws DatabaseException also 0A000 when nothing here knows such stores, 22023 when the
   *     location means nothing
   */
  public static <T> T use(Disk disk, String location, RemoteOptions options, Use<T> use) {
    if (!RemoteStores.isRemote(location)) {
      return use.with(disk, path(location));
    }
    Path scratch =
        Path.of(System.getProperty("java.io.tmpdir"))
            .resolve("phenixdb-backup-" + UUID.randomUUID());
    Path root = scratch.resolve("store");
    try (RemoteStore store = RemoteStores.open(location, options)) {
      return use.with(new RemoteDisk(disk, root, scratch, store), root);
    } catch (DatabaseException e) {
      String message = String.valueOf(e.getMessage());
      String told = message.replace(root.toString(), location.replaceAll("/+$", ""));
      throw told.equals(message) ? e : new DatabaseException(e.state(), told, e);
    } finally {
      clear(disk, scratch);
    }
  }

  /** Takes away what an interrupted backup has left. */
  private static void clear(Disk disk, Path scratch) {
    try {
      if (disk.isFolder(scratch)) {
        for (Path file : disk.entries(scratch)) {
          disk.delete(file);
        }
        disk.delete(scratch);
      }
    } catch (IOException e) {
      // The system empties its temporary folder.
    }
  }

  /**
   * Does something with what is there already at a location, encrypted or not.
   *
   * @param encryptionKey where the master keys are, if they are not where they were when the backup
   *     was taken; may be empty
   * @throws DatabaseException also 55000, 58P01 and 22023 when the master key is missing
   */
  public static <T> T read(
      Disk disk, String location, RemoteOptions options, String encryptionKey, Reading<T> use) {
    return use(
        disk,
        location,
        options,
        (stored, folder) ->
            use.with(Encryption.found(stored, folder, encryptionKey, false), folder));
  }

  private static Path path(String text) {
    try {
      return Path.of(text.startsWith(FILE) ? text.substring(FILE.length()) : text);
    } catch (InvalidPathException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "\"" + text + "\" is no path: " + e.getReason(), e);
    }
  }
}
