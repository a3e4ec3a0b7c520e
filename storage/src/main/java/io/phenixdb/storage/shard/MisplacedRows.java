package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ShardRowIds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The rows of one shard that belong on others, grouped by their tiers. Confined to one thread. */
final class MisplacedRows {
  private final Deque<Group> groups = new ArrayDeque<>();

  private record Group(TierPlace place, PrimitiveIterator.OfLong rowIds) {}

  /** Rows of one tier, by their global ids. */
  record Portion(TierPlace place, long[] rowIds) {}

  /** Scans a shard and adds its misplaced rows. */
  void find(ShardedTransaction transaction, Router router, int shard) {
    int width = router.key().size();
    int[] columns = Arrays.copyOf(Batches.ordinals(router.key()), width + 1);
    columns[width] = ScanRequest.TIER;
    Map<String, RowIdSet> byTier = new HashMap<>();
    Batches.forEach(
        transaction.branches().on(shard).transaction().read(router.table()),
        Batches.withRowId(columns),
        rows -> {
          int[] targets = router.place(Arrays.copyOf(rows.columns(), width), rows.size());
          BytesColumn tiers = (BytesColumn) rows.column(width);
          LongColumn rowIds = (LongColumn) rows.column(width + 1);
          for (int row = 0; row < rows.size(); row++) {
            if (targets[row] != shard) {
              String tier =
                  new String(
                      tiers.bytes(), tiers.start(row), tiers.length(row), StandardCharsets.UTF_8);
              byTier.computeIfAbsent(tier, _ -> new RowIdSet()).add(rowIds.get(row));
            }
          }
        });
    byTier.forEach((tier, rowIds) ->
        groups.add(new Group(place(transaction.catalog(), tier), global(shard, rowIds))));
  }

  private static TierPlace place(Catalog catalog, String name) {
    return Stream.concat(
            Stream.of(Tier.values()).map(TierPlace::of),
            catalog.tiers().stream().map(TierDefinition::place))
        .filter(place -> place.name().equals(name))
        .findFirst()
        .orElse(TierPlace.of(Tier.COLD)); // A custom tier that is newer than the snapshot.
  }

  private static PrimitiveIterator.OfLong global(int shard, RowIdSet rowIds) {
    return Stream.iterate(rowIds.pieces(), Iterator::hasNext, UnaryOperator.identity())
        .map(Iterator::next)
        .flatMapToLong(piece -> Arrays.stream(ShardRowIds.global(shard, piece, piece.length)))
        .iterator();
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  /** Removes and returns the next rows. There must be some. */
  Portion take(int most) {
    Group group = groups.getFirst();
    LongStream.Builder rowIds = LongStream.builder();
    for (int i = 0; i < most && group.rowIds().hasNext(); i++) {
      rowIds.add(group.rowIds().nextLong());
    }
    if (!group.rowIds().hasNext()) {
      groups.removeFirst();
    }
    return new Portion(group.place(), rowIds.build().toArray());
  }
}
