package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.database.backup.BackupContents.Base;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The folder of a backup while one process writes to it. */
final class BackupTarget implements AutoCloseable {
  private static final String LOCK = "LOCK";
  private static final String UNFINISHED = "UNFINISHED";
  private static final String README = "README.txt";
  private static final String README_TEXT =
      """
      This folder is a backup of a PhenixDB database. Do not change files by hand.

      BACKUP.json  what belongs to the backup, with checksums. Without it the backup is not complete.
      bases/       the list of files of each state that was backed up.
      tables/      segments (*.seg) and the marks of deleted rows (*.ends), shared by all states.
      cold/        segments of the COLD tier.
      log/         what was committed between and after these states.
      series/      bases/ and log/ of each backup of a cluster with shards.

      Verify it with  BACKUP VERIFY 'folder'.
      Restore it with RESTORE DATABASE FROM 'folder' TO 'new folder' [UNTIL TIMESTAMP '...'].
      """;

  private final Disk disk;
  private final Path path;
  private final DiskLock lock;
  private final @Nullable BackupContents contents;

  private BackupTarget(Disk disk, Path path, DiskLock lock, @Nullable BackupContents contents) {
    this.disk = disk;
    this.path = path;
    this.lock = lock;
    this.contents = contents;
  }

  /**
   * Takes possession of a folder: an absent or empty one, a backup, or one that was never finished.
   *
   * @throws DatabaseException 55000 when it is something else, 55006 when another backup writes to
   *     it, XX001 when it is damaged
   */
  static BackupTarget open(Disk disk, Path path) throws IOException {
    if (disk.exists(path) && !disk.isFolder(path)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          path + " is a file, not a folder; choose another path for the backup");
    }
    boolean ours =
        !disk.exists(path)
            || BackupFile.exists(disk, path)
            || disk.exists(path.resolve(UNFINISHED))
            || disk.entries(path).stream().allMatch(BackupTarget::isBegun);
    if (!ours) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          path + " is not empty and holds no backup; choose another path");
    }
    disk.createFolders(path);
    disk.makePrivate(path);
    DiskLock lock = disk.lock(path.resolve(LOCK));
    if (lock == null) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE, "another backup is being written to " + path);
    }
    try {
      if (BackupFile.exists(disk, path)) {
        return new BackupTarget(disk, path, lock, BackupFile.read(disk, path));
      }
      DurableFiles.replace(disk, path.resolve(UNFINISHED), new byte[0]);
      DurableFiles.replace(
          disk, path.resolve(README), README_TEXT.getBytes(StandardCharsets.UTF_8));
      return new BackupTarget(disk, path, lock, null);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Whether a file is one that a backup makes before it has marked the folder as its own. */
  private static boolean isBegun(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.equals(LOCK) || name.equals(UNFINISHED + ".tmp");
  }

  Path path() {
    return path;
  }

  /** What is there already, or null when nothing is complete. */
  @Nullable BackupContents contents() {
    return contents;
  }

  /**
   * The checksums of the files that earlier states list and the folder still has, by their paths.
   */
  Map<String, Long> storedFiles() throws IOException {
    Map<String, BackupFiles.Item> listed = new HashMap<>();
    for (Base base : contents == null ? List.<Base>of() : contents.bases()) {
      Path folder = Objects.requireNonNull(path.resolve(base.manifest()).getParent());
      listed.putAll(BackupFiles.of(ManifestFile.read(disk, folder)).items());
    }
    Map<String, Long> stored = new HashMap<>();
    for (BackupFiles.Item item : listed.values()) {
      Path file = path.resolve(item.path());
      if (disk.exists(file) && (item.sizeBytes() < 0 || disk.sizeBytes(file) == item.sizeBytes())) {
        stored.put(item.path(), item.crc32c());
      }
    }
    return stored;
  }

  /** Makes the backup complete. */
  void complete(BackupContents now) throws IOException {
    BackupFile.write(disk, path, now);
    disk.delete(path.resolve(UNFINISHED));
  }

  /** Lets others write. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
