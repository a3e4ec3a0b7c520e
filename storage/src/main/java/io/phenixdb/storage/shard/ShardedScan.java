package io.phenixdb.storage.shard;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ShardRowIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The rows of several shards, one shard after the other. Confined to one thread. */
final class ShardedScan implements BatchCursor {
  private final int[] shards;
  private final int[] columns;
  private final List<BatchCursor> cursors = new ArrayList<>();
  private int current;
  private @Nullable Batch ahead;

  /** Opens all cursors at once, so that none sees the rows that the statement itself writes. */
  ShardedScan(int[] shards, int[] columns, IntFunction<BatchCursor> open) {
    this.shards = shards;
    this.columns = columns;
    try {
      Arrays.stream(shards).forEach(shard -> cursors.add(open.apply(shard)));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The request for one of several shards, in its own row ids and with its share of a sample. */
  static ScanRequest partOf(ScanRequest request, int shard, int shards) {
    int blocks =
        request.maxBlocks() == ScanRequest.ALL_BLOCKS
            ? ScanRequest.ALL_BLOCKS
            : Math.ceilDiv(request.maxBlocks(), shards);
    long firstRowId =
        request.firstRowId() == ScanRequest.UNPROCESSED
            ? ScanRequest.UNPROCESSED
            : Math.max(1, request.firstRowId() - ((long) shard << ShardRowIds.SHIFT));
    long firstRun = ((long) shard << ShardRowIds.SHIFT) / ScanRequest.RUN_ROWS;
    return new ScanRequest(
        request.columns(),
        request.ranges(),
        request.tiers(),
        blocks,
        firstRowId,
        request.runs() instanceof LongPredicate runs ? run -> runs.test(firstRun + run) : null,
        request.top(),
        request.paths());
  }

  /**
   * Small batches of rows that may be changed are joined. Unique keys are checked after each batch,
   * so an update that shifts the keys of a small table then works as it does without shards.
   */
  @Override
  public @Nullable Batch next() {
    Batch first = ahead == null ? read() : ahead;
    ahead = null;
    if (first == null
        || shards.length == 1
        || Arrays.stream(columns).noneMatch(column -> column == ScanRequest.ROW_ID)) {
      return first;
    }
    List<Batch> joined = new ArrayList<>(List.of(first));
    long bytes = RowSizes.bytes(first);
    for (int size = first.size();
        size < Batch.TARGET_ROWS && read() instanceof Batch more;
        size += more.size()) {
      bytes += RowSizes.bytes(more);
      if (size + more.size() > Batch.TARGET_ROWS || bytes > Batch.TARGET_BYTES) {
        ahead = more;
        break;
      }
      joined.add(more);
    }
    return Batches.concatenate(joined);
  }

  private @Nullable Batch read() {
    while (current < cursors.size()) {
      Batch rows = cursors.get(current).next();
      if (rows != null) {
        return Batches.withGlobalIds(shards[current], rows, columns);
      }
      cursors.get(current++).close();
    }
    return null;
  }

  @Override
  public void close() {
    while (current < cursors.size()) {
      cursors.get(current++).close();
    }
  }
}
