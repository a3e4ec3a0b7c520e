package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.TableUpkeep;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Size-tiered compaction: of each tier and class of heat of a table, several small segments become
 * one, and a segment with many dead rows is written again without them. Row ids stay.
 *
 * <p>One replacement reads and writes at most a segment's worth of rows, a block at a time; a
 * budget decides when the next may begin, so that no lock is held while waiting for it.
 */
final class SegmentCompaction {
  private static final Logger LOGGER = LoggerFactory.getLogger(SegmentCompaction.class);
  private static final int MERGE_SEGMENTS = 4;

  /** Merging larger segments, which have few but wide rows, would only cost time and disk space. */
  private static final long MAX_MERGED_BYTES = 64 << 20;

  /** Closing merges segments up to this size, which takes milliseconds. */
  private static final long MAX_TINY_BYTES = 64 << 10;

  private final DatabaseState state;
  private final Checkpointer checkpointer;
  private final SegmentStores depot;
  private final int segmentRows;
  private final IoBudget budget;
  private final TableUpkeep upkeep;
  private volatile Set<Long> replacing = Set.of();

  /**
   * A compaction.
   *
   * @param budget the I/O budget for background compaction
   */
  SegmentCompaction(
      DatabaseState state,
      Checkpointer checkpointer,
      SegmentStores depot,
      int segmentRows,
      IoBudget budget,
      TableUpkeep upkeep) {
    this.budget = budget;
    this.upkeep = upkeep;
    this.state = state;
    this.checkpointer = checkpointer;
    this.depot = depot;
    this.segmentRows = segmentRows;
  }

  /** Whether a segment is being replaced right now. */
  boolean isReplacing(long segmentId) {
    return replacing.contains(segmentId);
  }

  /** Runs all due compactions; returns the number of segments that were replaced. */
  int run() {
    return run(false, this::choose);
  }

  /** Runs due compactions as far as the budget allows; the rest waits for the next call. */
  int runWithin() {
    return run(true, this::choose);
  }

  /**
   * Merges tiny local segments. Each closing writes one, and a program without a connection pool
   * never keeps the database open until the background compaction starts.
   */
  void mergeTiny() {
    run(
        false,
        (store, placement) ->
            mergeable(store, placement, MAX_TINY_BYTES).stream()
                .filter(segment -> segment.tier() != Tier.COLD)
                .toList());
  }

  /** Which segments of a placement are replaced by one. */
  private interface Choice {
    List<Segment> of(TableStore store, Placement placement);
  }

  private int run(boolean within, Choice choice) {
    int replaced = 0;
    synchronized (checkpointer) {
      CatalogVersion catalog = state.published().catalog();
      for (TableStore store : state.tables()) {
        TableDefinition table = catalog.table(store.tableId());
        if (within && !budget.allows()) {
          break;
        }
        if (table != null) {
          replaced +=
              (int) upkeep.run(table, "compaction", () -> compact(store, table, within, choice));
        }
      }
    }
    return replaced;
  }

  private int compact(TableStore store, TableDefinition table, boolean within, Choice choice) {
    int replaced = 0;
    for (Placement placement : placements(store)) {
      List<Segment> chosen = choice.of(store, placement);
      if (!chosen.isEmpty()
          && chosen.stream().noneMatch(depot::isAway)
          && (!within || budget.allows())) {
        replaced += tryReplace(store, table, placement, chosen);
      }
    }
    return replaced;
  }

  private static Set<Placement> placements(TableStore store) {
    return store.segments().stream()
        .map(Placement::of)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Replaces segments, or defers that while their store is unavailable. */
  private int tryReplace(
      TableStore store, TableDefinition table, Placement placement, List<Segment> chosen) {
    try {
      replace(store, table, placement, chosen);
      return chosen.size();
    } catch (DatabaseException e) {
      if (e.state() != SqlState.IO_ERROR || !depot.isRemote(chosen.getFirst())) {
        throw e;
      }
      LOGGER.warn("segments of table {} are joined later: {}", table.name(), e.getMessage());
      return 0;
    }
  }

  private void replace(
      TableStore store, TableDefinition table, Placement placement, List<Segment> chosen) {
    replacing = chosen.stream().map(Segment::id).collect(Collectors.toUnmodifiableSet());
    try {
      checkpointer.rewrite(
          store,
          table,
          chosen,
          (segment, all, rows) ->
              rows.computeIfAbsent(placement, key -> new ArrayList<>()).add(all));
    } finally {
      replacing = Set.of();
      // Read once, written at most once.
      budget.spend(2 * chosen.stream().mapToLong(Segment::sizeBytes).sum());
    }
  }

  private List<Segment> choose(TableStore store, Placement placement) {
    for (Segment segment : store.segments()) {
      if (Placement.of(segment).equals(placement)
          && segment.ends().count() * 2 > segment.rows()
          && isDead(store, segment)) {
        return List.of(segment);
      }
    }
    return mergeable(store, placement, MAX_MERGED_BYTES);
  }

  private List<Segment> mergeable(TableStore store, Placement placement, long maxBytes) {
    List<Segment> small = new ArrayList<>();
    long smallRows = 0;
    for (Segment segment : store.segments()) {
      if (Placement.of(segment).equals(placement)
          && segment.sizeBytes() <= maxBytes
          && segment.rows() * 2 <= segmentRows
          && smallRows + segment.rows() <= segmentRows) {
        small.add(segment);
        smallRows += segment.rows();
      }
    }
    return small.size() >= MERGE_SEGMENTS ? small : List.of();
  }

  /** Whether at least a third of the rows is dead to every live snapshot. */
  private boolean isDead(TableStore store, Segment segment) {
    long oldest = state.snapshots().oldest(state.published().timestamp());
    return store.segmentRowIds(segment, oldest).length * 3L < segment.rows() * 2;
  }
}
