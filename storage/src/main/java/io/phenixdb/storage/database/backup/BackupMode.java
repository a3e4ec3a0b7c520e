package io.phenixdb.storage.database.backup;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a backup relates to those that its folder has. */
public sealed interface BackupMode {
  /** They are of the same engine, and it continues their log. */
  BackupMode CONTINUING = new Continuing(Map.of());

  /**
   * As {@link #CONTINUING}.
   *
   * @param omitted the checksums of files by their paths, which the node that asks for it has
   */
  record Continuing(Map<String, Long> omitted) implements BackupMode {}

  /**
   * They may be of other replicas. It shares their files, but has a log of its own.
   *
   * @param databaseId that they must have unless they are this replica's; null for any
   */
  record OfReplica(@Nullable String databaseId) implements BackupMode {}
}
