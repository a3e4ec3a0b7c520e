package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.Participants;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the log of one restored engine: that of its backup, and then that of further folders. Used
 * once.
 */
final class RestoredLog {
  /**
   * How far the log indexes of a restored database lie ahead of the original's. They are the
   * positions in the change feed, and those of commits that the restore leaves out must stay
   * invalid.
   */
  static final long RESTORED_OFFSET = 1L << 36;

  private final Encryption encryption;
  private final Disk disk;
  private final BackupRestore.Request request;
  private final BackupContents.Base base;
  private final BackupContents.Reach reach;
  private final Set<String> lostSchemas = new TreeSet<>();
  private long lastTimestamp;
  private long lastIndex;
  private int lastShard;

  /** Whether a commit after the wanted moment was found. */
  private boolean passed;

  private boolean gap;

  RestoredLog(
      Encryption encryption,
      BackupRestore.Request request,
      BackupContents.Base base,
      BackupContents.Reach reach) {
    this.encryption = encryption;
    this.disk = encryption.disk();
    this.request = request;
    this.base = base;
    this.reach = reach;
    this.lastTimestamp = base.timestamp();
  }

  /**
   * Writes the records after the base, up to the wanted moment, and returns their files.
   *
   * @param offset is added to their indexes
   */
  List<BackupContents.LogPiece> write(FileCopy copy, boolean sharded, long offset)
      throws IOException {
    Path wal = request.directory().resolve("wal");
    try (LogPieceWriter writer = new LogPieceWriter(disk, wal, false, copy)) {
      read(frame -> add(frame, writer, offset), sharded);
      return writer.finishLog(base.appliedIndex() + offset);
    }
  }

  private void read(LogReader.FrameConsumer target, boolean sharded) throws IOException {
    List<Path> folders =
        new ArrayList<>(List.of(request.backup().resolve(base.series() + BackupContents.LOG)));
    ReplicaLogs replicas = new ReplicaLogs(encryption, target);
    long reached = new LogReader(disk, folders).read(base.appliedIndex(), replicas::write);
    if (passed) {
      return;
    }
    if (sharded && replicas.isReplicated()) {
      gap = !replicas.continueWith(request.logFolders());
    } else {
      folders.addAll(request.logFolders());
      reached = new LogReader(disk, folders).read(reached, target);
      for (Path folder : request.logFolders()) {
        gap |= LogReader.list(disk, folder).higherKey(reached + 1) != null;
      }
    }
    if (!passed && reached < reach.endIndex()) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "the log of the backup in %s ends with record %s, not %s; verify the backup, and try again if it was taken just now"
              .formatted(request.backup(), reached, reach.endIndex()));
    }
  }

  private boolean add(LogReader.Frame frame, LogPieceWriter writer, long offset)
      throws IOException {
    LogRecord content = frame.content();
    if (request.untilMillis() instanceof Long until
        && content.commitTimestamp() > CommitTime.lastOf(until)) {
      passed = true;
      return false;
    }
    if (encryption.lostSchema(content) instanceof String lost) {
      lostSchemas.add(lost);
    }
    if (content.type() == LogRecordType.PREPARE) {
      lastShard = Math.max(lastShard, Participants.of(encryption.open(content)).shards().getLast());
    }
    writer.add(offset == 0 ? frame : frame.at(frame.position().plus(offset)));
    lastIndex = frame.position().index();
    if (frame.completes()) {
      lastTimestamp = Math.max(lastTimestamp, content.commitTimestamp());
    }
    return true;
  }

  /** Whether it has all commits that the index files of the base may contain. */
  boolean coversIndexFiles() {
    return Math.max(lastIndex, base.appliedIndex()) >= base.endIndex();
  }

  /** Whether the log is known to reach the recovery target, if there is one. */
  boolean reachesMoment() {
    return !(request.untilMillis() instanceof Long until) || passed || until <= knownMillis();
  }

  /** The moment up to which no commit is missing. */
  long knownMillis() {
    return Math.max(reach.untilMillis(), CommitTime.millis(lastTimestamp));
  }

  /**
   * Whether a shard has all that was asked for. One that was idle shows that by the end of its own
   * log.
   */
  boolean isComplete() throws IOException {
    if (request.untilMillis() != null && reachesMoment()) {
      return true;
    }
    boolean toItsEnd = request.untilMillis() == null;
    for (Path folder : request.logFolders()) {
      toItsEnd |=
          (folder.endsWith("wal") && !LogReader.list(disk, folder).isEmpty())
              || disk.exists(folder.resolve(BackupRestore.END_OF_LOG));
    }
    return toItsEnd && !gap;
  }

  /** Of the last commit that was written. */
  long lastTimestamp() {
    return lastTimestamp;
  }

  /** The highest shard that a commit names. */
  int lastShard() {
    return lastShard;
  }

  /** The dropped schemas of which the log has rows. */
  Set<String> lostSchemas() {
    return lostSchemas;
  }
}
