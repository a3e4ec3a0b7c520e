package io.phenixdb.executor.operator.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatementMemory;
import io.phenixdb.planner.catalog.foreign.ForeignQuery;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys of the remote rows that one statement may change. A row id is a position among them.
 * They count against the statement's memory. Thread-safe.
 */
final class RowKeys {
  /** What a key takes beside its values. */
  private static final int ENTRY_BYTES = 160;

  private final StatementMemory memory;
  private final Map<Long, OfTable> tables = new ConcurrentHashMap<>();

  private RowKeys(StatementMemory memory) {
    this.memory = memory;
  }

  static RowKeys of(ExecutionContext context) {
    return context.once(RowKeys.class, () -> new RowKeys(context.memory()));
  }

  /** The keys of the only table of a query. */
  OfTable of(ForeignQuery query) {
    return tables.computeIfAbsent(query.tables().getFirst().id(), _ -> new OfTable(query));
  }

  /** The keys of a table that has been scanned. */
  OfTable of(TableDefinition table) {
    return requireNonNull(tables.get(table.id()), "a row id without a scan");
  }

  /** Gives the memory back, for a routine that continues with other statements. */
  void release() {
    tables.values().forEach(table -> memory.release(table.sizeBytes()));
    tables.clear();
  }

  /** The keys of one table. */
  final class OfTable {
    private final ForeignQuery scan;
    private final List<List<Expression.Constant>> keys = new ArrayList<>();
    private final Map<List<Expression.Constant>, Long> rowIds = new HashMap<>();
    private long sizeBytes;

    private OfTable(ForeignQuery scan) {
      this.scan = scan;
    }

    /** The query that has read the keys. */
    ForeignQuery scan() {
      return scan;
    }

    synchronized long rowId(List<Expression.Constant> key) {
      return rowIds.computeIfAbsent(
          key,
          _ -> {
            long bytes =
                ENTRY_BYTES
                    + key.stream().mapToLong(part -> ValueReader.sizeBytes(part.value())).sum();
            memory.reserve(bytes);
            sizeBytes += bytes;
            keys.add(key);
            return keys.size() - 1L;
          });
    }

    synchronized List<Expression.Constant> key(long rowId) {
      return keys.get(Math.toIntExact(rowId));
    }

    private synchronized long sizeBytes() {
      return sizeBytes;
    }
  }
}
