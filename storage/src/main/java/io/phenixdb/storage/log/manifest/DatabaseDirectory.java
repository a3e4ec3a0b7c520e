package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.OpenMappings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A database directory that this process owns until it is closed.
 *
 * <p>A new one gets its lock, README.txt and folders first; the first manifest, which the engine
 * writes, makes it a database.
 */
public final class DatabaseDirectory implements AutoCloseable {
  /** The file with the wrapped keys of an encrypted database. */
  public static final String ENCRYPTION = "ENCRYPTION.json";

  /** Where a node of a cluster has what it shares with others. */
  public static final String CLUSTER = "cluster";

  /** Where a node prepares copies of the database for other nodes. */
  public static final String OUTGOING = CLUSTER + "/outgoing";

  /** The file in a folder of log files that names their database. */
  public static final String LOG_OWNER = ".owner";

  /** What a server has noted about one of its databases while that is closed. */
  public static final String CLOSED = "CLOSED.json";

  /** The file of a main database that names the database in which roles are being changed. */
  public static final String ROLES = "ROLES.json";

  private static final String LOCK = "LOCK";
  private static final String README = "README.txt";

  /** The folder of the log, which is made once there is a manifest. */
  private static final String LOG = "wal";

  /** What file systems, file managers and version control put into an empty folder. */
  private static final Set<String> BYSTANDERS =
      Set.of("lost+found", ".DS_Store", "Thumbs.db", "desktop.ini", ".gitkeep", ".keep");

  /** What a creation that was interrupted leaves behind. */
  private static final Set<String> UNFINISHED =
      Set.of(
          LOCK,
          README,
          README + ".tmp",
          CLUSTER,
          ENCRYPTION,
          ENCRYPTION + ".tmp",
          ManifestFile.NAME + ".tmp",
          SettingsFile.NAME);

  private static final String README_TEXT =
      """
      This folder is a PhenixDB database. Open it with PhenixDB; do not change files by hand.

      MANIFEST.json  what belongs to the database: catalog, segments, checksums. Replaced as a whole.
      wal/           the commit log: what was committed after the manifest was written.
      tables/        one folder a table: its segments (*.seg) and the marks of deleted rows (*.ends).
      indexes/       one folder a vector index: how its vectors are arranged. Made anew when missing.
      keys/          (large tables only) their keys, sorted. Made anew when missing.
      cold/          segments of the COLD tier, unless another folder was chosen for them.
      mirrors/       (only where tiers have some) what is known of their mirrors for other programs.
      journal/       (only if switched on) change feed, audit trail, access events.
      databases/     (only after CREATE DATABASE) one folder like this for each other database.
      shards/        (only after ADD SHARDS) one folder like this for each shard. Keep them together.
      cluster/       (only on nodes of a cluster) the log that they share.
      heat.bin       how often rows are read on this machine. Losing it costs speed alone.
      usage.bin      past sizes of the database. Losing it restarts the forecasts of its costs.
      tuning.json    what the advisor and auto_tune have learned. Losing it costs speed alone.
      CLOSED.json    (only below databases/) lets the server leave this database closed.
      ROLES.json     (only during a change of roles) names the database that has the newest ones.
      LOCK           held by the process that has the database open.
      settings.properties  (only if you write one) settings for whoever opens the database.
      settings.auto.properties  (only if needed) settings that ALTER SYSTEM has set.

      To copy or move the database, close it first and take the whole folder. While it is open, use
      BACKUP DATABASE TO 'folder' and RESTORE DATABASE FROM 'folder' TO 'new folder'.
      """;

  private final Disk disk;
  private final Path path;
  private final DiskLock lock;
  private final @Nullable Manifest manifest;
  private final OpenMappings mappings = new OpenMappings();

  private DatabaseDirectory(Disk disk, Path path, DiskLock lock, @Nullable Manifest manifest) {
    this.disk = disk;
    this.path = path;
    this.lock = lock;
    this.manifest = manifest;
  }

  /**
   * Takes possession of a directory.
   *
   * @param create whether an absent or empty one becomes a database
   * @throws DatabaseException 58P01 when there is none, 55000 when it is something else, 55006 when
   *     it is open elsewhere, 0A000 when a newer release wrote it, XX001 when it is damaged
   */
  public static DatabaseDirectory open(Disk disk, Path path, boolean create) {
    try {
      boolean exists = disk.exists(path.resolve(ManifestFile.NAME));
      if (!exists) {
        requireNew(disk, path, create);
        disk.createFolders(path);
      }
      return lock(disk, path);
    } catch (IOException e) {
      throw DiskFailure.of("cannot open the database in " + path, e);
    }
  }

  private static void requireNew(Disk disk, Path path, boolean create) throws IOException {
    if (!disk.exists(path)) {
      if (!create) {
        throw new DatabaseException(
            SqlState.UNDEFINED_FILE,
            "there is no database in " + path + "; allow creating it or check the path");
      }
      return;
    }
    if (!disk.isFolder(path)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          path + " is a file, not a database directory; choose another path");
    }
    if (disk.isFolder(path.resolve(LOG))) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          path
              + " holds files of a PhenixDB database but no "
              + ManifestFile.NAME
              + ": that file is missing, or the database was not restored to the end; restore it from"
              + " a backup into a new folder");
    }
    boolean empty = true;
    for (Path entry : disk.entries(path)) {
      String name = entry.getFileName().toString();
      empty &= UNFINISHED.contains(name) || BYSTANDERS.contains(name);
    }
    if (!empty) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          path + " is not empty and holds no PhenixDB database; choose another path");
    }
    if (!create) {
      throw new DatabaseException(
          SqlState.UNDEFINED_FILE,
          "there is no database in " + path + "; allow creating it or check the path");
    }
  }

  private static DatabaseDirectory lock(Disk disk, Path path) throws IOException {
    DiskLock lock;
    try {
      lock = disk.lock(path.resolve(LOCK));
    } catch (IOException e) {
      throw DiskFailure.of(
          "cannot open the database in " + path + " to write; readOnly=true reads it alone", e);
    }
    if (lock == null) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "the database in "
              + path
              + " is open already; close it there, or start a server and connect to it");
    }
    try {
      Manifest manifest =
          disk.exists(path.resolve(ManifestFile.NAME)) ? ManifestFile.read(disk, path) : null;
      disk.makePrivate(path);
      disk.makePrivate(path.resolve(LOG)); // It may be a link to another disk.
      // The manifest may have been renamed but not synced by a process that was killed: what it no
      // longer names must not be deleted before.
      disk.syncFolder(path);
      if (manifest == null) {
        explain(disk, path);
      }
      return new DatabaseDirectory(disk, path, lock, manifest);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Writes README.txt into a database directory. */
  public static void explain(Disk disk, Path path) throws IOException {
    DurableFiles.replace(disk, path.resolve(README), README_TEXT.getBytes(StandardCharsets.UTF_8));
  }

  /** Deletes {@link #CLOSED}, which changes of the database would outdate. */
  public void markInUse() {
    try {
      if (disk.exists(path.resolve(CLOSED))) {
        disk.delete(path.resolve(CLOSED));
        disk.syncFolder(path);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot open the database in " + path, e);
    }
  }

  /** The disk that it is on. */
  public Disk disk() {
    return disk;
  }

  /** Where it is. */
  public Path path() {
    return path;
  }

  /** The manifest as of opening, or null when the directory is new. */
  public @Nullable Manifest manifest() {
    return manifest;
  }

  /** The files that stay mapped while the database is open. */
  public OpenMappings mappings() {
    return mappings;
  }

  /** Unmaps its files and unlocks it. */
  @Override
  public void close() {
    mappings.close();
    unlock();
  }

  /** Lets others open the database. */
  public void unlock() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "cannot release " + path + ": " + e.getMessage(), e);
    }
  }
}
