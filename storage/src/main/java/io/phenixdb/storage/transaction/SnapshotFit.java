package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the rows of a snapshot can be read under definitions that were committed after
 * it. A schema change fills, indexes and validates the newest rows. So only the row versions that
 * have ended since the snapshot are in doubt.
 *
 * @param transaction has the newer definitions already
 * @param before those that it had
 */
record SnapshotFit(TransactionView transaction, CatalogVersion before) {
  /** Whether all tables can be read. */
  boolean holds() {
    CatalogVersion after = transaction.writeSet().base();
    DatabaseState state = transaction.system().state();
    Set<Long> indexed = state.followers().newlyIndexedTables(before, after);
    Set<Long> changed = new TreeSet<>(after.since(before).tables());
    changed.addAll(indexed);
    for (long id : changed) {
      if (after.table(id) instanceof TableDefinition table
          && state.table(id) instanceof TableStore store
          && store.lastCommitTimestamp() > transaction.snapshotTimestamp()
          && !holds(before.table(id), table, store, indexed.contains(id))) {
        return false;
      }
    }
    return true;
  }

  private boolean holds(
      @Nullable TableDefinition old, TableDefinition table, TableStore store, boolean indexed) {
    long snapshot = transaction.snapshotTimestamp();
    if (old == null) {
      return false; // It would seem empty, although its rows may be derived from older ones.
    }
    if (old.equals(table) && !indexed) {
      return true;
    }
    if (mayHaveMovedRows(old, table)
        || transaction.system().sequencer().lockRules().wereRowsLocked(table.id(), snapshot)) {
      return false;
    }
    TransactionReader reader = transaction.reader(table);
    for (EndedRows ended : store.endedSince(snapshot)) {
      for (long[] rowIds : ended) {
        for (long rowId : rowIds) {
          if (reader.visible(rowId)
              && (indexed || lacksValue(old, reader, rowId) || isDuplicate(old, reader, rowId))) {
            return false;
          }
        }
      }
    }
    return true;
  }

  private static boolean mayHaveMovedRows(TableDefinition old, TableDefinition table) {
    return !Objects.equals(old.partitioning(), table.partitioning())
        || !Objects.equals(old.versioning(), table.versioning())
        || !Objects.equals(old.validTime(), table.validTime());
  }

  /**
   * Whether a row has NULL in a column that forbids it now, or that the change may have computed.
   */
  private static boolean lacksValue(TableDefinition old, TransactionReader reader, long rowId) {
    TableDefinition table = reader.table();
    boolean mayBeConverted =
        old.columns().stream().anyMatch(column -> table.ordinalOf(column.id()) < 0);
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      ColumnDefinition column = table.columns().get(ordinal);
      int known = old.ordinalOf(column.id());
      boolean needed =
          known >= 0
              ? old.columns().get(known).nullable() && !column.nullable()
              : mayBeConverted
                  || !column.nullable()
                  || column.isGenerated()
                  || column.hasDomain()
                  || column.defaultSql() != null;
      if (needed && values(reader, rowId, List.of(ordinal))[0].isNull(0)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isDuplicate(TableDefinition old, TransactionReader reader, long rowId) {
    TableDefinition table = reader.table();
    for (KeyDefinition key : table.keys()) {
      KeyProbe probe = new KeyProbe(table, key.columns());
      if (old.keys().stream()
          .noneMatch(known -> new IndexColumns(old, known.columns()).sameAs(probe.columns))) {
        ColumnVector[] values = values(reader, rowId, key.columns());
        if (!ForeignKeys.anyNull(values, 0) && reader.hasOther(probe, values, 0, rowId)) {
          return true;
        }
      }
    }
    return false;
  }

  private static ColumnVector[] values(
      TransactionReader reader, long rowId, List<Integer> ordinals) {
    return TransactionReader.columns(
        reader.peek(new long[] {rowId}, 1, ForeignKeys.toArray(ordinals), new ScanStatistics()));
  }
}
