package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import io.phenixdb.storage.transaction.WriteSet.Operation;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when exclusion constraints and deferrable keys are checked: at the end of a statement
 * unless they are deferred, else before the commit; and at the commit against the rows that others
 * have committed meanwhile. Stateless.
 */
final class Exclusions {
  private Exclusions() {}

  /** Checks the rows written since a position against the constraints that are not deferred. */
  static void completeStatement(EngineTransaction transaction, int position) {
    check(transaction, position, false);
  }

  /** Checks all written rows against the deferrable constraints. */
  static void completeTransaction(EngineTransaction transaction) {
    check(transaction, 0, true);
  }

  private static void check(EngineTransaction transaction, int position, boolean atCommit) {
    WriteSet writes = transaction.writeSet();
    if (!writes.catalog().hasConstraintIndexes()) {
      return;
    }
    written(writes, position)
        .forEach((tableId, builder) -> {
          TableDefinition table = Objects.requireNonNull(writes.catalog().table(tableId));
          if (transaction.scope().isCopy(table)) {
            return;
          }
          long[] rowIds = builder.build().toArray();
          for (IndexDefinition index : writes.catalog().constraintIndexesOf(tableId)) {
            IndexConstraint constraint = Objects.requireNonNull(index.constraint());
            boolean deferred =
                constraint.deferrable()
                    && transaction
                        .constraintModes()
                        .defers(table, index.name().name(), constraint.deferred());
            if (!constraint.disabled() && (atCommit ? constraint.deferrable() : !deferred)) {
              ConstraintScope scope =
                  transaction.scopeOf(
                      table, constraint.columns(index, IndexConstraint.Operator.EQUAL));
              ExclusionCheck check = new ExclusionCheck(scope.rows().reader(table), index);
              if (scope instanceof LocalScope
                  && !ChangedKeys.isRedefined(table, writes.catalog(), writes.base())) {
                checkAndLock(transaction, table, check, rowIds);
              } else {
                check.check(
                    Arrays.stream(rowIds).map(scope::rowId).toArray(), new Visible(scope, table));
              }
            }
          }
        });
  }

  /**
   * The rows are shown after the first check, since the writer that it waits for may show the same
   * values.
   */
  private static void checkAndLock(
      EngineTransaction transaction, TableDefinition table, ExclusionCheck check, long[] rowIds) {

    if (!transaction.actsOnLatestRows()
        || !(transaction.reader(table).store() instanceof TableStore store)) {
      check.check(rowIds, new Visible(new LocalScope(transaction), table));
      check.lock(rowIds, transaction.keyLocks().overlaps());
      return;
    }
    Current rows = new Current(transaction, store, table);
    check.check(rowIds, rows);
    check.lock(rowIds, transaction.keyLocks().overlaps());
    do {
      rows = rows.renewed();
      if (rows != null) {
        check.check(rowIds, rows);
      }
    } while (rows != null && rows.hasSkipped);
  }

  /**
   * The rows as they are committed now. A violation first waits for the writer of the other row.
   */
  private static final class Current implements ExclusionCheck.Rows {
    private final EngineTransaction transaction;
    private final Latest latest;

    /** Whether a row was replaced during the check, so that its new version is unchecked. */
    private boolean hasSkipped;

    Current(EngineTransaction transaction, TableStore store, TableDefinition table) {
      this.transaction = transaction;
      this.latest =
          new Latest(
              transaction,
              store,
              table,
              transaction.writeSet().table(table.id()),
              transaction.system().state().published().timestamp());
    }

    /** The rows after later commits, or null if there are none. */
    @Nullable Current renewed() {
      return hasSkipped || latest.store.lastCommitTimestamp() > latest.timestamp
          ? new Current(transaction, latest.store, latest.table)
          : null;
    }

    @Override
    public BiFunction<ColumnVector[], Integer, long[]> byKey(List<Integer> ordinals) {
      return new LatestRows(
              transaction, transaction.reader(latest.table), new KeyProbe(latest.table, ordinals))
          ::findAll;
    }

    @Override
    public long[] all() {
      return latest.all();
    }

    @Override
    public @Nullable Function<List<KeyRange>, IndexCursor> inRanges(IndexColumns columns) {
      return latest.inRanges(columns, id -> latest.store.visible(id, latest.timestamp));
    }

    @Override
    public boolean stays(long rowId) {
      boolean stays =
          rowId < 0
              || !transaction.locks().await(new Claim(latest.table.id(), rowId))
              || latest.store.standing(rowId);
      hasSkipped |= !stays;
      return stays;
    }
  }

  /** The rows written since a position that still stand, for each table that has constraints. */
  private static Map<Long, LongStream.Builder> written(WriteSet writes, int position) {
    Map<Long, LongStream.Builder> written = new LinkedHashMap<>();
    for (int i = position; i < writes.position(); i++) {
      if (writes.operation(i) instanceof Operation.Inserted inserted
          && !writes.catalog().constraintIndexesOf(inserted.table().tableId()).isEmpty()) {
        Arrays.stream(inserted.standingRowIds())
            .forEach(
                written.computeIfAbsent(inserted.table().tableId(), id -> LongStream.builder()));
      }
    }
    return written;
  }

  /** Takes the locks of all rows that a transaction has written to a table. */
  static void lockAll(EngineTransaction transaction, TableWriteSet own) {
    CatalogVersion catalog = transaction.writeSet().catalog();
    for (IndexDefinition index : catalog.constraintIndexesOf(own.tableId())) {
      if (!Objects.requireNonNull(index.constraint()).disabled()) {
        TableDefinition table = Objects.requireNonNull(catalog.table(own.tableId()));
        new ExclusionCheck(transaction.reader(table), index)
            .lock(own.standingRowIds(), transaction.keyLocks().overlaps());
      }
    }
  }

  /** Checks some rows of a table against a new constraint. */
  static void checkRows(
      ConstraintScope scope, TableDefinition table, IndexDefinition index, long[] rowIds) {
    Visible rows = new Visible(scope, table);
    new ExclusionCheck(scope.rows().reader(table), index).check(rowIds, rows);
  }

  /** Checks what a transaction is about to commit against the latest committed rows. */
  static void validate(
      DatabaseState state,
      EngineTransaction transaction,
      TableWriteSet own,
      TableDefinition table) {
    TableStore store = state.table(table.id());
    List<IndexDefinition> indexes =
        transaction.writeSet().catalog().constraintIndexesOf(table.id()).stream()
            .filter(index -> !Objects.requireNonNull(index.constraint()).disabled())
            .toList();
    if (store != null && !indexes.isEmpty()) {
      Latest rows = new Latest(transaction, store, table, own, state.published().timestamp());
      for (IndexDefinition index : indexes) {
        new ExclusionCheck(transaction.reader(table), index).check(own.standingRowIds(), rows);
      }
    }
  }

  /** Whether rows on different shards can violate a constraint of a table. */
  static boolean spanShards(EngineTransaction transaction, TableDefinition table) {
    return transaction.writeSet().catalog().constraintIndexesOf(table.id()).stream()
        .map(index ->
            Objects.requireNonNull(index.constraint())
                .columns(index, IndexConstraint.Operator.EQUAL))
        .anyMatch(equal -> !transaction.scope().isColocated(table, equal));
  }

  private static LongStream.Builder rowIds(BatchCursor scan) {
    LongStream.Builder rowIds = LongStream.builder();
    try (scan) {
      for (Batch batch = scan.next(); batch != null; batch = scan.next()) {
        Arrays.stream(((LongColumn) batch.column(0)).values(), 0, batch.size()).forEach(rowIds);
      }
    }
    return rowIds;
  }

  /** The rows that a transaction sees. */
  private record Visible(ConstraintScope scope, TableDefinition table)
      implements ExclusionCheck.Rows {
    @Override
    public BiFunction<ColumnVector[], Integer, long[]> byKey(List<Integer> ordinals) {
      ConstraintRows.KeyLookup lookup = scope.rows().lookup(table, ordinals);
      return (key, row) ->
          lookup.findAll(Batch.of(key[0].size(), key).select(new int[] {row}, 1))[0];
    }

    @Override
    public Function<Batch, long[][]> byKeys(List<Integer> ordinals) {
      return scope.rows().lookup(table, ordinals)::findAll;
    }

    @Override
    public @Nullable Function<List<KeyRange>, IndexCursor> inRanges(IndexColumns columns) {
      KeyProbe probe = new KeyProbe(columns);
      return scope.rows().reader(table) instanceof TransactionReader reader
          ? ranges -> reader.scanIndex(probe, ranges, false, reader::visible)
          : null;
    }

    @Override
    public long[] all() {
      return rowIds(
              scope
                  .rows()
                  .reader(table)
                  .scan(ScanRequest.of(ScanRequest.ROW_ID), new ScanStatistics()))
          .build()
          .toArray();
    }
  }

  /** The rows that will stand once a transaction has committed. */
  private record Latest(
      EngineTransaction transaction,
      TableStore store,
      TableDefinition table,
      TableWriteSet own,
      long timestamp)
      implements ExclusionCheck.Rows {
    @Override
    public BiFunction<ColumnVector[], Integer, long[]> byKey(List<Integer> ordinals) {
      KeyProbe probe = new KeyProbe(table, ordinals);
      return (key, row) -> find(probe, key, row);
    }

    @Override
    public @Nullable Function<List<KeyRange>, IndexCursor> inRanges(IndexColumns columns) {
      return inRanges(columns, store::standing);
    }

    @Nullable Function<List<KeyRange>, IndexCursor> inRanges(
        IndexColumns columns, LongPredicate committed) {
      TransactionReader reader = transaction.reader(table);
      KeyProbe probe = new KeyProbe(columns);
      LongPredicate counts =
          id -> id < 0 ? reader.visible(id) : committed.test(id) && !own.hasEnded(id);
      return reader.store() != store || transaction.index(store, columns) == null
          ? null
          : ranges -> reader.scanIndex(probe, ranges, false, counts);
    }

    private long[] find(KeyProbe probe, ColumnVector[] key, int row) {
      LongStream.Builder found = LongStream.builder();
      KeyEncoder encoder = new KeyEncoder();
      if (transaction.index(store, probe.columns) instanceof StoredIndex index) {
        index
            .index()
            .forEach(
                key,
                row,
                encoder,
                id -> {
                  if (store.standing(id) && !own.hasEnded(id)) {
                    found.add(id);
                  }
                });
      }
      own.forEach(
          probe.columns, key, row, encoder, ordinal -> found.add(TableWriteSet.rowId(ordinal)));
      return found.build().toArray();
    }

    @Override
    public long[] all() {
      ScanRequest request = ScanRequest.of(ScanRequest.ROW_ID);
      LongStream.Builder found =
          rowIds(
              new TableScan(
                  store,
                  table,
                  ColumnSelection.of(table, request.columns()),
                  timestamp,
                  own::hasEnded,
                  request,
                  new ScanStatistics()));
      Arrays.stream(own.standingRowIds()).forEach(found);
      return found.build().toArray();
    }
  }
}
