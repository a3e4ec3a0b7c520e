package io.phenixdb.storage.database.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a backup. Its components are the members of BACKUP.json: renaming one changes the
 * format.
 *
 * <p>Log indexes can be compared only within a series, which is the folder that has the {@code
 * bases} and the {@code log}. A single server's backups form one. Each backup of a cluster with
 * shards begins another, because replicas number their logs differently.
 *
 * @param databaseId the database that it belongs to
 * @param bases complete states, in the order they were taken
 * @param log the log between and after them, in the order of its records
 */
public record BackupContents(String databaseId, List<Base> bases, List<LogPiece> log) {
  static final String BASES = "bases/";
  static final String LOG = "log/";

  public BackupContents {
    bases = List.copyOf(bases);
    log = List.copyOf(log);
  }

  /** A folder that no other backup has used, not even one that was interrupted. */
  static String newSeries() {
    return "series/" + UUID.randomUUID() + "/";
  }

  /**
   * The moments that can be restored from a base on.
   *
   * @param endIndex the last record that follows without a gap
   */
  record Reach(long fromMillis, long untilMillis, long endIndex) {}

  /** Whether a base is outside of the series in the backup's own folder. */
  boolean hasSeries() {
    return bases.stream().anyMatch(base -> !base.series().isEmpty());
  }

  boolean hasSettings() {
    return bases.stream().anyMatch(base -> base.settings() != null && !base.settings().isEmpty());
  }

  /** The log of a base's series. */
  List<LogPiece> logOf(Base base) {
    return log.stream().filter(piece -> piece.file().startsWith(base.series() + LOG)).toList();
  }

  /** Whether the log leads from a base to the newest one without a gap. */
  boolean leadsToNewest(Base base) {
    return base.series().equals(bases.getLast().series())
        && reach(base).endIndex() == reach(bases.getLast()).endIndex();
  }

  /** These contents, moved into a series and appended to earlier ones. */
  BackupContents after(@Nullable BackupContents earlier, String series) {
    List<Base> allBases = new ArrayList<>(earlier == null ? List.of() : earlier.bases);
    List<LogPiece> allPieces = new ArrayList<>(earlier == null ? List.of() : earlier.log);
    bases.forEach(base -> allBases.add(base.in(series)));
    log.forEach(piece -> allPieces.add(piece.in(series)));
    return new BackupContents(databaseId, allBases, allPieces);
  }

  /** How far the backup's own log leads from a base. */
  Reach reach(Base base) {
    long end = base.appliedIndex();
    long until = CommitTime.millis(base.timestamp());
    for (LogPiece piece : logOf(base)) {
      if (piece.firstIndex() <= end + 1 && piece.lastIndex() > end) {
        end = piece.lastIndex();
        until = Math.max(until, CommitTime.millis(piece.lastTimestamp()));
      }
    }
    for (Base other : bases) {
      if (other.series().equals(base.series()) && other.endIndex() <= end) {
        until = Math.max(until, other.takenMillis());
      }
    }
    return new Reach(CommitTime.millis(base.timestamp()), until, end);
  }

  /**
   * A state of the database: a manifest, and the files that it names.
   *
   * @param manifest its file, relative to the backup
   * @param manifestCrc32c checksum of that file
   * @param appliedIndex the last log record that is in it
   * @param timestamp of the last commit in it
   * @param endIndex the last log record of the backup that took it
   * @param takenMillis when that backup ended its log, in milliseconds since 1970
   * @param settings those that a restored database gets; null or empty for none
   */
  public record Base(
      String manifest,
      long manifestCrc32c,
      long appliedIndex,
      long timestamp,
      long endIndex,
      long takenMillis,
      @Nullable Map<String, String> settings) {
    /** Its folder with a final slash; empty for that of the backup. */
    String series() {
      return manifest.substring(0, Math.max(0, manifest.lastIndexOf(BASES)));
    }

    private Base in(String series) {
      return new Base(
          series + manifest,
          manifestCrc32c,
          appliedIndex,
          timestamp,
          endIndex,
          takenMillis,
          settings);
    }
  }

  /**
   * A file of whole log records.
   *
   * @param file relative to the backup
   * @param lastTimestamp of the last commit that ends in it, 0 when none does
   */
  public record LogPiece(
      String file,
      long firstIndex,
      long lastIndex,
      long lastTimestamp,
      long sizeBytes,
      long crc32c) {
    private LogPiece in(String series) {
      return new LogPiece(series + file, firstIndex, lastIndex, lastTimestamp, sizeBytes, crc32c);
    }
  }
}
