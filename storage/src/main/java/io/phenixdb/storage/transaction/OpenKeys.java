package io.phenixdb.storage.transaction;

import io.phenixdb.storage.transaction.lock.Claim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The keys of a table that open transactions have published instead of locking each. Tables whose
 * ids agree in the low bits share one. Thread-safe.
 *
 * <p>Both sides of a conflict first announce themselves and then look for the other, so at least
 * one of them finds it. A bulk insert holds this object's monitor until it knows whether its keys
 * stay published.
 */
final class OpenKeys {
  final List<PublishedKeys> inserted = new CopyOnWriteArrayList<>();
  final List<PublishedShares> shared = new CopyOnWriteArrayList<>();

  /** The rows of {@link OverlapLocks}, by group and marker. Guarded by this object. */
  final Map<OverlapLocks.Group, Map<Claim, List<OverlapLocks.Extent>>> extents = new HashMap<>();

  /** The transactions that have locked single new keys. */
  final AtomicInteger lockers = new AtomicInteger();

  private final AtomicLong markers = new AtomicLong();
  private volatile boolean everShared;

  /** A lock for a publisher to hold, so that others can wait for it. */
  Claim newMarker(long tableId) {
    return Claim.ofKey(tableId, markers.incrementAndGet());
  }

  /** Whether a lock comes from {@link #newMarker}. */
  boolean isMarker(Claim claim) {
    return claim.isKey() && (claim.rowId() & Long.MAX_VALUE) <= markers.get();
  }

  void noteSharer() {
    if (!everShared) {
      everShared = true;
    }
  }

  /** While it is false, a delete need not read the keys of its rows. */
  boolean mayHaveSharers() {
    return everShared;
  }
}
