package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows other writers the new rows of a transaction under exclusion constraints, deferrable keys
 * and period keys, and waits for theirs. Rows that agree in the equality columns form a group, in
 * which they are compared one by one. Confined to the transaction's thread.
 */
final class OverlapLocks {
  /** Further rows are compared, but not shown. Commit validation finds their conflicts. */
  private static final int MAX_ROWS = 4_096;

  private final LockingTransaction transaction;
  private final List<Entry> shown = new ArrayList<>();
  private final Map<Long, Claim> markers = new HashMap<>();

  private @Nullable Extension extension;

  /** How a prepared transaction shows its rows, of which none may stay hidden. */
  enum Extension {
    /** After the transactions whose rows conflict with them. */
    WAITING,
    /** At once: it was prepared before those. */
    RESTORING
  }

  /** The values of a row that are not compared for equality. Immutable. */
  interface Extent {
    /** Whether it violates the constraint together with another row of its group. */
    boolean conflictsWith(Extent other);
  }

  /** The rows of a constraint that have one hash of the equality columns. */
  record Group(long tableId, String constraint, long hash) {
    static Group of(
        TableDefinition table,
        String constraint,
        List<Integer> ordinals,
        ColumnVector[] key,
        int row) {
      KeyEncoder encoder = new KeyEncoder();
      for (int i = 0; i < ordinals.size(); i++) {
        encoder.append(table.columns().get(ordinals.get(i)).type(), key[i], row);
      }
      return new Group(table.id(), constraint, ordinals.isEmpty() ? 0 : encoder.hash());
    }
  }

  /**
   * A row that is shown.
   *
   * @param marker a lock that its transaction holds
   * @param position of the write set, after the row
   */
  private record Entry(Group group, Extent extent, Claim marker, int position) {}

  OverlapLocks(LockingTransaction transaction) {
    this.transaction = transaction;
  }

  /** Lifts the limit. The caller then takes the locks of all rows again. */
  void extend(Extension how) {
    extension = how;
    transaction.locks().setHidesRows(false);
  }

  /** Shows a row, once no other open transaction has one that conflicts with it. */
  void take(Group group, Extent extent) {
    OpenKeys open = transaction.system().openKeys(group.tableId());
    Claim marker = markers.computeIfAbsent(group.tableId(), open::newMarker);
    transaction.locks().take(marker, LockStrength.EXCLUSIVE);
    Entry entry = new Entry(group, extent, marker, transaction.writeSet().position());
    Claim other;
    do {
      other = tryShow(open, entry);
    } while (other != null && transaction.locks().await(other));
  }

  /** Returns the marker of a transaction that is in the way, or null. */
  private @Nullable Claim tryShow(OpenKeys open, Entry entry) {
    synchronized (open) {
      for (Map.Entry<Claim, List<Extent>> other :
          open.extents.getOrDefault(entry.group, Map.of()).entrySet()) {
        if (extension != Extension.RESTORING
            && !other.getKey().equals(entry.marker)
            && other.getValue().stream().anyMatch(entry.extent::conflictsWith)
            && transaction.locks().isTaken(other.getKey(), LockMode.SHARE)) {
          return other.getKey();
        }
      }
      if (extension != null || shown.size() < MAX_ROWS) {
        open.extents
            .computeIfAbsent(entry.group, _ -> new HashMap<>(2))
            .computeIfAbsent(entry.marker, _ -> new ArrayList<>(1))
            .add(entry.extent);
        shown.add(entry);
      } else {
        transaction.locks().setHidesRows(true);
      }
      return null;
    }
  }

  /** Withdraws the rows after a position of the write set. */
  void rollbackTo(int position) {
    while (!shown.isEmpty() && shown.getLast().position > position) {
      Entry entry = shown.removeLast();
      OpenKeys open = transaction.system().openKeys(entry.group.tableId());
      synchronized (open) {
        Map<Claim, List<Extent>> group = Objects.requireNonNull(open.extents.get(entry.group));
        Objects.requireNonNull(group.get(entry.marker)).removeLast();
        group.remove(entry.marker, List.of());
        open.extents.remove(entry.group, Map.of());
      }
    }
    if (shown.isEmpty()) {
      markers.values().forEach(transaction.locks()::release);
      markers.clear();
    }
  }
}
