package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases the log archive of one engine. The archived files are the only way from the last backup to
 * the present, so an erasure only marks them, and the next backup deletes them once it is complete.
 * The mark is an empty file {@code ERASE-} with an index: the files that begin before it go.
 */
record ArchiveErasure(Disk disk, Path archive) {
  private static final Logger LOGGER = LoggerFactory.getLogger(ArchiveErasure.class);
  private static final Pattern MARK = Pattern.compile("ERASE-([0-9a-f]{16})");

  /** That of an engine; null without an archive. */
  static @Nullable ArchiveErasure of(StorageDatabase.Parts parts) {
    return parts.options().operations().logArchive() instanceof Path archive
            && parts.directory() instanceof DatabaseDirectory directory
        ? new ArchiveErasure(directory.disk(), archive)
        : null;
  }

  /** Runs a backup of some engines, and then deletes what was marked before it began. */
  static BackupReport around(List<StorageDatabase> engines, Supplier<BackupReport> backup) {
    Map<ArchiveErasure, NavigableMap<Long, Path>> due = new LinkedHashMap<>();
    for (StorageDatabase engine : engines) {
      if (of(engine.parts()) instanceof ArchiveErasure erasure) {
        due.put(erasure, erasure.marks());
      }
    }
    BackupReport report = backup.get();
    due.forEach(ArchiveErasure::delete);
    return report;
  }

  /** Marks the files with the records up to a position, also those that are archived later. */
  void mark(LogPosition last) {
    try {
      disk.createFolders(archive);
      DurableFiles.replace(
          disk,
          archive.resolve("ERASE-" + HexFormat.of().toHexDigits(last.index() + 1)),
          new byte[0]);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write to " + archive, e);
    }
  }

  /** An archive that cannot be read must not prevent a backup. Its marks wait for the next one. */
  private NavigableMap<Long, Path> marks() {
    NavigableMap<Long, Path> marks = new TreeMap<>();
    try {
      for (Path entry : disk.isFolder(archive) ? disk.entries(archive) : List.<Path>of()) {
        Matcher name = MARK.matcher(String.valueOf(entry.getFileName()));
        if (name.matches()) {
          marks.put(Long.parseUnsignedLong(name.group(1), 16), entry);
        }
      }
    } catch (IOException e) {
      LOGGER.warn("the next backup erases the log archive {}: {}", archive, e.toString());
    }
    return marks;
  }

  /** The marks go last, so the next backup continues after a crash. */
  private void delete(NavigableMap<Long, Path> marks) {
    if (marks.isEmpty()) {
      return;
    }
    try {
      for (Path file : LogReader.list(disk, archive).headMap(marks.lastKey()).values()) {
        disk.delete(file);
      }
      disk.syncFolder(archive);
      for (Path mark : marks.values()) {
        DurableFiles.delete(disk, mark);
      }
    } catch (IOException e) {
      throw DiskFailure.of("the backup is complete, but cannot erase the log in " + archive, e);
    }
  }
}
