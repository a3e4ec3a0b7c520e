package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.rpi.NeighbourCells;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.table.ColumnVectors;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Rewrites the HOT and WARM segments of a table so that rows with near vectors share blocks. Rows
 * keep their ids. The blocks are no larger than those of the COLD tier on average, and later
 * rewrites keep them. Checkpoints run between two groups of segments.
 */
record VectorClustering(StorageDatabase.Parts parts, MoveLog moves, TableStore store) {
  /** A group is read in random order, so it should stay in the page cache. */
  private static final long MAX_GROUP_BYTES = 1L << 30;

  private static final long MAX_GROUP_ROWS = 4L << 20;

  /** Smaller cells pay only with {@link ColdCodes}. Without them, a search fetches many more. */
  private static final int CELLS_PER_BLOCK = 4;

  /** Returns the number of rows that were rewritten. */
  long cluster(ColumnDefinition column, LongConsumer progress) {
    parts.checkpointer().freezeTable(store);
    long rows = 0;
    long lastId = store.segments().stream().mapToLong(Segment::id).max().orElse(0);
    List<Segment> seen = new ArrayList<>();
    while (true) {
      synchronized (parts.checkpointer()) {
        List<Segment> group = nextGroup(lastId, seen);
        if (group.isEmpty()
            || !(parts.state().published().catalog().table(store.tableId())
                instanceof TableDefinition table)
            || !table.columns().contains(column)) {
          return rows;
        }
        seen.addAll(group);
        rows += rewrite(table, column, group);
      }
      progress.accept(rows);
    }
  }

  /** Some segments of one tier that were there at the start. */
  private List<Segment> nextGroup(long lastId, List<Segment> seen) {
    List<Segment> group = new ArrayList<>();
    long bytes = 0;
    long rows = 0;
    for (Segment segment : store.segments()) {
      if (segment.id() <= lastId
          && segment.tier() != Tier.COLD
          && !seen.contains(segment)
          && (group.isEmpty() || segment.tier() == group.getFirst().tier())
          && bytes < MAX_GROUP_BYTES
          && rows < MAX_GROUP_ROWS) {
        group.add(segment);
        bytes += segment.sizeBytes();
        rows += segment.rows();
      }
    }
    return group;
  }

  private long rewrite(TableDefinition table, ColumnDefinition column, List<Segment> group) {
    SegmentRewrite rewrite =
        new SegmentRewrite(parts.depot(), store, table, parts.options().segmentRows());
    long[] standing = rowIds(group, Long.MAX_VALUE - 1);
    int cellsPerBlock = ColdCodes.serves(column.type().precision()) ? CELLS_PER_BLOCK : 1;
    int cellRows = standing.length == 0 ? 0 : rewrite.cellRows(standing, cellsPerBlock);
    if (standing.length <= cellRows) {
      return 0;
    }
    int ordinal = table.ordinalOf(column.id());
    NeighbourCells cells =
        new NeighbourCells(
            new ColumnVectors(store, table, ordinal),
            column.type().precision(),
            isComparedByDirection(table, ordinal),
            cellRows);
    Placement placement = Placement.of(group.getFirst());
    long rows =
        parts
            .checkpointer()
            .replace(
                store,
                group,
                oldest -> rewrite.write(cells.order(rowIds(group, oldest)), placement));
    moves.add(
        new TierMove(
            parts.options().clock().millis(),
            store.tableId(),
            placement.tier(),
            placement.tier(),
            rows,
            group.stream().mapToLong(Segment::sizeBytes).sum(),
            "clustered by " + column.title(),
            null,
            null));
    return rows;
  }

  private boolean isComparedByDirection(TableDefinition table, int ordinal) {
    return parts.state().published().catalog().vectorIndexesOf(table.id()).stream()
        .filter(index -> index.column() == ordinal)
        .map(VectorIndexDefinition::distance)
        .anyMatch(Distance.COSINE::equals);
  }

  private long[] rowIds(List<Segment> group, long oldest) {
    return group.stream()
        .flatMapToLong(segment -> Arrays.stream(store.segmentRowIds(segment, oldest)))
        .sorted()
        .toArray();
  }
}
