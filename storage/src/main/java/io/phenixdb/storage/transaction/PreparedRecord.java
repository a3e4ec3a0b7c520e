package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.PreparedTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.TwoPhaseCommit.Prepared;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.TableEffects;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@link PreparedTable}s that store one prepared transaction: a header in the default
 * schema, and its {@link PreparedPieces}.
 *
 * @param rowIds by the id of their table
 */
record PreparedRecord(Map<Long, List<Long>> rowIds) {
  /** The rows that the commit of {@link #write} adds. */
  static PreparedRecord of(CommitEffects effects) {
    PreparedRecord record = new PreparedRecord(new HashMap<>());
    for (TableEffects table : effects.tables()) {
      table.inserted().stream()
          .flatMapToLong(rows -> Arrays.stream(rows.rowIds()))
          .forEach(rowId -> record.add(table.tableId(), rowId));
    }
    return record;
  }

  private void add(long tableId, long rowId) {
    rowIds.computeIfAbsent(tableId, _ -> new ArrayList<>()).add(rowId);
  }

  /** Begins a transaction for records, whose commit is synced. */
  static EngineTransaction begin(TransactionSystem system) {
    EngineTransaction transaction = system.beginOwn(system.ids().next());
    transaction.setDurability(Durability.ON);
    return transaction;
  }

  /** Returns an open transaction that has inserted the record of another one. */
  static EngineTransaction write(Prepared summary, EngineTransaction prepared) {
    PreparedPieces pieces = PreparedPieces.of(prepared);
    createTables(prepared.system(), pieces.schemas());
    EngineTransaction record = begin(prepared.system());
    try {
      append(record, Catalog.DEFAULT_SCHEMA, summary, null);
      pieces.write((schema, piece) -> append(record, schema, summary, piece));
      return record;
    } catch (RuntimeException | Error e) {
      record.close();
      throw e;
    }
  }

  private static void createTables(TransactionSystem system, Set<String> schemas) {
    for (String schema : schemas) {
      if (!system.state().published().catalog().preparedTables().containsKey(schema)) {
        try (EngineTransaction creation = begin(system)) {
          creation.change(
              new CatalogChange.CreatePreparedTable(
                  PreparedTable.of(schema, creation.newObjectId())));
          creation.commit();
        }
      }
    }
  }

  /** Appends a piece, or without one the header. */
  private static void append(
      EngineTransaction record, String schema, Prepared summary, byte @Nullable [] piece) {
    TableDefinition table = record.writeSet().catalog().preparedTables().get(schema);
    if (table == null) {
      throw CommitValidator.conflict("schema " + schema);
    }
    List<ColumnBuilder> row =
        table.columns().stream().map(column -> new ColumnBuilder(column.type(), 1)).toList();
    row.get(PreparedTable.TRANSACTION).appendLong(summary.transactionId());
    if (piece == null) {
      row.get(PreparedTable.NAME).appendString(summary.name());
      row.get(PreparedTable.OWNER).appendString(summary.owner());
      row.get(PreparedTable.PREPARED_AT).appendLong(summary.preparedMicros());
    } else {
      row.get(PreparedTable.PIECE).appendBytes(piece, 0, piece.length);
    }
    row.stream().filter(column -> column.size() == 0).forEach(ColumnBuilder::appendNull);
    ColumnVector[] columns = row.stream().map(ColumnBuilder::build).toArray(ColumnVector[]::new);
    record.writeSet().append(table.id(), table.columnIds(), Batch.of(1, columns));
  }

  /** Has a transaction delete the rows. It needs no locks, since one thread has claimed them. */
  void delete(EngineTransaction transaction) {
    WriteSet writes = transaction.writeSet();
    rowIds.forEach((tableId, ids) -> {
      if (writes.catalog().table(tableId) != null) {
        long[] rows = ids.stream().mapToLong(Long::longValue).toArray();
        var _ = writes.end(writes.table(tableId), rows, rows.length, false, false);
      }
    });
  }

  /** The headers of all committed records, the oldest first. */
  static List<Prepared> list(TransactionSystem system) {
    CatalogVersion catalog = system.state().published().catalog();
    if (!(catalog.preparedTables().get(Catalog.DEFAULT_SCHEMA) instanceof TableDefinition table)
        || system.state().liveRows(table.id()) == 0) {
      return List.of();
    }
    List<Prepared> all = new ArrayList<>();
    ScanRequest request =
        ScanRequest.of(
            PreparedTable.TRANSACTION,
            PreparedTable.NAME,
            PreparedTable.OWNER,
            PreparedTable.PREPARED_AT);
    scan(
        system,
        table,
        request,
        (rows, row) -> {
          if (!rows.column(1).isNull(row)) {
            all.add(
                new Prepared(
                    ((LongColumn) rows.column(0)).get(row),
                    ((BytesColumn) rows.column(1)).string(row),
                    ((BytesColumn) rows.column(2)).string(row),
                    ((LongColumn) rows.column(3)).get(row)));
          }
        });
    all.sort(Comparator.comparingLong(Prepared::preparedMicros));
    return all;
  }

  private static void scan(
      TransactionSystem system,
      TableDefinition table,
      ScanRequest request,
      ObjIntConsumer<Batch> action) {
    try (EngineTransaction reader = begin(system);
        BatchCursor cursor = reader.reader(table).scan(request, new ScanStatistics())) {
      for (Batch rows = cursor.next(); rows != null; rows = cursor.next()) {
        for (int row = 0; row < rows.size(); row++) {
          action.accept(rows, row);
        }
      }
    }
  }

  /** A transaction while its pieces are read. */
  private record Restoring(Prepared summary, PreparedPieces pieces, PreparedRecord record) {
    PreparedTransaction finish() {
      PreparedTransaction prepared = new PreparedTransaction(summary, pieces.finishReading());
      prepared.setRecord(record);
      prepared.rest();
      return prepared;
    }
  }

  /** Opens the transactions of all committed records. No commit may be applied meanwhile. */
  static List<PreparedTransaction> restore(TransactionSystem system) {
    Map<Long, Restoring> byId = new LinkedHashMap<>();
    for (Prepared summary : list(system)) {
      byId.put(
          summary.transactionId(),
          new Restoring(
              summary,
              PreparedPieces.toRestore(system, summary.transactionId()),
              new PreparedRecord(new HashMap<>())));
    }
    if (byId.isEmpty()) {
      return List.of();
    }
    ScanRequest request =
        ScanRequest.of(PreparedTable.TRANSACTION, ScanRequest.ROW_ID, PreparedTable.PIECE);
    for (TableDefinition table : system.state().published().catalog().preparedTables().values()) {
      scan(
          system,
          table,
          request,
          (rows, row) -> {
            Restoring owner = byId.get(((LongColumn) rows.column(0)).get(row));
            if (owner == null) {
              return; // Its deletion was lost with the destroyed key of a schema.
            }
            owner.record().add(table.id(), ((LongColumn) rows.column(1)).get(row));
            if (!rows.column(2).isNull(row)) {
              owner.pieces().read(((BytesColumn) rows.column(2)).get(row));
            }
          });
    }
    return byId.values().stream().map(Restoring::finish).toList();
  }
}
