package io.phenixdb.storage.transaction;

import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.transaction.lock.Claim;
import org.roaringbitmap.RoaringBitmap;

/**
 * The parent keys that a bulk writer of child rows shares, as 28-bit fingerprints: at most 32 MB.
 * Small integers are exact. Other keys may collide, which only causes a wait. Thread-safe.
 */
final class PublishedShares {
  private static final int BITS = 28;

  /** Its transaction has it in mode SHARE, in place of the locks of the keys. */
  final Claim marker;

  private final IndexColumns columns;
  private final RoaringBitmap fingerprints = new RoaringBitmap();

  PublishedShares(IndexColumns columns, Claim marker) {
    this.columns = columns;
    this.marker = marker;
  }

  boolean isOver(LatestRows key) {
    return marker.tableId() == key.table().id() && columns.sameAs(key.columns());
  }

  private static int fingerprint(long hash) {
    return (int) (hash + KeyClaims.mix(hash >>> BITS)) & ((1 << BITS) - 1);
  }

  /** Adds a key, and returns whether it is new. */
  synchronized boolean add(long hash) {
    return fingerprints.checkedAdd(fingerprint(hash));
  }

  synchronized void remove(long hash) {
    fingerprints.remove(fingerprint(hash));
  }

  synchronized boolean contains(long hash) {
    return fingerprints.contains(fingerprint(hash));
  }

  int[] columnIds() {
    return columns.ids();
  }

  /** In ascending order. Each is its own fingerprint. */
  synchronized int[] fingerprints() {
    return fingerprints.toArray();
  }
}
