package io.phenixdb.storage.transaction.lock;

import java.util.HashMap;
import java.util.Map;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** The locks that a transaction has asked for by name, as with FOR UPDATE. Thread-safe. */
final class ExplicitLocks {
  private final Map<Long, Roaring64Bitmap> byTable = new HashMap<>(2);

  synchronized void add(Claim claim) {
    byTable.computeIfAbsent(claim.tableId(), _ -> new Roaring64Bitmap()).addLong(claim.rowId());
  }

  synchronized boolean contains(Claim claim) {
    return byTable.get(claim.tableId()) instanceof Roaring64Bitmap ids
        && ids.contains(claim.rowId());
  }
}
