package io.phenixdb.storage.database;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileMapping;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which log files can be deleted: those that are checkpointed, not retained by a reader,
 * and archived if there is an archive. Thread-safe.
 */
final class LogRetention {
  private static final Logger LOGGER = LoggerFactory.getLogger(LogRetention.class);

  private final Disk disk;
  private final CommitLog log;
  private final @Nullable Path wal;
  private final @Nullable Path archive;
  private final Set<Hold> holds = new HashSet<>();
  private @Nullable DatabaseException failedDeletion;

  /** Keeps all records after a position until it is closed. */
  final class Hold implements AutoCloseable {
    private final LogPosition after;

    private Hold(LogPosition after) {
      this.after = after;
    }

    @Override
    public void close() {
      synchronized (LogRetention.this) {
        holds.remove(this);
      }
    }
  }

  /**
   * The retention of a log.
   *
   * @param wal its folder, or null when it is in memory
   */
  LogRetention(Disk disk, CommitLog log, @Nullable Path wal, @Nullable Path archive) {
    this.disk = disk;
    this.log = log;
    this.wal = wal;
    this.archive = archive;
  }

  /** The folders that hold the log, the archive first. */
  List<Path> folders() {
    if (wal == null) {
      return List.of();
    }
    return archive == null ? List.of(wal) : List.of(archive, wal);
  }

  /** Holds back records; the caller closes the hold. */
  synchronized Hold holdAfter(LogPosition position) {
    Hold hold = new Hold(position);
    holds.add(hold);
    return hold;
  }

  synchronized boolean isHeld() {
    return !holds.isEmpty();
  }

  /** Releases files that hold no record after the position, as far as they may go. */
  synchronized void truncateBefore(LogPosition position) {
    LogPosition limit = position;
    for (Hold hold : holds) {
      limit = hold.after.index() < limit.index() ? hold.after : limit;
    }
    try {
      archive(limit);
    } catch (IOException e) {
      // The files stay and are tried again with the next checkpoint.
      LOGGER.warn("log files cannot be archived in {} and are kept: {}", archive, e.toString());
      return;
    }
    try {
      log.truncateBefore(limit);
      failedDeletion = null;
    } catch (DatabaseException e) {
      failedDeletion = e;
      LOGGER.warn("the next checkpoint tries again: {}", e.getMessage());
    }
  }

  /** Throws the failure of the last deletion, if there was one. */
  synchronized void requireDeleted() {
    if (failedDeletion != null) {
      throw failedDeletion;
    }
  }

  private void archive(LogPosition limit) throws IOException {
    if (wal == null || archive == null) {
      return;
    }
    disk.createFolders(archive);
    List<Map.Entry<Long, Path>> files = List.copyOf(LogReader.list(disk, wal).entrySet());
    boolean any = false;
    for (int i = 0; i + 1 < files.size() && files.get(i + 1).getKey() <= limit.index() + 1; i++) {
      Path file = files.get(i).getValue();
      Path to = archive.resolve(file.getFileName());
      if (!disk.exists(to) || !isArchived(file, to)) {
        archive(file, to);
        any = true;
      }
    }
    if (any) {
      disk.syncFolder(archive);
    }
  }

  /**
   * Whether the archive has the same content under a file's name. A replica that was copied again
   * numbers its records anew, and replaces the file. Otherwise another content is that of a copy of
   * the directory, and both files are kept.
   */
  private boolean isArchived(Path file, Path archived) throws IOException {
    try (FileMapping own = disk.map(file);
        FileMapping other = disk.map(archived)) {
      boolean equal = own.content().mismatch(other.content()) < 0;
      if (!equal && !log.isShared()) {
        throw new IOException(
            archived + " is the log of another database; give this one an archive of its own");
      }
      return equal;
    }
  }

  private void archive(Path file, Path to) throws IOException {
    disk.delete(to);
    // It is not written to any more, so that another name for it is a copy.
    if (!disk.link(file, to)) {
      DurableFiles.copy(disk, file, to);
    }
  }
}
