package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.tier.ObjectStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a running database that a backup reads.
 *
 * @param manifest whose files are retained while the backup runs
 * @param local folder of HOT and WARM segments and end marks
 * @param cold folder of COLD segments
 * @param elsewhere the store of those COLD segments that are no files of that folder
 * @param logFolders the log and its archive; the records after the manifest are retained
 * @param logEnd notes the end of the log once the segments are copied
 * @param keys gives the backup what it needs to be read, if the database is encrypted
 * @param settings those that a restored database gets
 */
public record BackupSource(
    Manifest manifest,
    Path local,
    Path cold,
    Elsewhere elsewhere,
    List<Path> logFolders,
    LogEndSource logEnd,
    KeySource keys,
    BackupMode mode,
    Map<String, String> settings) {
  public BackupSource {
    logFolders = List.copyOf(logFolders);
    settings = Map.copyOf(settings);
  }

  /** The folder of a segment. */
  Path folder(Tier tier) {
    return tier == Tier.COLD ? cold : local;
  }

  /** Knows which objects of COLD are in the network. */
  @FunctionalInterface
  public interface Elsewhere {
    /** The store of an object, or null when it is a file. */
    @Nullable ObjectStore store(String name);
  }

  /** The store of a file that is none, or null. */
  @Nullable ObjectStore store(BackupFiles.Item item) {
    return item.tier() == Tier.COLD ? elsewhere.store(item.name()) : null;
  }

  /** Gives a backup the wrapped keys of its database. */
  @FunctionalInterface
  public interface KeySource {
    /**
     * Does so before anything else is written; {@code begun}: there is a complete state already.
     */
    void give(boolean begun);
  }

  /** Where the log of a backup ends. */
  @FunctionalInterface
  public interface LogEndSource {
    /** Makes the log durable up to now, between two commits. */
    LogEnd now();
  }

  /**
   * The end of a backup.
   *
   * @param index of the last record
   * @param millis the moment, in milliseconds since 1970
   */
  public record LogEnd(long index, long millis) {}
}
