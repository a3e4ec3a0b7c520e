package io.phenixdb.storage.transaction;

import io.phenixdb.storage.transaction.WriteSet.Operation;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's own writes as they were at a position of its write set. The position does the
 * work of PostgreSQL's command id. Rows carry no such number, so writing costs nothing extra: the
 * snapshot reads the later operations when it is asked about a row. Confined to the transaction's
 * thread.
 */
final class CommandSnapshot {
  private final WriteSet writes;
  private final int position;
  private final Map<TableWriteSet, LaterWrites> tables = new IdentityHashMap<>(0);

  /** The operations before this position are in {@link #tables}. */
  private int examined;

  /** The last of those operations. If it is no longer in its place, it was rolled back. */
  private @Nullable Operation last;

  /** What has been written to one table since the position. */
  private static final class LaterWrites {
    final BitSet endedOwn = new BitSet();
    final PendingTombstones endedCommitted = new PendingTombstones();
    int firstOrdinal = Integer.MAX_VALUE;
  }

  CommandSnapshot(WriteSet writes, int position) {
    this.writes = writes;
    this.position = position;
    this.examined = position;
  }

  /** Whether anything has been written since the position. */
  boolean isBehind() {
    return position < writes.position();
  }

  /** Whether an own row had been inserted and not ended. */
  boolean standing(TableWriteSet own, int ordinal) {
    return laterWrites(own) instanceof LaterWrites later
        ? ordinal < later.firstOrdinal && (own.standing(ordinal) || later.endedOwn.get(ordinal))
        : own.standing(ordinal);
  }

  /** Whether a committed row had been ended. */
  boolean hasEnded(TableWriteSet own, long rowId) {
    return own.hasEnded(rowId)
        && !(laterWrites(own) instanceof LaterWrites later && later.endedCommitted.contains(rowId));
  }

  @SuppressWarnings("ReferenceEquality") // an equal operation may have taken the place
  private @Nullable LaterWrites laterWrites(TableWriteSet own) {
    if (last != null && (examined > writes.position() || writes.operation(examined - 1) != last)) {
      tables.clear();
      examined = position;
      last = null;
    }
    while (examined < writes.position()) {
      last = writes.operation(examined++);
      add(last);
    }
    return tables.get(own);
  }

  private void add(Operation operation) {
    if (operation instanceof Operation.Inserted inserted) {
      LaterWrites later = tables.computeIfAbsent(inserted.table(), _ -> new LaterWrites());
      later.firstOrdinal = Math.min(later.firstOrdinal, inserted.from());
    } else if (operation instanceof Operation.Ended ended) {
      LaterWrites later = tables.computeIfAbsent(ended.table(), _ -> new LaterWrites());
      for (long rowId : ended.rowIds()) {
        if (rowId < 0) {
          later.endedOwn.set(TableWriteSet.ordinal(rowId));
        } else {
          var _ = later.endedCommitted.add(rowId);
        }
      }
    }
  }
}
