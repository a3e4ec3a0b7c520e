package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.ReadOnlyDisk;
import io.phenixdb.storage.tier.encryption.EncryptedFileCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an encrypted database by those who must not read it: every file and every record of the
 * log by its checksum. Without the key, it cannot compare rows with indexes or detect a missing
 * file. Changes nothing. Confined to one thread.
 */
public final class KeylessCheck {
  private static final Set<SqlState> NO_KEY =
      EnumSet.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          SqlState.UNDEFINED_FILE,
          SqlState.INVALID_ARGUMENT,
          SqlState.IO_ERROR);

  private final Disk disk = new ReadOnlyDisk();
  private final List<String> problems = new ArrayList<>();
  private long files;
  private long records;

  private KeylessCheck() {}

  /**
   * What was found.
   *
   * @param problems sentences that name file and offset
   */
  public record Report(long files, long logRecords, List<String> problems) {
    public Report {
      problems = List.copyOf(problems);
    }
  }

  /**
   * Why the master key of an encrypted database is not to be had; null when it is, or when the
   * database is plain or none.
   */
  public static @Nullable String missingKey(StorageOptions options, Path directory) {
    if (!new ReadOnlyDisk().exists(directory.resolve(DatabaseDirectory.ENCRYPTION))) {
      return null;
    }
    try {
      var unused = DatabaseFiles.encryption(options, directory, new ReadOnlyDisk());
      return null;
    } catch (DatabaseException e) {
      return NO_KEY.contains(e.state()) ? e.getMessage() : null;
    }
  }

  /**
   * Verifies a database that has no writers.
   *
   * @throws DatabaseException 55006 when it is open, 58030
   */
  public static Report run(Path directory) {
    KeylessCheck check = new KeylessCheck();
    try (DiskLock lock = check.disk.lock(directory.resolve("LOCK"))) {
      if (lock == null) {
        throw new DatabaseException(
            SqlState.OBJECT_IN_USE, "the database in " + directory + " is open; close it first");
      }
      check.folder(directory);
      check.log(directory.resolve("wal"));
      for (int shard = 1; check.disk.isFolder(Sharding.folder(directory, shard)); shard++) {
        check.log(Sharding.folder(directory, shard).resolve("wal"));
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + directory, e);
    }
    return new Report(check.files, check.records, check.problems);
  }

  private void folder(Path folder) throws IOException {
    for (Path entry : disk.entries(folder)) {
      if (disk.isFolder(entry)) {
        folder(entry);
      } else if (disk.exists(entry) && !entry.toString().endsWith(".tmp")) {
        problems.addAll(EncryptedFileCheck.problems(disk, entry));
        files++;
      }
    }
  }

  private void log(Path folder) throws IOException {
    if (LogReader.list(disk, folder).isEmpty()) {
      problems.add(folder + " is missing or empty; restore the log from a backup");
      return;
    }
    LogPosition start = new LogPosition(0, LogReader.list(disk, folder).firstKey() - 1);
    try (CommitLog log = FileCommitLog.open(disk, folder, Durability.OFF, 10, LogPosition.START)) {
      log.readAfter(start, (position, content) -> records++);
    } catch (DatabaseException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
  }
}
