package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The locks that a transaction has taken since its first savepoint, in the modes that it did not
 * hold yet. Confined to the transaction's thread.
 */
final class SavepointLog {
  /** More ids are kept in a bitmap. */
  private static final int FEW = 32;

  private final List<Group> groups = new ArrayList<>();
  private int savepoint;

  /** The locks of one savepoint, table and mode. */
  private static final class Group {
    final int savepoint;
    final long tableId;
    final LockMode mode;
    long[] ids = {};
    @Nullable Roaring64Bitmap more;

    Group(int savepoint, long tableId, LockMode mode) {
      this.savepoint = savepoint;
      this.tableId = tableId;
      this.mode = mode;
    }

    void add(long id) {
      if (ids.length < FEW) {
        ids = Arrays.copyOf(ids, ids.length + 1);
        ids[ids.length - 1] = id;
      } else {
        more = more == null ? new Roaring64Bitmap() : more;
        more.addLong(id);
      }
    }
  }

  void mark(int number) {
    savepoint = number;
  }

  void add(Claim claim, LockMode mode) {
    group(claim.tableId(), mode).add(claim.rowId());
  }

  private Group group(long tableId, LockMode mode) {
    for (int i = groups.size() - 1; i >= 0 && groups.get(i).savepoint == savepoint; i--) {
      if (groups.get(i).tableId == tableId && groups.get(i).mode == mode) {
        return groups.get(i);
      }
    }
    groups.add(new Group(savepoint, tableId, mode));
    return groups.getLast();
  }

  /** Removes the locks from a savepoint on. Some may have been released before. */
  void removeSince(int number, BiConsumer<Claim, LockMode> removed) {
    while (!groups.isEmpty() && groups.getLast().savepoint >= number) {
      Group group = groups.removeLast();
      if (group.more != null) {
        group.more.forEach(id -> removed.accept(new Claim(group.tableId, id), group.mode));
      }
      for (int i = group.ids.length - 1; i >= 0; i--) {
        removed.accept(new Claim(group.tableId, group.ids[i]), group.mode);
      }
    }
  }
}
