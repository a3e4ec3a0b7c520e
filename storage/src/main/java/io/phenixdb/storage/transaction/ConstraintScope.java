package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows that the constraints of a transaction look at: those of one engine, or those of all
 * shards. Confined to the transaction's thread.
 */
public interface ConstraintScope {
  /** The rows. */
  ConstraintRows rows();

  /** The id that {@link #rows} has for a row of this engine. */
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

  /** How unique keys are checked on other shards without a transaction, or null. */
  default @Nullable KeyProbing probing() {
    return null;
  }
}
