package io.phenixdb.storage.backup;

import io.phenixdb.storage.backup.BackupContents.Base;
import io.phenixdb.storage.backup.BackupContents.LogPiece;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.crypt.Encryption;
import io.phenixdb.storage.effects.Participants;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.file.Disk;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.manifest.DatabaseDirectory;
import io.phenixdb.storage.manifest.Manifest;
import io.phenixdb.storage.manifest.ManifestFile;
import io.phenixdb.storage.report.BackupProgress;
import io.phenixdb.storage.report.BackupReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes a new database directory of a backup: the newest state not after the wanted moment, and the
 * log from there on up to that moment, which the opening of the database replays. MANIFEST.json is
 * written last; without it the directory is no database.
 */
public final class BackupRestore {
  private final Encryption encryption;
  private final Disk disk;
  private final Request request;
  private final BackupContents contents;
  private final BackupProgress progress;
  private final FileCopy copy;
  private final Set<String> lostSchemas = new TreeSet<>();

  /** The highest shard that the restored log names. */
  private int lastShard;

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
   */
  public record Request(
      Path backup, Path directory, List<Path> logFolders, @Nullable Long untilMillis) {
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
   * Restores. What nobody can read any more, because its schema was dropped after the backup, is
   * left out: its tables are empty then.
   *
   * @param source the encryption of the backup, which the database has too
   * @throws DatabaseException 58P01, 55000 or 0A000 when there is no complete backup that this
   *     release reads or the directory is not empty; 22023 when the moment is not in the backup;
   *     XX001 naming file and offset of what is damaged; 53100 and 58030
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
        return new BackupRestore(source, request, contents, progress).restore(extent);
      } catch (IOException | RuntimeException e) {
        clear(disk, request.directory(), existed);
        throw e;
      }
    } catch (IOException e) {
      throw BackupErrors.failed("restore to", request.directory(), e);
    }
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
  private BackupReport restore(Extent extent) throws IOException {
    Base base = base();
    List<LogPiece> pieces = new ArrayList<>();
    for (LogPiece piece : contents.log()) {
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
    CatalogVersion catalog = CatalogVersion.of(manifest.catalog());
    if (extent != Extent.OTHER_SHARD) {
      encryption.owners(id -> {
        TableDefinition table = catalog.table(id);
        return table == null ? null : table.name().schema();
      });
    }
    // The logs of a cluster's shards go on beyond their common moment.
    boolean sharded = extent == Extent.DATABASE && manifest.shards() > 0;
    long reached = copyLog(base, sharded ? commonEnd() : request.untilMillis());
    Set<String> lost = new HashSet<>();
    for (BackupFiles.Item item : items.values()) {
      if (!copyFile(item)) {
        lost.add(item.name());
      }
    }
    copy.syncFolders();
    List<BackupReport> shards = new ArrayList<>();
    if (extent == Extent.DATABASE) {
      for (int shard = 1; shard <= Math.max(lastShard, manifest.shards()); shard++) {
        shards.add(restoreShard(shard));
      }
    }
    if (extent != Extent.OTHER_SHARD) {
      encryption.restoreTo(request.directory());
    }
    DatabaseDirectory.explain(disk, request.directory());
    ManifestFile.write(
        disk,
        request.directory(),
        manifest
            .without(segment -> lost.contains(segment.file()))
            .withDatabaseId(UUID.randomUUID().toString().replace("-", "")));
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
            CommitTime.millis(reached),
            false,
            List.copyOf(lostSchemas));
    return shards.stream().reduce(own, BackupReport::and);
  }

  /** The moment to which all shards are restored; null for the ends of their logs. */
  private @Nullable Long commonEnd() {
    return request.untilMillis() == null && request.logFolders().isEmpty()
        ? Long.valueOf(contents.bases().getLast().takenMillis())
        : request.untilMillis();
  }

  /** A shard's backup may go further than that of shard 0, if a later backup was not completed. */
  private BackupReport restoreShard(int shard) throws IOException {
    Request own =
        new Request(
            Sharding.folder(request.backup(), shard),
            Sharding.folder(request.directory(), shard),
            request.logFolders().stream().map(folder -> logOfShard(folder, shard)).toList(),
            commonEnd());
    return new BackupRestore(encryption, own, BackupFile.read(disk, own.backup()), progress)
        .restore(Extent.OTHER_SHARD);
  }

  /** The folder that corresponds to an archive of shard 0, or to its own log. */
  private Path logOfShard(Path folder, int shard) {
    Path archived = Sharding.folder(folder, shard);
    return disk.isFolder(archived) || !folder.endsWith("wal")
        ? archived
        : folder.resolveSibling(Sharding.folder(Path.of(""), shard)).resolve("wal");
  }

  /** Copies a file; false when nobody can read it any more. */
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

  /** Writes the log after the base; returns the timestamp of its last commit. */
  private long copyLog(Base base, @Nullable Long until) throws IOException {
    long limit = until == null ? Long.MAX_VALUE : CommitTime.lastOf(until);
    List<Path> folders = new ArrayList<>();
    folders.add(request.backup().resolve("log"));
    folders.addAll(request.logFolders());
    Path wal = request.directory().resolve("wal");
    long[] lastTimestamp = {base.timestamp()};
    boolean[] passed = {false};
    try (LogPieceWriter writer = new LogPieceWriter(disk, wal, false, copy)) {
      long reached =
          new LogReader(disk, folders)
              .read(
                  base.appliedIndex(),
                  frame -> {
                    long timestamp = frame.content().commitTimestamp();
                    if (timestamp > limit) {
                      passed[0] = true;
                      return false;
                    }
                    String lost = encryption.lostSchema(frame.content());
                    if (lost != null) {
                      lostSchemas.add(lost);
                    }
                    if (frame.content().type() == LogRecordType.PREPARE) {
                      lastShard =
                          Math.max(
                              lastShard,
                              Participants.of(encryption.open(frame.content())).shards().getLast());
                    }
                    writer.add(frame);
                    if (frame.completes()) {
                      lastTimestamp[0] = Math.max(lastTimestamp[0], timestamp);
                    }
                    return true;
                  });
      if (!passed[0] && reached < contents.reach(base).endIndex()) {
        throw new DatabaseException(
            SqlState.DATA_CORRUPTED,
            "the log of the backup in "
                + request.backup()
                + " ends with record "
                + reached
                + ", not "
                + contents.reach(base).endIndex()
                + "; verify the backup, and try again if it was taken just now");
      }
      List<LogPiece> written = writer.finish();
      files += written.size();
      written.forEach(piece -> bytes += piece.sizeBytes());
      if (written.isEmpty()) {
        // The log must reach up to the manifest: a file that begins right after it says so.
        Path file = wal.resolve(String.format("%016x.log", base.appliedIndex() + 1));
        disk.create(file).close();
        copy.created(file);
      }
    }
    boolean known =
        until == null
            || passed[0]
            || until <= contents.reach(base).untilMillis()
            || until <= CommitTime.millis(lastTimestamp[0]);
    if (!known) {
      throw outside(until);
    }
    return lastTimestamp[0];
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
