package io.phenixdb.storage.table;

import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import org.jspecify.annotations.Nullable;

/**
 * Puts the keys of rows that are in segments into files, where the key indexes of all tables take
 * more than their part of the memory. Thread-safe.
 */
public final class KeySpill {
  /** Bytes that an entry takes in memory, about. */
  static final int ENTRY_BYTES = 40;

  /** Smaller indexes stay in memory in any case. */
  private static final long MIN_BYTES = 1 << 20;

  /** The part of the memory for keys that is worth a file of its own beside others. */
  private static final int RUN_SHARE = 16;

  /** Memory that is worth having to sort keys. */
  private static final long MAX_SORT_BYTES = 64L << 20;

  private final HotBudget hot;
  private final @Nullable ScratchFiles files;
  private final SavedKeys saved;

  /**
   * A spill.
   *
   * @param files null where keys must stay in memory
   */
  public KeySpill(HotBudget hot, @Nullable ScratchFiles files) {
    this(hot, files, SavedKeys.NONE);
  }

  /**
   * A spill that need not sort what is sorted already.
   *
   * @param files null where keys must stay in memory
   */
  public KeySpill(HotBudget hot, @Nullable ScratchFiles files, SavedKeys saved) {
    this.hot = hot;
    this.files = files;
    this.saved = saved;
  }

  /** What an earlier process has sorted. */
  SavedKeys saved() {
    return saved;
  }

  /** Whether the keys of this many more rows do not fit. */
  boolean isFull(long moreRows) {
    long more = moreRows * ENTRY_BYTES;
    return files != null && more >= MIN_BYTES && hot.keyBytes() + more > hot.keyLimitBytes();
  }

  /**
   * Whether the keys of this many new rows are too many to be in memory even for a moment.
   *
   * @param spilled whether those of older rows are in files, where a few more are soon sorted
   */
  boolean goesToFiles(long newRows, boolean spilled) {
    long most = hot.keyLimitBytes() / (spilled ? RUN_SHARE : 2);
    return files != null && newRows * ENTRY_BYTES > Math.max(MIN_BYTES, most);
  }

  /** Where what does not fit into the memory goes, or null. */
  public @Nullable ScratchFiles files() {
    return files;
  }

  HotBudget budget() {
    return hot;
  }

  /** The memory that a sort of keys may take. */
  long sortBytes() {
    return Math.min(MAX_SORT_BYTES, hot.keyLimitBytes() / 2);
  }

  /** Whether an index should move its keys to files. */
  boolean isDue(KeyIndex index) {
    long unsortedBytes = index.isHashed() ? 0 : index.ordered().unsortedRows() * ENTRY_BYTES;
    return files != null
        && index.memoryBytes() + unsortedBytes >= MIN_BYTES
        && (hot.keyBytes() + unsortedBytes > hot.keyLimitBytes()
            || index.ordered().files().below() > 0);
  }

  /** Writes the keys of the rows with ids less than {@code below} to files. */
  void moveToFiles(KeyIndex index, long below) {
    hot.add(sortBytes()); // So that caches give way.
    try {
      index.ordered().moveToFiles(below);
    } finally {
      hot.add(-sortBytes());
    }
  }
}
