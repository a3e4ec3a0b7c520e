package io.phenixdb.storage.database;

import static io.phenixdb.storage.transaction.journal.LazyBatches.countRows;

import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Recognizes a commit of the rebalancer in the change feeds of its shards. Stateless. */
final class MovedRows {
  private MovedRows() {}

  /** The rows that have arrived on one shard, in the order in which they left their source. */
  private static final class Arrivals {
    private final Iterator<ChangedRows> batches;
    private @Nullable ChangedRows batch;
    private int next;

    Arrivals(TableChanges part) {
      this.batches = part.added().iterator();
    }

    /** Consumes the next row if it equals a removed one. */
    boolean take(ChangedRows removed, int row) {
      while (batch == null || next == batch.rows().size()) {
        if (!batches.hasNext()) {
          return false;
        }
        batch = batches.next();
        next = 0;
      }
      if (!areEqual(removed, row, batch, next)) {
        return false;
      }
      next++;
      return true;
    }
  }

  /**
   * Whether rows left one shard and arrived unchanged on others, and nothing else happened to the
   * table.
   */
  static boolean areOnlyChange(List<TableChanges> parts) {
    List<TableChanges> sources =
        parts.stream().filter(part -> countRows(part.removed()) > 0).toList();
    if (sources.size() != 1
        || countRows(sources.getFirst().added()) > 0
        || countRows(sources.getFirst().removed())
            != parts.stream().mapToLong(part -> countRows(part.added())).sum()) {
      return false;
    }
    List<Arrivals> targets = parts.stream().map(Arrivals::new).toList();
    for (ChangedRows removed : sources.getFirst().removed()) {
      for (int row = 0; row < removed.rows().size(); row++) {
        if (!take(targets, removed, row)) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean take(List<Arrivals> targets, ChangedRows removed, int row) {
    for (Arrivals target : targets) {
      if (target.take(removed, row)) {
        return true;
      }
    }
    return false;
  }

  private static boolean areEqual(ChangedRows left, int row, ChangedRows right, int other) {
    return Arrays.equals(left.columnIds(), right.columnIds())
        && IntStream.range(0, left.columnIds().length)
            .allMatch(
                i -> SameValues.at(left.rows().column(i), row, right.rows().column(i), other));
  }
}
