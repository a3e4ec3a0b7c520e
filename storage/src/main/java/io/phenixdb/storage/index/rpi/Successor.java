package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.IndexUpkeep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A replacement tree that is built without the lock of the current one. Concurrent changes are
 * recorded here and replayed in ever shorter rounds, of which only the last holds the lock.
 *
 * <p>The slot of a row that is removed meanwhile must keep its vector until {@link #removed} gives
 * it back: the new tree may be reading it.
 */
final class Successor {
  /** Changes that are made up for under the lock: as many as a writer moves into a tree at once. */
  private static final int LAST_ROUND = 4096;

  private final Supplier<TreeEditor> making;

  // Guarded by the lock.
  private final List<int[]> inserted = new ArrayList<>();
  private final List<Integer> removed = new ArrayList<>();
  private int removedTaken;

  /** A successor that begins as {@code making} makes it of the tree as it is now. */
  Successor(Supplier<TreeEditor> making) {
    this.making = making;
  }

  /** Notes that vectors were added to the tree in use. Under the lock. */
  void insert(int[] slots) {
    inserted.add(slots);
  }

  /** Notes that a vector has left the tree in use. Under the lock. */
  void remove(int slot) {
    removed.add(slot);
  }

  /** The slots of all vectors that have left. Under the lock. */
  List<Integer> removed() {
    return removed;
  }

  /**
   * Makes the tree. Called without the lock.
   *
   * @param wanted asked under the lock whether the tree in use is still the one to be succeeded
   * @param takeOver is given the tree under the lock, when it holds what the one in use holds
   */
  void make(IndexUpkeep upkeep, BooleanSupplier wanted, Consumer<TreeEditor> takeOver) {
    TreeEditor editor = making.get();
    for (int before = Integer.MAX_VALUE; ; ) {
      Changes changes;
      upkeep.lock();
      try {
        if (!wanted.getAsBoolean()) {
          return;
        }
        changes = take();
        // Writers that are faster than it is have to wait, or it would never end.
        if (changes.count() <= LAST_ROUND || changes.count() >= before) {
          changes.applyTo(editor);
          takeOver.accept(editor);
          return;
        }
      } finally {
        upkeep.unlock();
      }
      changes.applyTo(editor);
      before = changes.count();
    }
  }

  private Changes take() {
    Changes changes =
        new Changes(
            inserted.stream().flatMapToInt(Arrays::stream).toArray(),
            List.copyOf(removed.subList(removedTaken, removed.size())));
    inserted.clear();
    removedTaken = removed.size();
    return changes;
  }

  /** No slot is used again meanwhile, so that each is removed after it was inserted. */
  private record Changes(int[] inserted, List<Integer> removed) {
    int count() {
      return inserted.length + removed.size();
    }

    void applyTo(TreeEditor editor) {
      editor.insert(inserted, 0, inserted.length);
      for (int slot : removed) {
        editor.remove(slot);
      }
    }
  }
}
