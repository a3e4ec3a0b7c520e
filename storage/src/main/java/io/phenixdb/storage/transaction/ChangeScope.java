package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.Transaction;
import java.util.Map;

/**
 * The shards that an {@link OnlineChange} spans. The defaults are those of a database without any.
 */
public interface ChangeScope {
  /** The transaction as a whole. */
  Transaction transaction();

  /** Runs some work at the newest snapshot, and returns to the transaction's own. */
  void readNewest(Runnable work);

  /** Whether the running statement may continue at a newer snapshot. */
  default boolean canAdvance() {
    return transaction().isolation().hasStatementSnapshots();
  }

  /** Moves it to the newest one. */
  default void advance() {
    transaction().startStatement();
  }

  /** Runs the adoption of a catalog change by all shards, and writes the rows that it calls for. */
  default void adopt(Runnable adoption) {
    adoption.run();
  }

  /** Whether {@link #copiesOf} works for a table. */
  default boolean findsCopies(TableDefinition table) {
    return true;
  }

  /** For committed rows of a replicated table, the ids of their copies by shard. */
  default Map<Integer, long[]> copiesOf(TableDefinition table, long[] rowIds) {
    return Map.of();
  }

  /** As {@link ShardAccess#orderWriters}. */
  default void orderWriters() {}
}
