package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.BranchlessReads;
import io.phenixdb.storage.transaction.SnapshotRead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows that came with the last lookups of keys on other nodes, until they are fetched. Confined
 * to one thread.
 */
final class RowsAhead {
  /** For more keys, the further requests of a branch weigh little. */
  private static final int MAX_KEYS = 128;

  private final BranchlessReads reads;
  private final int[] columns;
  private final Map<Integer, Found> byShard = new HashMap<>();

  private record Found(long[] rowIds, Batch rows, ScanStatistics read) {}

  RowsAhead(BranchlessReads reads, int[] columns) {
    this.reads = reads;
    this.columns = columns;
  }

  /** The local row ids of the keys of each group; null where its shard was not asked. */
  List<long @Nullable []> lookUp(long tableId, int key, Batch keys, List<RowGroup> groups) {
    List<long @Nullable []> rowIds = new ArrayList<>(Collections.nCopies(groups.size(), null));
    if (keys.size() > MAX_KEYS) {
      return rowIds;
    }
    List<SnapshotRead.@Nullable Answer> answers =
        reads.read(
            groups.stream()
                .<SnapshotRead>map(group ->
                    new SnapshotRead.Keys(group.shard(), tableId, key, group.select(keys), columns))
                .toList());
    for (int i = 0; i < groups.size(); i++) {
      if (answers.get(i)
          instanceof SnapshotRead.Answer(long[] ids, Batch rows, ScanStatistics read)) {
        rowIds.set(i, ids);
        long[] found = Arrays.stream(ids).filter(id -> id != TableReader.NO_ROW).toArray();
        byShard.put(groups.get(i).shard(), new Found(found, rows, read));
      }
    }
    return rowIds;
  }

  /** Whether it has exactly these rows and columns of a shard. */
  boolean has(int shard, long[] localIds, int[] wanted) {
    return byShard.get(shard) instanceof Found found
        && Arrays.equals(found.rowIds(), localIds)
        && Arrays.equals(columns, wanted);
  }

  /** Removes the rows that it {@link #has}, and counts their reads. */
  Batch take(int shard, ScanStatistics statistics) {
    Found found = requireNonNull(byShard.remove(shard));
    statistics.add(found.read());
    return found.rows();
  }
}
