package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.function.json.JsonMembers;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.json.ShreddedDocuments;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The distinct values of some members of a JSON column, each with the ids of its rows. A filter on
 * these members is evaluated once for each value. Ids of deleted rows stay, since no search sees
 * them. Thread-safe.
 */
final class MemberDictionary {
  private static final int MAX_VALUES = 20_000;
  private static final int MAX_VALUE_CHARS = 512;
  private static final int VALUE_BYTES = 160;

  /** So many versions are remembered for transactions with older snapshots. */
  private static final int MAX_MARKS = 256;

  /** What a dictionary is of. */
  record Key(TableDefinition table, long rowIdSpace, int column, Set<String> members) {
    @Override
    public int hashCode() {
      return Objects.hash(table.id(), rowIdSpace, column, members);
    }
  }

  /** A reader of this version or a later one sees no row below this id that is missing here. */
  private record Mark(long version, long nextRowId) {}

  /** Row ids, as their differences. */
  private static final class Postings {
    private int[] gaps = new int[2];
    private int size;
    private long last;

    void add(long rowId) {
      gaps = size < gaps.length ? gaps : Arrays.copyOf(gaps, size + size / 2);
      gaps[size++] = Math.toIntExact(rowId - last);
      last = rowId;
    }

    void addTo(RowIdSet rows) {
      long rowId = 0;
      long bits = 0;
      for (int i = 0; i < size; i++) {
        long next = rowId + gaps[i];
        if (next >> 6 != rowId >> 6) {
          rows.addWord(rowId, bits);
          bits = 0;
        }
        rowId = next;
        bits |= 1L << rowId;
      }
      rows.addWord(rowId, bits);
    }
  }

  private final Key key;

  /** Held by the one thread that adds rows. */
  private final Lock extension = new ReentrantLock();

  // Guarded by this.
  private final Map<@Nullable String, Postings> byValue = new LinkedHashMap<>();
  private final List<Postings> postings = new ArrayList<>();
  private final Deque<Mark> newestFirst = new ArrayDeque<>();
  private @Nullable ColumnVector values;
  private long rowCount;
  private boolean overflowed;

  MemberDictionary(Key key) {
    this.key = key;
  }

  /** Adds the rows that were committed since its last version, unless another thread does. */
  void catchUp(TableReader table, ScanStatistics statistics, ExecutionContext context) {
    long version = table.version();
    if (version == TableReader.NO_VERSION || !extension.tryLock()) {
      return;
    }
    try {
      Mark newest = newest();
      if (newest.version < version) {
        extend(table, version, newest.nextRowId, statistics, context);
      }
    } finally {
      extension.unlock();
    }
  }

  private synchronized Mark newest() {
    return overflowed
        ? new Mark(Long.MAX_VALUE, 1)
        : Objects.requireNonNullElse(newestFirst.peek(), new Mark(TableReader.NO_VERSION, 1));
  }

  private void extend(
      TableReader table,
      long version,
      long from,
      ScanStatistics statistics,
      ExecutionContext context) {
    long next = from;
    Set<List<String>> paths = key.members.stream().map(List::of).collect(Collectors.toSet());
    ScanRequest request =
        ScanRequest.of(new int[] {key.column, ScanRequest.ROW_ID})
            .ofPaths(List.of(new PathRequest(0, false, paths, List.of())));
    try (BatchCursor cursor = table.scan(request.from(from), statistics)) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        BytesColumn documents = (BytesColumn) batch.column(0);
        LongColumn ids = (LongColumn) batch.column(1);
        for (int row = 0; row < batch.size(); row++) {
          next = Math.max(next, ids.get(row) + 1);
          if (!add(
              documents.isNull(row) ? null : JsonMembers.only(documents.string(row), key.members),
              ids.get(row))) {
            return;
          }
        }
      }
    }
    mark(new Mark(version, next));
  }

  /** Returns false, and frees its rows, if the values are too many or too long. */
  private synchronized boolean add(@Nullable String value, long rowId) {
    Postings rows = byValue.computeIfAbsent(value, _ -> new Postings());
    overflowed =
        byValue.size() > MAX_VALUES
            || (value != null && value.length() > MAX_VALUE_CHARS)
            || Math.abs(rowId - rows.last) > Integer.MAX_VALUE;
    if (overflowed) {
      byValue.clear();
      postings.clear();
      newestFirst.clear();
      values = null;
      rowCount = 0;
      return false;
    }
    if (rows.size == 0) {
      postings.add(rows);
      values = null;
    }
    rows.add(rowId);
    rowCount++;
    return true;
  }

  private synchronized void mark(Mark mark) {
    newestFirst.addFirst(mark);
    if (newestFirst.size() > MAX_MARKS) {
      newestFirst.removeLast();
    }
  }

  /** The id below which it has all rows that a reader sees; 0 if it does not serve that reader. */
  synchronized long coveredBelow(TableReader table) {
    return newestFirst.stream()
        .filter(mark -> table.isSince(mark.version))
        .mapToLong(Mark::nextRowId)
        .findFirst()
        .orElse(0);
  }

  /** The values as documents. Later calls give them in the same order, with new ones behind. */
  synchronized ColumnVector values() {
    if (values == null) {
      ColumnBuilder column = new ColumnBuilder(key.table.columns().get(key.column).type());
      for (String value : byValue.keySet()) {
        column.appendStringOrNull(value);
      }
      BytesColumn documents = (BytesColumn) column.build();
      values = documents.withParts(ShreddedDocuments.of(documents));
    }
    return values;
  }

  /** The rows of the values at some positions; null if it has overflowed meanwhile. */
  synchronized @Nullable RowIdSet rowsOf(int[] positions, int count) {
    if (overflowed) {
      return null;
    }
    RowIdSet rows = new RowIdSet();
    for (int i = 0; i < count; i++) {
      postings.get(positions[i]).addTo(rows);
    }
    return rows;
  }

  synchronized long memoryBytes() {
    return (Integer.BYTES + 1) * rowCount + (long) VALUE_BYTES * byValue.size();
  }
}
