package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Indexes the write sets of commits that are logged but not yet applied, for validation. Confined
 * to the sequencer's lock.
 *
 * <p>Commits are applied by other threads meanwhile. They are taken out only when {@link
 * #forgetApplied} is called: who validates asks here first and the committed state afterwards, and
 * finds what a commit has written in at least one of them.
 */
final class WritesInFlight {
  /** Ended rows from which on a commit's own table is asked instead of a copy made of its ids. */
  private static final int MANY_ENDED_ROWS = 256;

  /** Tables without a commit in flight whose empty entries are kept for the next one. */
  private static final int KEPT_TABLES = 64;

  /** Testing more rows against a read set takes longer than waiting for their sync. */
  private static final int MAX_TESTED_ROWS = 512;

  private final ArrayDeque<Flight> flights = new ArrayDeque<>();
  private final Map<Long, TableWrites> tables = new HashMap<>();
  private int catalogChanges;

  private record Flight(WriteSet writes, BooleanSupplier applied) {}

  /** The writes of all commits in flight to one table. */
  private static final class TableWrites {
    int commits;
    int removingKeys;
    final Set<Long> ended = new HashSet<>();
    final List<TableWriteSet> endingMany = new ArrayList<>();
    final Queue<TableWriteSet> inserting = new ArrayDeque<>();

    void add(TableWriteSet own) {
      commits++;
      removingKeys += own.removesKeys() ? 1 : 0;
      if (own.standingCount() > 0) {
        inserting.add(own);
      }
      if (own.endedCount() >= MANY_ENDED_ROWS) {
        endingMany.add(own);
      } else if (own.endedCount() > 0) {
        for (long[] rowIds : own.endedRows()) {
          for (long rowId : rowIds) {
            ended.add(rowId);
          }
        }
      }
    }

    void remove(TableWriteSet own) {
      commits--;
      removingKeys -= own.removesKeys() ? 1 : 0;
      if (own.standingCount() > 0) {
        TableWriteSet oldest = inserting.remove();
        assert oldest == own : "commits are applied in order";
      }
      if (own.endedCount() >= MANY_ENDED_ROWS) {
        endingMany.remove(own);
      } else if (own.endedCount() > 0) {
        for (long[] rowIds : own.endedRows()) {
          for (long rowId : rowIds) {
            ended.remove(rowId);
          }
        }
      }
    }
  }

  /**
   * Adds a commit.
   *
   * @param applied whether it has been applied; it stays true once it is, and at the latest when a
   *     snapshot sees the commit
   */
  void add(WriteSet writes, BooleanSupplier applied) {
    flights.add(new Flight(writes, applied));
    catalogChanges += writes.hasCatalogChanges() ? 1 : 0;
    for (TableWriteSet own : writes.tables()) {
      tables.computeIfAbsent(own.tableId(), id -> new TableWrites()).add(own);
    }
  }

  /** Takes the commits out that are applied. */
  void forgetApplied() {
    for (Flight head = flights.peek();
        head != null && head.applied().getAsBoolean();
        head = flights.peek()) {
      flights.remove();
      catalogChanges -= head.writes().hasCatalogChanges() ? 1 : 0;
      for (TableWriteSet own : head.writes().tables()) {
        TableWrites table = tables.get(own.tableId());
        if (table != null) {
          table.remove(own);
          if (table.commits == 0 && tables.size() > KEPT_TABLES) {
            tables.remove(own.tableId());
          }
        }
      }
    }
  }

  boolean isEmpty() {
    return flights.isEmpty();
  }

  boolean changeCatalog() {
    return catalogChanges > 0;
  }

  /** Whether a commit in flight has written to a table. */
  boolean concern(long tableId) {
    if (flights.isEmpty()) {
      return false;
    }
    TableWrites table = tables.get(tableId);
    return table != null && table.commits > 0;
  }

  /**
   * Whether a commit in flight may change what a serializable transaction has read. The caller
   * holds the apply lock, so that the write sets stay as they are.
   */
  boolean mayChangeReads(EngineTransaction reader) {
    reader.reads().values().forEach(TableReads::refresh);
    forgetApplied();
    long rows = 0;
    for (Flight flight : flights) {
      for (TableWriteSet own : flight.writes().tables()) {
        if (reader.reads().get(own.tableId()) instanceof TableReads reads) {
          rows += own.standingCount() + own.endedCount();
          if (rows > MAX_TESTED_ROWS
              || flight.writes().catalog() != reader.writeSet().catalog()
              || reads.areChangedBy(own, reader.system().state().table(own.tableId()))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Whether a commit in flight may remove a unique key from a table. */
  boolean removeKeys(long tableId) {
    TableWrites table = tables.get(tableId);
    return table != null && table.removingKeys > 0;
  }

  /** Whether a commit in flight has ended a committed row of a table. */
  boolean haveEnded(long tableId, long rowId) {
    TableWrites table = tables.get(tableId);
    if (table == null) {
      return false;
    }
    if (table.ended.contains(rowId)) {
      return true;
    }
    for (TableWriteSet own : table.endingMany) {
      if (own.hasEnded(rowId)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a commit in flight brings a row with a key. */
  boolean bringKey(long tableId, KeyProbe probe, ColumnVector[] key, int row, KeyEncoder encoder) {
    TableWrites table = tables.get(tableId);
    if (table != null) {
      for (TableWriteSet own : table.inserting) {
        if (own.hasKey(probe.columns, key, row, encoder)) {
          return true;
        }
      }
    }
    return false;
  }
}
