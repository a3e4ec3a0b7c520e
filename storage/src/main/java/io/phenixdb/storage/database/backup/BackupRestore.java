package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ObjectSchemas;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupContents.Base;
import io.phenixdb.storage.database.backup.BackupContents.LogPiece;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.KeptSettings;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup into a new directory: the newest state at or before the target time, and the
 * log up to that time, which recovery replays. MANIFEST.json is written last; without it the
 * directory is no database.
 *
 * <p>A restore never replaces an open database: that would be a second kind of recovery, and a
 * failed one would cost what was left.
 */
public final class BackupRestore {
  /**
   * An empty file in the log archive of a group that was removed: the archive has all of its log.
   */
  public static final String END_OF_LOG = "END";

  private final Encryption encryption;
  private final Disk disk;
  private final Request request;
  private final BackupContents contents;
  private final BackupProgress progress;
  private final FileCopy copy;
  private final Set<String> lostSchemas = new TreeSet<>();

  /** The logs of the shards that are restored so far, in their order. */
  private final List<RestoredLog> logs = new ArrayList<>();

  private long files;
  private long bytes;

  /**
   * What to restore.
   *
   * @param backup the folder of the backup
   * @param directory an absent or empty folder
   * @param logFolders more of the log: an archive, or what is left of the database's own
   * @param untilMillis the moment, in milliseconds since 1970: later commits are left out; null for
   *     the end of the log
   * @param skipsDestroyed whether the tables of a schema whose key was destroyed are left empty;
   *     otherwise the restore fails
   */
  public record Request(
      Path backup,
      Path directory,
      List<Path> logFolders,
      @Nullable Long untilMillis,
      boolean skipsDestroyed) {
    /** A request for all rows. */
    public Request(Path backup, Path directory, List<Path> logFolders, @Nullable Long untilMillis) {
      this(backup, directory, logFolders, untilMillis, false);
    }

    private Request reading(List<Path> folders) {
      return new Request(backup, directory, folders, untilMillis, skipsDestroyed);
    }

    public Request {
      logFolders = List.copyOf(logFolders);
    }
  }

  private BackupRestore(
      Encryption encryption, Request request, BackupContents contents, BackupProgress progress) {
    this.encryption = encryption;
    this.disk = encryption.disk();
    this.request = request;
    this.contents = contents;
    this.progress = progress;
    this.copy = new FileCopy(disk, request.directory(), progress);
  }

  /**
   * Restores the backup.
   *
   * @param source the encryption of the backup, which the database has too
   * @throws DatabaseException 58P01, 55000 or 0A000 when there is no complete backup that this
   *     release reads or the directory is not empty; 55000 when a key was destroyed; 22023 when the
   *     moment is not in the backup, or a log is another database's; XX001 naming file and offset
   *     of what is damaged; 53100 and 58030
   */
  public static BackupReport restore(Encryption source, Request request, BackupProgress progress) {
    return restore(source, request, progress, Extent.DATABASE);
  }

  /** How much of a database is restored. */
  public enum Extent {
    /** All shards and the encryption keys. */
    DATABASE,
    /** Shard 0 and the encryption keys, for a node that joins a cluster. */
    FIRST_SHARD,
    /** One shard of a database whose encryption is in use already. */
    OTHER_SHARD
  }

  /**
   * Restores a database or a part of it. Fails as {@link #restore(Encryption, Request,
   * BackupProgress)} does.
   */
  public static BackupReport restore(
      Encryption source, Request request, BackupProgress progress, Extent extent) {
    Disk disk = source.disk();
    BackupContents contents = BackupFile.read(disk, request.backup());
    try {
      requireEmpty(disk, request.directory());
      boolean existed = disk.exists(request.directory());
      try {
        Request checked = request.reading(logFolders(source, request, contents));
        return new BackupRestore(source, checked, contents, progress).restore(extent, false);
      } catch (IOException | RuntimeException e) {
        clear(disk, request.directory(), existed);
        throw e;
      }
    } catch (IOException e) {
      throw BackupErrors.failed("restore to", request.directory(), e);
    }
  }

  /** The replicas of a cluster with shards have ids of their own, and their records name it. */
  private static List<Path> logFolders(Encryption source, Request request, BackupContents contents)
      throws IOException {
    LogOwner owner = new LogOwner(source.stored(), contents.databaseId());
    return contents.bases().getLast().series().isEmpty()
        ? owner.ownFolders(request.logFolders())
        : owner.allFolders(request.logFolders());
  }

  /** Takes back what a failed restore has written, so that it can be tried again. */
  private static void clear(Disk disk, Path directory, boolean existed) throws IOException {
    if (!disk.isFolder(directory)) {
      return;
    }
    for (Path entry : disk.entries(directory)) {
      if (disk.isFolder(entry)) {
        clear(disk, entry, false);
      } else {
        disk.delete(entry);
      }
    }
    if (!existed) {
      disk.delete(directory);
    }
  }

  private static void requireEmpty(Disk disk, Path directory) throws IOException {
    boolean usable =
        !disk.exists(directory) || (disk.isFolder(directory) && disk.entries(directory).isEmpty());
    if (!usable) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          directory
              + " is not empty; a backup is restored into a new folder, never over something");
    }
  }

  /** Restores one engine; shard 0 also restores the others and the encryption keys. */
  private BackupReport restore(Extent extent, boolean amongShards) throws IOException {
    Base base = base();
    List<LogPiece> pieces = new ArrayList<>();
    for (LogPiece piece : contents.logOf(base)) {
      if (piece.lastIndex() > base.appliedIndex()) {
        pieces.add(piece);
        copy.expect(2 * piece.sizeBytes());
      }
    }
    Manifest manifest = BackupVerifier.manifest(disk, request.backup(), base);
    Map<String, BackupFiles.Item> items = BackupFiles.of(manifest).items();
    items.values().forEach(item -> copy.expect(Math.max(0, item.sizeBytes())));
    for (LogPiece piece : pieces) {
      copy.verify(request.backup().resolve(piece.file()), piece.sizeBytes(), piece.crc32c());
    }
    disk.createFolders(request.directory());
    disk.makePrivate(request.directory());
    CatalogVersion catalog = CatalogVersion.of(manifest.catalog());
    if (extent != Extent.OTHER_SHARD) {
      encryption.owners(new ObjectSchemas(() -> catalog));
    }
    // The logs of a cluster's shards go on beyond their common moment.
    boolean sharded = extent == Extent.DATABASE && manifest.shards() > 0;
    Request limited = sharded ? ofShard(0) : request;
    RestoredLog log = new RestoredLog(encryption, limited, base, contents.reach(base));
    long offset = extent == Extent.DATABASE ? RestoredLog.RESTORED_OFFSET : 0;
    for (LogPiece piece : log.write(copy, sharded || amongShards, offset)) {
      files++;
      bytes += piece.sizeBytes();
    }
    logs.add(log);
    lostSchemas.addAll(log.lostSchemas());
    if (!sharded && !amongShards && !log.reachesMoment()) {
      throw outside(request.untilMillis());
    }
    Set<String> lost = new HashSet<>();
    if (!log.coversIndexFiles()) {
      manifest.indexes().forEach(index -> lost.add(index.file()));
    }
    for (BackupFiles.Item item : items.values()) {
      if (lost.contains(item.name())) {
        copy.skip(item.sizeBytes());
      } else if (!copyFile(item)) {
        lost.add(item.name());
      }
    }
    copy.syncFolders();
    List<BackupReport> shards = new ArrayList<>();
    if (extent == Extent.DATABASE) {
      for (int shard = 1; shard <= Math.max(log.lastShard(), manifest.shards()); shard++) {
        shards.add(restoreShard(shard));
      }
      if (!shards.isEmpty()) {
        requireCompleteShards();
      }
      requireKeys(shards);
    }
    if (extent != Extent.OTHER_SHARD) {
      encryption.restoreTo(request.directory());
    }
    DatabaseDirectory.explain(disk, request.directory());
    if (extent == Extent.DATABASE
        && base.settings() instanceof Map<String, String> settings
        && !settings.isEmpty()) {
      KeptSettings.write(disk, request.directory(), new TreeMap<>(settings));
    }
    ManifestFile.write(
        disk,
        request.directory(),
        manifest
            .without(segment -> lost.contains(segment.file()))
            .withIndexes(index -> !lost.contains(index.file()))
            .ofCopy(
                UUID.randomUUID().toString().replace("-", ""), manifest.applied().plus(offset)));
    Path parent = request.directory().toAbsolutePath().getParent();
    if (parent != null) {
      disk.syncFolder(parent);
    }
    BackupReport own =
        new BackupReport(
            files,
            bytes,
            0,
            copy.copiedBytes(),
            CommitTime.millis(base.timestamp()),
            CommitTime.millis(log.lastTimestamp()),
            false,
            List.copyOf(lostSchemas));
    return shards.stream().reduce(own, BackupReport::and);
  }

  private void requireKeys(List<BackupReport> shards) {
    shards.forEach(shard -> lostSchemas.addAll(shard.lostSchemas()));
    if (!lostSchemas.isEmpty() && !request.skipsDestroyed()) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the backup has rows of schemas whose keys were destroyed: %s; to restore it with their tables empty, write WITH (destroyed_schemas = 'empty'), or give --empty-destroyed-schemas"
              .formatted(String.join(", ", lostSchemas)));
    }
  }

  /** The moment to which all shards are restored; null for the ends of their logs. */
  private @Nullable Long commonEnd() {
    return request.untilMillis() == null && request.logFolders().isEmpty()
        ? Long.valueOf(contents.bases().getLast().takenMillis())
        : request.untilMillis();
  }

  /** A shard's backup may go further than that of shard 0, if a later backup was not completed. */
  private BackupReport restoreShard(int shard) throws IOException {
    Request own = ofShard(shard);
    BackupRestore restore =
        new BackupRestore(encryption, own, BackupFile.read(disk, own.backup()), progress);
    BackupReport report = restore.restore(Extent.OTHER_SHARD, true);
    logs.addAll(restore.logs);
    return report;
  }

  private Request ofShard(int shard) {
    return new Request(
        Sharding.folder(request.backup(), shard),
        Sharding.folder(request.directory(), shard),
        request.logFolders().stream().map(folder -> logOfShard(folder, shard)).toList(),
        commonEnd());
  }

  private void requireCompleteShards() throws IOException {
    if (logs.stream().noneMatch(RestoredLog::reachesMoment)) {
      throw outside(request.untilMillis());
    }
    for (int shard = 0; shard < logs.size(); shard++) {
      if (!logs.get(shard).isComplete()) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT,
            "the log of shard %s is known only up to %s; name the log archive and the wal folder of every node, or restore to an earlier moment"
                .formatted(shard, CommitTime.text(logs.get(shard).knownMillis())));
      }
    }
  }

  /** The folder that corresponds to an archive of shard 0, or to its own log. */
  private Path logOfShard(Path folder, int shard) {
    Path archived = Sharding.folder(folder, shard);
    return disk.isFolder(archived) || !folder.endsWith("wal")
        ? archived
        : folder.resolveSibling(Sharding.folder(Path.of(""), shard)).resolve("wal");
  }

  /** Copies a file; returns false if its key was destroyed. */
  private boolean copyFile(BackupFiles.Item item) throws IOException {
    Path from = request.backup().resolve(item.path());
    String lost = encryption.lostSchema(from);
    if (lost != null) {
      lostSchemas.add(lost);
      return false;
    }
    Path to = request.directory().resolve(item.path());
    copy.copy(from, to, item.sizeBytes(), item.crc32c());
    files++;
    bytes += disk.sizeBytes(to);
    return true;
  }

  private Base base() {
    Long until = request.untilMillis();
    Base chosen = null;
    for (Base base : contents.bases()) {
      if (until == null || CommitTime.millis(base.timestamp()) <= until) {
        chosen = base;
      }
    }
    if (chosen == null) {
      throw outside(request.untilMillis());
    }
    return chosen;
  }

  private DatabaseException outside(@Nullable Long untilMillis) {
    StringBuilder ranges = new StringBuilder();
    long from = -1;
    long to = -1;
    for (Base base : contents.bases()) {
      BackupContents.Reach reach = contents.reach(base);
      if (from >= 0 && reach.fromMillis() > to) {
        ranges
            .append(CommitTime.text(from))
            .append(" to ")
            .append(CommitTime.text(to))
            .append(", ");
        from = -1;
      }
      from = from < 0 ? reach.fromMillis() : from;
      to = Math.max(to, reach.untilMillis());
    }
    ranges.append(CommitTime.text(from)).append(" to ").append(CommitTime.text(to));
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "the backup in "
            + request.backup()
            + " cannot be restored as of "
            + (untilMillis == null ? "its end" : CommitTime.text(untilMillis))
            + "; it holds the moments (UTC) "
            + ranges);
  }
}
