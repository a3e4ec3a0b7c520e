package io.phenixdb.storage.shard;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ShardRowIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Those of some rows that belong to one shard.
 *
 * @param positions ascending positions among all of the rows
 */
record RowGroup(int shard, int[] positions) {
  /** Groups rows by their shards, in ascending order. Rows with a negative shard are left out. */
  static List<RowGroup> of(int[] shards) {
    int[] counts = new int[Arrays.stream(shards).reduce(0, Math::max) + 1];
    for (int shard : shards) {
      if (shard >= 0) {
        counts[shard]++;
      }
    }
    List<RowGroup> groups = new ArrayList<>();
    int[][] positions = new int[counts.length][];
    for (int shard = 0; shard < counts.length; shard++) {
      if (counts[shard] > 0) {
        positions[shard] = new int[counts[shard]];
        groups.add(new RowGroup(shard, positions[shard]));
      }
    }
    for (int row = shards.length - 1; row >= 0; row--) {
      if (shards[row] >= 0) {
        positions[shards[row]][--counts[shards[row]]] = row;
      }
    }
    return groups;
  }

  /** Groups the first {@code count} of some row ids. */
  static List<RowGroup> of(long[] rowIds, int count) {
    int[] shards = new int[count];
    Arrays.setAll(shards, row -> ShardRowIds.shard(rowIds[row]));
    return of(shards);
  }

  int size() {
    return positions.length;
  }

  /** The group's rows of a batch. */
  Batch select(Batch rows) {
    return positions.length == rows.size() ? rows : rows.select(positions, positions.length);
  }

  /** The ids that the group's rows have in their shard. */
  long[] localIds(long[] rowIds) {
    long[] local = new long[positions.length];
    Arrays.setAll(local, i -> ShardRowIds.local(rowIds[positions[i]]));
    return local;
  }

  /** Stores the shard's ids of the group's rows at their positions, as global ids. */
  void scatter(long[] localIds, long[] rowIds) {
    for (int i = 0; i < positions.length; i++) {
      rowIds[positions[i]] = ShardRowIds.global(shard, localIds[i]);
    }
  }
}
