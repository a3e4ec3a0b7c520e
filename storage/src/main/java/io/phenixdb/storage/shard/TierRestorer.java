package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.log.effects.RowMove;
import io.phenixdb.storage.transaction.Branch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Returns rows that have moved to another shard to the tier that they were in. They arrive HOT and
 * are collected, so that the new segments are not tiny. Guarded by the rebalancer.
 */
final class TierRestorer {
  private static final int COLLECTED_ROWS = 1 << 18;
  private static final String REASON = "moved from another shard";

  private final BiConsumer<Integer, RowMove> mover;
  private final Map<Key, RowIdSet> arrived = new HashMap<>();

  private record Key(int shard, long tableId, TierPlace place) {}

  /** A restorer that has {@code mover} move rows within the shard of a number. */
  TierRestorer(BiConsumer<Integer, RowMove> mover) {
    this.mover = mover;
  }

  /** Notes the rows that a committed transaction has brought from a tier. */
  void add(List<Branch> branches, TableDefinition table, TierPlace place) {
    if (place.tier() != Tier.HOT) {
      for (Branch branch : branches) {
        Arrays.stream(branch.operations().committedRowIds(table.id()))
            .forEach(rowId ->
                arrived
                    .computeIfAbsent(
                        new Key(branch.shard(), table.id(), place), _ -> new RowIdSet())
                    .add(rowId));
      }
    }
  }

  boolean isFull() {
    return arrived.values().stream().mapToLong(RowIdSet::size).sum() >= COLLECTED_ROWS;
  }

  /** Moves the noted rows, unless their table or tier was dropped. */
  void flush(Catalog catalog) {
    for (Key key : List.copyOf(arrived.keySet())) {
      RowIdSet rowIds = requireNonNull(arrived.remove(key));
      boolean tierExists =
          key.place().own().isEmpty()
              || catalog.tiers().stream().anyMatch(tier -> tier.place().equals(key.place()));
      if (tierExists && catalog.table(key.tableId()) != null) {
        mover.accept(key.shard(), new RowMove(key.tableId(), rowIds, key.place(), REASON));
      }
    }
  }
}
