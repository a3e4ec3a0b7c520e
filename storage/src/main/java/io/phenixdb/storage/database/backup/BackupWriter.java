package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.database.backup.BackupContents.Base;
import io.phenixdb.storage.database.backup.BackupContents.LogPiece;
import io.phenixdb.storage.database.backup.BackupSource.LogEnd;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes a backup, or adds a state to one:
 *
 * <ol>
 *   <li>Copies the files of the manifest that the folder does not have: their names hold a digest
 *       of their content, so a name that an earlier backup lists means the same file.
 *   <li>Writes the manifest as a new base.
 *   <li>Notes the end of the log, and copies the records since the last backup, or, where these are
 *       gone, since the manifest.
 *   <li>Syncs all that, then replaces BACKUP.json: before, the folder is the backup that it was.
 * </ol>
 */
public final class BackupWriter {
  private final Disk disk;
  private final BackupTarget target;
  private final BackupSource source;
  private final BackupMode mode;
  private final String series;
  private final FileCopy copy;
  private long files;
  private long bytes;
  private long reused;

  private BackupWriter(
      Disk disk, BackupTarget target, BackupSource source, BackupProgress progress) {
    this.mode = source.mode();
    this.series = mode instanceof BackupMode.OfReplica ? BackupContents.newSeries() : "";
    this.disk = disk;
    this.target = target;
    this.source = source;
    this.copy = new FileCopy(disk, target.path(), progress);
  }

  /**
   * Backs up a database; the caller sees to it that what the source names stays.
   *
   * @throws DatabaseException 55000 when the folder holds something else or the backup of another
   *     database, 55006 when another backup writes to it, XX001 when a file to be copied is
   *     damaged, 53100 and 58030; the folder is then what it was, or recognisably unfinished
   */
  public static BackupReport write(
      Disk disk, Path folder, BackupSource source, BackupProgress progress) {
    try (BackupTarget target = BackupTarget.open(disk, folder)) {
      return new BackupWriter(disk, target, source, progress).write();
    } catch (IOException e) {
      throw BackupErrors.failed("write the backup to", folder, e);
    }
  }

  private BackupReport write() throws IOException {
    BackupContents before = target.contents();
    String databaseId = databaseId(before);
    source.keys().give(before != null);
    copyFiles();
    Path manifest = writeManifest();
    LogEnd end = source.logEnd().now();
    source.keys().give(true); // Schemas that were made meanwhile have rows in the log.
    List<LogPiece> log = new ArrayList<>();
    boolean beginsAnew = before != null && !series.isEmpty();
    boolean gap = copyLog(beginsAnew ? null : before, end.index(), log) || beginsAnew;
    copy.syncFolders();

    Base base =
        new Base(
            target.path().resolve(series).relativize(manifest).toString().replace('\\', '/'),
            FileCopy.checksum(disk, manifest),
            source.manifest().applied().index(),
            source.manifest().timestamp(),
            end.index(),
            end.millis(),
            source.settings().isEmpty() ? null : source.settings());
    BackupContents contents =
        new BackupContents(databaseId, List.of(base), log).after(before, series);
    target.complete(contents);
    for (LogPiece piece : contents.log()) {
      files++;
      bytes += piece.sizeBytes();
    }
    BackupContents.Reach reach =
        contents.reach(
            contents.bases().stream().filter(contents::leadsToNewest).findFirst().orElseThrow());
    return new BackupReport(
        files,
        bytes,
        reused,
        copy.copiedBytes(),
        reach.fromMillis(),
        contents.reach(contents.bases().getLast()).untilMillis(),
        gap,
        List.of());
  }

  /** The id for the folder; 55000 if it belongs to another database. */
  private String databaseId(@Nullable BackupContents before) {
    String own = Objects.requireNonNull(source.manifest().databaseId());
    String wanted = mode instanceof BackupMode.OfReplica replica ? replica.databaseId() : own;
    if (before != null && wanted != null && !List.of(own, wanted).contains(before.databaseId())) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          target.path()
              + " holds the backup of another database"
              + (series.isEmpty() ? "" : ", or an encrypted one of another node")
              + "; choose another path");
    }
    return Objects.requireNonNullElse(wanted, own);
  }

  private void copyFiles() throws IOException {
    Map<String, BackupFiles.Item> wanted = BackupFiles.of(source.manifest()).items();
    Map<String, Long> stored = target.storedFiles();
    if (mode instanceof BackupMode.Continuing continuing) {
      stored.putAll(continuing.omitted());
    }
    for (BackupFiles.Item item : wanted.values()) {
      copy.expect(Math.max(0, item.sizeBytes()));
    }
    for (BackupFiles.Item item : wanted.values()) {
      Path from = source.folder(item.tier()).resolve(item.name());
      Path to = target.path().resolve(item.path());
      if (Objects.equals(stored.get(item.path()), item.crc32c())) {
        reused++;
        copy.skip(Math.max(0, item.sizeBytes()));
      } else {
        ObjectStore elsewhere = source.store(item);
        if (elsewhere == null) {
          copy.copy(from, to, item.sizeBytes(), item.crc32c());
        } else {
          copy.copy(elsewhere, item.name(), to, item.sizeBytes(), item.crc32c());
        }
      }
      files++;
      bytes += item.sizeBytes() < 0 ? disk.sizeBytes(from) : item.sizeBytes();
    }
  }

  private Path writeManifest() throws IOException {
    Path folder =
        target
            .path()
            .resolve(series + BackupContents.BASES)
            .resolve(String.format(Locale.ROOT, "%08d", source.manifest().generation()));
    disk.createFolders(folder);
    ManifestFile.write(disk, folder, source.manifest());
    Path file = folder.resolve(ManifestFile.NAME);
    copy.created(file);
    files++;
    bytes += disk.sizeBytes(file);
    return file;
  }

  /** Adds the pieces of log that are new; returns whether records before them are gone. */
  private boolean copyLog(@Nullable BackupContents before, long end, List<LogPiece> log)
      throws IOException {
    long applied = source.manifest().applied().index();
    long last = before == null ? applied : before.bases().getLast().endIndex();
    long reached = copyLog(last, end, log);
    boolean gap = reached < applied;
    if (gap) {
      reached = copyLog(applied, end, log);
    }
    if (reached != end) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "the commit log is damaged: the record with index "
              + (reached + 1)
              + " cannot be read, although "
              + end
              + " is the last; the backup was not completed");
    }
    return gap;
  }

  private long copyLog(long after, long end, List<LogPiece> log) throws IOException {
    if (after >= end) {
      return after;
    }
    try (LogPieceWriter writer =
        new LogPieceWriter(disk, target.path().resolve(series + BackupContents.LOG), true, copy)) {
      long reached =
          new LogReader(disk, source.logFolders())
              .read(
                  after,
                  frame -> {
                    writer.add(frame);
                    return frame.position().index() < end;
                  });
      log.addAll(writer.finish());
      return reached;
    }
  }
}
