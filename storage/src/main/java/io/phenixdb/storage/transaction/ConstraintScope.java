package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.read.TableReader;
import java.util.List;

/**
 * The rows that the constraints of a transaction look at: those of one engine, or those of all
 * shards. Confined to the transaction's thread.
 */
public interface ConstraintScope {
  /** Finds visible rows by the values of some columns. Its row ids are those of {@link #reader}. */
  interface KeyLookup {
    /** The row with a unique key, or 0. */
    long find(ColumnVector[] key, int row);

    /** All rows with a key. */
    long[] findAll(ColumnVector[] key, int row);
  }

  /** The whole transaction, through which referential actions write. */
  Transaction transaction();

  /** A table in the transaction. What it reads is no part of a serializable read set. */
  TableReader reader(TableDefinition table);

  /** A lookup by some columns of a table. */
  KeyLookup lookup(TableDefinition table, List<Integer> ordinals);

  /** The id that {@link #reader} has for a row of this engine. */
  default long rowId(long localRowId) {
    return localRowId;
  }

  /** Whether rows that agree in some columns are always in the same engine. */
  default boolean isColocated(TableDefinition table, List<Integer> ordinals) {
    return true;
  }

  /** Whether this engine holds a copy of a table whose constraints another shard checks. */
  default boolean isCopy(TableDefinition table) {
    return false;
  }
}
