package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.HashIndex;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRuns;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.Watermark;
import io.phenixdb.storage.transaction.ConstraintRows.KeyLookup;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Checks new constraints against the rows that a transaction sees.
 *
 * @param ofAllShards whether it checks the rows of the other shards too, which have no new indexes
 *     then
 * @param since the constraints held at this point, so only later changes are checked
 */
record ConstraintValidation(
    EngineTransaction transaction, boolean ofAllShards, Watermark since, LongConsumer read) {
  private static final int FETCHED_ROWS = 2_048;

  /** Raises 23502, 23503, 23505 or 23P01 unless a constraint holds. */
  void check(NewConstraint constraint) {
    switch (constraint) {
      case NewConstraint.NotNull(TableDefinition table, int ordinal) ->
          checkNotNull(table, ordinal);
      case NewConstraint.Unique(TableDefinition table, KeyDefinition key) -> {
        if (ofAllShards) {
          checkUniqueInMemory(table, key);
        } else if (transaction.scope().isColocated(table, key.columns())) {
          checkUnique(table, key);
        } else {
          checkUniqueAcrossShards(table, key);
        }
      }
      case NewConstraint.Exclusion(TableDefinition table, IndexDefinition index) -> {
        LongStream.Builder all = LongStream.builder();
        scan(table, List.of(), (rowIds, _) -> Arrays.stream(rowIds).forEach(all));
        ConstraintScope scope =
            scopeOf(
                table,
                requireNonNull(index.constraint()).columns(index, IndexConstraint.Operator.EQUAL));
        Exclusions.checkRows(scope, table, index, all.build().map(scope::rowId).toArray());
      }
      case NewConstraint.Period(TableDefinition table, ValidTime.Key key) -> {
        ConstraintScope scope =
            scopeOf(table, key.columnIds().stream().map(table::ordinalOf).toList());
        scan(
            table,
            List.of(),
            (rowIds, _) ->
                PeriodKeys.checkRows(
                    scope, table, key, Arrays.stream(rowIds).map(scope::rowId).toArray()));
      }
      case NewConstraint.ForeignKey(KeyReference reference) -> {
        KeyLookup parents = reference.parents(transaction.scope());
        scan(
            reference.child(),
            reference.childColumns(),
            (_, keys) -> reference.require(parents, keys));
        checkEndedParents(reference, parents);
      }
    }
  }

  private ConstraintScope scopeOf(TableDefinition table, List<Integer> equal) {
    return ofAllShards ? transaction.scope() : transaction.scopeOf(table, equal);
  }

  private boolean isFirst() {
    return since.equals(Watermark.START);
  }

  /** Reads the ids and some columns of the rows that are not checked yet. */
  private void scan(
      TableDefinition table, List<Integer> ordinals, BiConsumer<long[], Batch> consumer) {
    int[] columns =
        IntStream.concat(ordinals.stream().mapToInt(i -> i), IntStream.of(ScanRequest.ROW_ID))
            .toArray();
    int[] values = IntStream.range(0, ordinals.size()).toArray();
    ScanRequest request = ScanRequest.of(columns).from(since.below(table.id()));
    if (transaction.scope().isCopy(table)) {
      return;
    }
    TableReader reader =
        ofAllShards ? transaction.scope().rows().reader(table) : transaction.reader(table);
    try (BatchCursor cursor = reader.scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        long[] rowIds =
            Arrays.copyOf(((LongColumn) batch.column(values.length)).values(), batch.size());
        if (!isFirst() && rowIds[0] < 0) {
          return;
        } // Own rows come last, and have not changed.
        consumer.accept(rowIds, batch.project(values));
        read.accept(batch.size());
      }
    }
  }

  private void checkNotNull(TableDefinition table, int ordinal) {
    String column = table.columns().get(ordinal).name();
    scan(
        table,
        List.of(ordinal),
        (_, batch) -> {
          if (batch.column(0).mayHaveNulls()
              && IntStream.range(0, batch.size()).anyMatch(batch.column(0)::isNull)) {
            throw new DatabaseException(
                    SqlState.NOT_NULL_VIOLATION,
                    "column %s of table %s holds NULLs; give them a value first"
                        .formatted(column, table.name()))
                .about(new ErrorSubject(table.name().schema(), table.name().name(), column, ""))
                .worded(Violations.storedNull(table, column));
          }
        });
  }

  /**
   * Looks rows up in the key's index. One pass over its files replaces the lookups of the rows
   * there.
   */
  private void checkUnique(TableDefinition table, KeyDefinition key) {
    TransactionReader reader = transaction.reader(table);
    KeyProbe probe = new KeyProbe(table, key.columns());
    KeyRuns files =
        isFirst()
                && transaction.definitions().newIndex(table.id(), probe.columns)
                    instanceof StoredIndex index
                && index.columns().sameAs(probe.columns)
            ? index.index().ordered().files()
            : KeyRuns.NONE;
    RowIdSet repeated = new RowIdSet();
    files.forEachRepeated(repeated::add);
    scan(
        table,
        key.columns(),
        (rowIds, batch) -> {
          ColumnVector[] columns = TransactionReader.columns(batch);
          for (int row = 0; row < rowIds.length; row++) {
            boolean suspect =
                rowIds[row] < 0 || rowIds[row] >= files.below() || repeated.accepts(rowIds[row]);
            if (suspect && reader.hasOther(probe, columns, row, rowIds[row])) {
              throw UniqueKeys.violation(table, key, columns, row);
            }
          }
        });
  }

  private void checkUniqueAcrossShards(TableDefinition table, KeyDefinition key) {
    KeyLookup lookup = transaction.scope().rows().lookup(table, key.columns());
    scan(
        table,
        key.columns(),
        (_, batch) -> {
          long[][] holders = lookup.findAll(batch);
          for (int row = 0; row < holders.length; row++) {
            if (holders[row].length > 1) {
              throw UniqueKeys.violation(table, key, TransactionReader.columns(batch), row);
            }
          }
        });
  }

  private void checkUniqueInMemory(TableDefinition table, KeyDefinition key) {
    HashIndex seen = new HashIndex(new IndexColumns(table, key.columns()).types());
    KeyEncoder encoder = new KeyEncoder();
    scan(
        table,
        key.columns(),
        (_, batch) -> {
          ColumnVector[] columns = TransactionReader.columns(batch);
          for (int row = 0; row < batch.size(); row++) {
            if (seen.find(columns, row, encoder, _ -> true) != 0) {
              throw UniqueKeys.violation(table, key, columns, row);
            }
            seen.add(columns, row, encoder, 1);
          }
        });
  }

  /** Rows that were checked before may have lost their parents since. */
  private void checkEndedParents(KeyReference reference, KeyLookup parents) {
    TableStore store = transaction.system().state().table(reference.parent().id());
    if (isFirst() || store == null || transaction.scope().isCopy(reference.parent())) {
      return;
    }
    TransactionReader reader = transaction.reader(reference.parent());
    KeyLookup children = reference.children(transaction.scope());
    int[] ordinals = reference.parentColumns().stream().mapToInt(i -> i).toArray();
    for (EndedRows ended : store.endedSince(since.timestamp())) {
      for (long[] rowIds : ended) {
        for (int from = 0; from < rowIds.length; from += FETCHED_ROWS) {
          long[] some =
              Arrays.copyOfRange(rowIds, from, Math.min(rowIds.length, from + FETCHED_ROWS));
          Batch keys = reader.peek(some, some.length, ordinals, new ScanStatistics());
          long[] holders = parents.find(reference.asParentKey(keys));
          int[] gone = IntStream.range(0, some.length).filter(row -> holders[row] == 0).toArray();
          long[][] orphans = children.findAll(reference.asChildKey(keys.select(gone, gone.length)));
          for (int i = 0; i < gone.length; i++) {
            if (orphans[i].length > 0) {
              throw reference.missing(TransactionReader.columns(keys), gone[i]);
            }
          }
          read.accept(0);
        }
      }
    }
  }
}
