package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.state.NamedCommits;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The writes, locks and reads of a prepared transaction as pieces of bounded size. Each concerns
 * one table, and they can be read in any order. docs/formats/prepared-transactions.md gives their
 * bytes. Confined to one thread.
 */
final class PreparedPieces {
  private static final int ROWS = 1;
  private static final int LOCKS = 2;
  private static final int KEY_SHARES = 3;
  private static final int READ = 4;
  private static final int TRUNCATED = 5;

  private static final int BRINGS_KEYS = 1;
  private static final int REMOVES_KEYS = 2;

  private final EngineTransaction transaction;
  private final WriteSet writes;
  private final PreparedLocks locks;

  /** The pieces of a transaction that has all its locks. */
  static PreparedPieces of(EngineTransaction transaction) {
    PreparedPieces pieces = new PreparedPieces(transaction);
    pieces.locks.collect();
    return pieces;
  }

  /** Begins the transaction into which pieces are read. */
  static PreparedPieces toRestore(TransactionSystem system, long transactionId) {
    EngineTransaction transaction = system.beginOwn(transactionId);
    if ((transactionId & NamedCommits.NAMED) != 0) {
      var _ = transaction.name();
    }
    transaction.locks().detach();
    return new PreparedPieces(transaction);
  }

  private PreparedPieces(EngineTransaction transaction) {
    this.transaction = transaction;
    this.writes = transaction.writeSet();
    this.locks = new PreparedLocks(transaction);
  }

  /** The default schema, and those that get pieces; 0A000 after any use of a temporary table. */
  Set<String> schemas() {
    Set<String> schemas = new TreeSet<>(Set.of(Catalog.DEFAULT_SCHEMA));
    Stream.concat(writes.tables().stream().map(TableWriteSet::tableId), locks.tableIds())
        .forEach(tableId -> schemas.add(schemaOf(tableId)));
    if (transaction.readers().usedTemporary()
        || schemas.stream().anyMatch(name -> name.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX))) {
      throw Preparation.refused("that has operated on temporary objects");
    }
    return schemas;
  }

  private String schemaOf(long tableId) {
    return tableId > 0 && writes.catalog().table(tableId) instanceof TableDefinition table
        ? table.name().schema()
        : Catalog.DEFAULT_SCHEMA;
  }

  /** Passes each piece on, with the schema that keeps it. */
  void write(BiConsumer<String, byte[]> out) {
    for (TableWriteSet own : writes.tables()) {
      if (!own.untouched()
          && writes.catalog().table(own.tableId()) instanceof TableDefinition table) {
        writeRows(own, table, piece -> out.accept(table.name().schema(), piece));
      }
    }
    locks.write(
        (tableId, content) -> out.accept(schemaOf(tableId), piece(LOCKS, tableId, content)));
    locks.writeKeyShares(
        (tableId, content) -> out.accept(schemaOf(tableId), piece(KEY_SHARES, tableId, content)));
    for (CatalogChange change : writes.catalogChanges()) {
      if (ReplicationChange.truncatedTable(change) instanceof Long tableId) {
        out.accept(Catalog.DEFAULT_SCHEMA, piece(TRUNCATED, tableId, _ -> {}));
      }
    }
    for (long tableId : transaction.reads().keySet()) {
      out.accept(Catalog.DEFAULT_SCHEMA, piece(READ, tableId, _ -> {}));
    }
  }

  private static byte[] piece(int kind, long tableId, Consumer<ByteWriter> content) {
    ByteWriter out = new ByteWriter(64);
    out.putByte(kind);
    out.putVarLong(tableId);
    content.accept(out);
    return out.toByteArray();
  }

  private static void writeRows(TableWriteSet own, TableDefinition table, Consumer<byte[]> out) {
    int flags = (own.hasNewKeys() ? BRINGS_KEYS : 0) | (own.removesKeys() ? REMOVES_KEYS : 0);
    for (long[] rowIds : own.endedRows()) {
      out.accept(rows(flags, new TableEffects(table.id(), EndedRows.of(rowIds), List.of())));
    }
    int[] ordinals = IntStream.range(0, table.columns().size()).toArray();
    for (int chunk = 0; chunk < own.chunkCount(); chunk++) {
      if (own.standingValues(chunk, table, ordinals) instanceof Batch values) {
        long[] rowIds = LongStream.rangeClosed(1, values.size()).toArray();
        InsertedRows added = new InsertedRows(rowIds, table.columnIds(), values);
        out.accept(rows(flags, new TableEffects(table.id(), EndedRows.NONE, List.of(added))));
      }
    }
  }

  /** One item of the commit log, as all nodes read it. */
  private static byte[] rows(int flags, TableEffects item) {
    CommitEffects effects = new CommitEffects(0, 0, 0, List.of(), List.of(), List.of(item));
    byte[] payload = EffectsCodec.encode(effects).getFirst().payload();
    return piece(
        ROWS,
        item.tableId(),
        out -> {
          out.putByte(flags);
          out.putBytes(payload, 0, payload.length);
        });
  }

  /** Adds a piece to the transaction. Those of a table that is gone are skipped. */
  void read(byte[] piece) {
    ByteReader in = new ByteReader(piece, "the record of a prepared transaction");
    int kind = in.getByte();
    long tableId = in.getVarLong();
    TableDefinition table = tableId > 0 ? writes.catalog().table(tableId) : null;
    if (kind == LOCKS) {
      locks.read(tableId, in);
    } else if (table != null) {
      switch (kind) {
        case ROWS -> readRows(writes.table(tableId), in);
        case KEY_SHARES -> locks.readKeyShares(table, in);
        case READ -> transaction.reads(tableId).addAll();
        case TRUNCATED -> transaction.change(new ReplicationChange.Truncated(tableId).change());
        default -> throw in.corrupt("a piece of unknown kind");
      }
    }
  }

  private void readRows(TableWriteSet own, ByteReader in) {
    int flags = in.getByte();
    if ((flags & BRINGS_KEYS) != 0) {
      own.bringsKeys();
    }
    LogRecord item = new LogRecord(LogRecordType.COMMIT, 0, 0, 0, in.getBytes(in.remaining()));
    for (TableEffects effects : EffectsCodec.decode(List.of(item), writes.catalog()).tables()) {
      for (long[] rowIds : effects.ended()) {
        var _ = writes.end(own, rowIds, rowIds.length, false, (flags & REMOVES_KEYS) != 0);
      }
      effects
          .inserted()
          .forEach(rows -> writes.append(own.tableId(), rows.columnIds(), rows.rows()));
    }
  }

  /** Shows other writers the keys of the rows that were read, and returns the transaction. */
  EngineTransaction finishReading() {
    for (TableWriteSet own : writes.tables()) {
      if (own.hasNewKeys()
          && own.standingCount() > 0
          && writes.catalog().table(own.tableId()) instanceof TableDefinition table) {
        transaction.keyLocks().publishAll(table);
      }
    }
    new Preparation(transaction).showAllRows(OverlapLocks.Extension.RESTORING);
    if (!transaction.reads().isEmpty() && !transaction.system().sequencer().log().isShared()) {
      transaction.system().serialOrder().restore(transaction);
    }
    return transaction;
  }
}
