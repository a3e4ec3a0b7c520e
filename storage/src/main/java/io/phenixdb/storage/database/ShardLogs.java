package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.LogTruncation;
import io.phenixdb.storage.log.effects.Participants;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery of distributed commits: finds the longest prefixes of the shards' logs in which every
 * such commit is complete. What follows an incomplete commit was never visible or acknowledged.
 *
 * @param lastIndexes for the shards whose logs continue beyond their prefix, its last index
 */
record ShardLogs(Map<Integer, Long> lastIndexes) {
  /** All logs are valid to their ends. */
  static final ShardLogs WHOLE = new ShardLogs(Map.of());

  private static final Logger LOGGER = LoggerFactory.getLogger(ShardLogs.class);

  /** One shard's part of a distributed commit, from the index of its PREPARE record on. */
  record Part(long index, List<Integer> participants) {}

  /**
   * What one shard has.
   *
   * @param checkpointed the timestamp up to which its manifest holds all commits
   * @param parts those that are complete in its log, by their timestamps
   */
  record Tail(long checkpointed, NavigableMap<Long, Part> parts) {
    boolean has(long timestamp) {
      return timestamp <= checkpointed || parts.containsKey(timestamp);
    }
  }

  long lastIndex(int shard) {
    return lastIndexes.getOrDefault(shard, Long.MAX_VALUE);
  }

  /**
   * Reads the logs of a database before any shard is opened, and cuts them unless it is read-only.
   *
   * @throws DatabaseException XX001 if a log is damaged or a shard is missing; nothing is cut then
   */
  static ShardLogs recover(DatabaseDirectory directory, Encryption encryption, boolean readOnly) {
    Disk disk = directory.disk();
    Path root = directory.path();
    Manifest manifest = directory.manifest();
    if (manifest == null
        || (manifest.shards() == 0 && !disk.isFolder(root.resolve(Sharding.FOLDER)))) {
      return WHOLE;
    }
    List<Tail> tails = new ArrayList<>();
    int last = manifest.shards();
    for (int shard = 0; shard <= last; shard++) {
      tails.add(read(encryption, ShardFiles.requireExists(disk, root, shard)));
      for (Part part : tails.getLast().parts().values()) {
        last = Math.max(last, part.participants().getLast());
      }
    }
    ShardLogs logs = of(tails);
    if (!readOnly) {
      logs.lastIndexes()
          .forEach((shard, index) -> cut(disk, Sharding.folder(root, shard).resolve("wal"), index));
    }
    return logs;
  }

  /** Discards parts from the tails until every remaining one is complete. */
  static ShardLogs of(List<Tail> tails) {
    Map<Integer, Long> lastIndexes = new TreeMap<>();
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int shard = 0; shard < tails.size(); shard++) {
        NavigableMap<Long, Part> parts = tails.get(shard).parts();
        Optional<Map.Entry<Long, Part>> incomplete =
            parts.entrySet().stream()
                .filter(part ->
                    !part.getValue().participants().stream()
                        .allMatch(other -> tails.get(other).has(part.getKey())))
                .findFirst();
        if (incomplete.isPresent()) {
          lastIndexes.put(shard, incomplete.get().getValue().index() - 1);
          parts.tailMap(incomplete.get().getKey(), true).clear();
          changed = true;
        }
      }
    }
    return new ShardLogs(lastIndexes);
  }

  private static Tail read(Encryption encryption, Path folder) {
    Manifest manifest = ManifestFile.read(encryption.disk(), folder);
    NavigableMap<Long, Part> parts = new TreeMap<>();
    Map<Long, Part> begun = new HashMap<>();
    try (CommitLog log =
        FileCommitLog.open(
            encryption.disk(), folder.resolve("wal"), Durability.OFF, 10, manifest.applied())) {
      log.readAfter(
          manifest.applied(),
          (position, content) -> {
            if (content.type() == LogRecordType.PREPARE) {
              begun.put(
                  content.transactionId(),
                  new Part(position.index(), Participants.of(encryption.open(content)).shards()));
            } else if (content.type() == LogRecordType.COMMIT
                && begun.remove(content.transactionId()) instanceof Part part) {
              parts.put(content.commitTimestamp(), part);
            }
          });
    }
    return new Tail(manifest.timestamp(), parts);
  }

  private static void cut(Disk disk, Path wal, long lastIndex) {
    LOGGER.warn(
        "{}: a commit across shards is incomplete; the records after index {} were never acknowledged and are discarded",
        wal,
        lastIndex);
    try {
      LogTruncation.keepUpTo(disk, wal, lastIndex);
    } catch (IOException e) {
      throw DiskFailure.of("cannot discard the end of the log in " + wal, e);
    }
  }
}
