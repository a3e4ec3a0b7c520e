package io.phenixdb.storage.shard;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The committed rows of a table that one transaction sees on all shards. Immutable. */
final class VisibleRows {
  private final @Nullable Part[] parts;
  private final long version;

  /**
   * The rows on one shard.
   *
   * @param version as {@link TableReader#version}
   * @param rowIds local to the shard
   */
  record Part(long version, RowIdSet rowIds) {}

  /** The rows of some parts, given by shard. A shard that cannot have rows has no part. */
  VisibleRows(@Nullable Part[] parts) {
    this.parts = parts;
    this.version =
        Arrays.stream(parts)
            .filter(Objects::nonNull)
            .mapToLong(Part::version)
            .reduce(0, ShardedTableReader::newerVersion);
  }

  /** As {@link TableReader#version}. */
  long version() {
    return version;
  }

  boolean contains(long rowId) {
    int shard = ShardRowIds.shard(rowId);
    // The id may be from a later snapshot, which has more shards.
    return shard < parts.length
        && parts[shard] instanceof Part part
        && part.rowIds().accepts(ShardRowIds.local(rowId));
  }

  long size() {
    return Arrays.stream(parts)
        .filter(Objects::nonNull)
        .mapToLong(part -> part.rowIds().size())
        .sum();
  }
}
