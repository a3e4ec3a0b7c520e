package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A short read of one shard's committed rows that needs no branch there. The reads of many sessions
 * travel in one request.
 */
public sealed interface SnapshotRead {

  /** The shard that is read. */
  int shard();

  /** The rows of some values of a unique key. */
  @WireName("Keys")
  record Keys(int shard, long tableId, int key, Batch values, int[] columns)
      implements SnapshotRead {}

  /** The versions of some tables. */
  @WireName("Versions")
  record Versions(int shard, long[] tableIds) implements SnapshotRead {}

  /**
   * The statistics of a full-text index: its numbers of texts and words, then the texts with each
   * word.
   */
  @WireName("WordCounts")
  record WordCounts(int shard, long tableId, long indexId, List<String> words)
      implements SnapshotRead {}

  /**
   * What a read has found.
   *
   * @param numbers for each key the id of its row or {@link TableReader#NO_ROW}; the versions; or
   *     the statistics
   * @param rows those that were found; null unless keys were read
   * @param read what reading them took
   */
  record Answer(long[] numbers, @Nullable Batch rows, @Nullable ScanStatistics read) {}
}
