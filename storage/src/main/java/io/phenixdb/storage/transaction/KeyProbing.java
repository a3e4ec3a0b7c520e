package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.Batch;

/**
 * Checks new values of a unique key on other shards without a transaction there, so that those
 * shards take no part in the commit. Thread-safe.
 *
 * <p>An inserter first locks its values on the shard that gets the rows, and then probes all
 * others. Of two inserters of one value, at least one therefore finds the other's lock or row.
 */
public interface KeyProbing {
  /** Whether some shards have no {@link KeyTraces} of some values. It is false if in doubt. */
  boolean areFree(long catalogVersion, long tableId, int key, Batch values, int[] shards);
}
