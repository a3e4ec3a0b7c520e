package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyRange;
import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The rows that an index proposes for a filter, before they are read. Confined to one thread. */
interface Candidates {
  /** About how many index entries there are. */
  long count();

  /** Reads the ids of the visible rows, each once. */
  RowIds open();

  /** A source of row ids. */
  @FunctionalInterface
  interface RowIds {
    /** Stores up to {@code most} ids and returns their number; 0 at the end. */
    int next(long[] rowIds, int most);

    /** The ids of an array. */
    static RowIds of(long[] all) {
      LongBuffer unread = LongBuffer.wrap(all);
      return (rowIds, most) -> {
        int count = Math.min(most, unread.remaining());
        unread.get(rowIds, 0, count);
        return count;
      };
    }

    /** One of some columns for the rows of the last call, if the index has it; else null. */
    default @Nullable CoveredColumn covered(int[] columns) {
      return null;
    }

    /** The ids that pass a test. */
    default RowIds filter(LongPredicate test) {
      return (rowIds, most) -> {
        int count = 0;
        for (int read; count == 0 && (read = next(rowIds, most)) > 0; ) {
          for (int i = 0; i < read; i++) {
            if (test.test(rowIds[i])) {
              rowIds[count++] = rowIds[i];
            }
          }
        }
        return count;
      };
    }
  }

  /** A compiled {@link IndexAccess}, or a union of several. */
  @FunctionalInterface
  interface Finder {
    /** The candidates for the values of one run; null when the index cannot find them. */
    @Nullable Candidates find(TableReader table, ExecutionContext context);

    /** Finds the rows of any of some finders. */
    static Finder anyOf(List<Finder> finders) {
      return (table, context) -> {
        List<Candidates> parts = new ArrayList<>();
        for (Finder finder : finders) {
          Candidates part = finder.find(table, context);
          if (part == null) {
            return null;
          }
          parts.add(part);
        }
        return new Union(parts);
      };
    }
  }

  /** The rows in some disjoint ranges of an index. */
  record InRanges(TableReader table, LookupIndex index, List<KeyRange> ranges)
      implements Candidates {
    @Override
    public long count() {
      return table.estimatedRows(index, ranges);
    }

    @Override
    public RowIds open() {
      return open(false);
    }

    RowIds open(boolean descending) {
      IndexCursor cursor = table.scanIndex(index, ranges, descending);
      return new RowIds() {
        @Override
        public int next(long[] rowIds, int most) {
          return cursor.next(rowIds, most);
        }

        @Override
        public @Nullable CoveredColumn covered(int[] columns) {
          return CoveredColumn.of(cursor, index, table.table(), columns);
        }
      };
    }
  }

  /** The rows of some parts, which may return a row several times. */
  record Union(List<Candidates> parts) implements Candidates {
    @Override
    public long count() {
      return parts.stream().mapToLong(Candidates::count).sum();
    }

    @Override
    public RowIds open() {
      Deque<RowIds> unread = new ArrayDeque<>(parts.stream().map(Candidates::open).toList());
      RowIds all =
          (rowIds, most) -> {
            int read = 0;
            while (!unread.isEmpty() && (read = unread.getFirst().next(rowIds, most)) == 0) {
              unread.removeFirst();
            }
            return read;
          };
      return all.filter(new SeenRows()::add);
    }
  }
}
