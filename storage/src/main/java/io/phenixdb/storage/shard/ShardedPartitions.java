package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.PartitionedScan;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.Branch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A parallel scan whose parts each lie in one shard. Immutable. */
record ShardedPartitions(List<Function<ScanStatistics, BatchCursor>> openers)
    implements PartitionedScan {
  /** Tables with fewer rows are read by one thread. */
  private static final long MIN_ROWS = 32_768;

  /** As {@link Transaction#partition}, for shards that other threads may all read. */
  static @Nullable PartitionedScan of(
      List<Branch> shards, TableDefinition table, ScanRequest request, int most) {
    if (shards.stream().mapToLong(shard -> shard.transaction().read(table).estimatedRows()).sum()
        < MIN_ROWS) {
      return null;
    }
    List<Function<ScanStatistics, BatchCursor>> openers = new ArrayList<>();
    for (Branch branch : shards) {
      ScanRequest own = ShardedScan.partOf(request, branch.shard(), shards.size());
      PartitionedScan parts =
          branch.transaction().partition(table, own, Math.ceilDiv(most, shards.size()));
      TableReader whole = requireNonNull(branch.transaction().readElsewhere(table));
      for (int i = 0; i < (parts == null ? 1 : parts.parts()); i++) {
        int part = i;
        openers.add(statistics ->
            new ShardedScan(
                new int[] {branch.shard()},
                request.columns(),
                _ -> parts == null ? whole.scan(own, statistics) : parts.open(part, statistics)));
      }
    }
    return new ShardedPartitions(openers);
  }

  @Override
  public int parts() {
    return openers.size();
  }

  @Override
  public BatchCursor open(int part, ScanStatistics statistics) {
    return openers.get(part).apply(statistics);
  }
}
