package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.database.backup.BackupLocation;
import io.phenixdb.storage.database.backup.BackupMode;
import io.phenixdb.storage.database.backup.BackupSource;
import io.phenixdb.storage.database.backup.BackupSource.LogEnd;
import io.phenixdb.storage.database.backup.BackupWriter;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.runtime.schedule.Pacer;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import io.phenixdb.storage.transaction.CommitSequencer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Backs up a database while it is used: a checkpoint, whose files and log are kept while they are
 * copied; then the log up to now. Writers wait only for the checkpoint's first step. Thread-safe.
 */
final class OnlineBackup {
  private final StorageOptions options;
  private final LiveSettings settings;
  private final @Nullable RemotePlaces places;
  private final @Nullable DatabaseDirectory directory;
  private final Encryption encryption;
  private final Pacer pacer;
  private final CommitSequencer sequencer;
  private final CommitLog log;
  private final Checkpointer checkpointer;
  private final LogRetention retention;

  /** Shared by the backups that are under way. */
  private final ReadWriteLock running = new ReentrantReadWriteLock();

  OnlineBackup(
      StorageOptions options,
      LiveSettings settings,
      @Nullable RemotePlaces places,
      @Nullable DatabaseDirectory directory,
      Encryption encryption,
      Pacer pacer,
      CommitSequencer sequencer,
      CommitLog log,
      Checkpointer checkpointer,
      LogRetention retention) {
    this.options = options;
    this.settings = settings;
    this.places = places;
    this.directory = directory;
    this.encryption = encryption;
    this.pacer = pacer;
    this.sequencer = sequencer;
    this.log = log;
    this.checkpointer = checkpointer;
    this.retention = retention;
  }

  BackupReport write(String location, BackupProgress progress) {
    return write(location, BackupMode.CONTINUING, progress, (_, _) -> logEnd());
  }

  /**
   * The same with a log that ends where a function says, given the disk and folder of the backup.
   */
  BackupReport write(
      String location,
      BackupMode mode,
      BackupProgress progress,
      BiFunction<Disk, Path, LogEnd> end) {
    DatabaseDirectory source = directory;
    if (source == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a database in memory cannot be backed up; keep it in a directory, or write its tables"
              + " with COPY");
    }
    running.readLock().lock();
    try {
      return BackupLocation.use(
          encryption.stored(),
          location,
          settings.current().remote(),
          (disk, folder) ->
              write(
                  source,
                  new Target(
                      disk,
                      folder,
                      () -> end.apply(disk, folder),
                      begun -> encryption.give(disk, folder, begun),
                      mode,
                      false),
                  progress));
    } finally {
      running.readLock().unlock();
    }
  }

  /** Returns when none is under way: at its end a backup deletes files that it has held back. */
  void awaitEnd() {
    running.writeLock().lock();
    running.writeLock().unlock();
  }

  /** Backs up a shard within the backup of shard 0, which has the encryption keys. */
  BackupReport writeShard(
      Disk stored,
      Path folder,
      BackupMode mode,
      BackupProgress progress,
      BackupSource.LogEndSource end) {
    return write(
        requireNonNull(directory), new Target(stored, folder, end, _ -> {}, mode, true), progress);
  }

  private record Target(
      Disk stored,
      Path folder,
      BackupSource.LogEndSource end,
      BackupSource.KeySource keys,
      BackupMode mode,
      boolean ofShard) {}

  private BackupReport write(DatabaseDirectory source, Target to, BackupProgress progress) {
    Path folder = to.folder();
    Path home = source.path().toAbsolutePath().normalize();
    Path target = folder.toAbsolutePath().normalize();
    // A node prepares copies for other nodes in the folder of its cluster.
    boolean forNode = log.isShared() && target.startsWith(home.resolve(DatabaseDirectory.OUTGOING));
    if (target.startsWith(home) && !forNode) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          folder + " lies inside the database directory; choose a folder outside of it");
    }
    Disk disk = encryption.over(to.stored());
    Path cold = options.coldDirectory();
    Manifest manifest;
    ListedFiles.Hold files;
    // From before the checkpoint on: an earlier backup may lack what it would let go of.
    try (LogRetention.Hold hold = retention.holdAfter(LogPosition.START)) {
      synchronized (checkpointer) {
        checkpointer.checkpoint();
        manifest = ManifestFile.read(source.disk(), source.path());
        files = checkpointer.files().hold();
      }
      try (files) {
        return BulkWork.call(
            pacer,
            () ->
                BackupWriter.write(
                    disk,
                    folder,
                    new BackupSource(
                        manifest.withIndexes(file -> isIntact(source, file)),
                        source.path(),
                        cold == null ? source.path().resolve("cold") : cold,
                        name -> places != null && places.isRemote(name) ? places : null,
                        retention.folders(),
                        to.end(),
                        to.keys(),
                        to.mode(),
                        forNode || to.ofShard() ? Map.of() : settings.ofCopy()),
                    progress));
      }
    }
  }

  /** A damaged index file must not fail a backup, because the index can be rebuilt. */
  private static boolean isIntact(DatabaseDirectory source, IndexFile file) {
    try {
      SegmentStores.verify(
          new FolderObjectStore(source.disk(), source.path()),
          file.file(),
          file.sizeBytes(),
          file.crc32c());
      return true;
    } catch (DatabaseException e) {
      return false;
    }
  }

  private LogEnd logEnd() {
    LogEnd end = sequencer.quiesced(() -> new LogEnd(log.last().index(), options.clock().millis()));
    log.sync();
    return end;
  }
}
