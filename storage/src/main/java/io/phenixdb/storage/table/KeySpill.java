package io.phenixdb.storage.table;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.file.DiskFailure;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.key.KeyRunBuilder;
import io.phenixdb.storage.key.KeyRuns;
import java.io.IOException;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Puts the keys of rows that are in segments into files, where the key indexes of all tables take
 * more than their part of the memory. Thread-safe.
 */
public final class KeySpill {
  /** Bytes that an entry takes in memory, about. */
  private static final int ENTRY_BYTES = 40;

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

  /** Whether the keys of so many more rows do not fit. */
  boolean isFull(long moreRows) {
    long more = moreRows * ENTRY_BYTES;
    return files != null && more >= MIN_BYTES && hot.keyBytes() + more > hot.keyLimitBytes();
  }

  /**
   * Whether the keys of so many new rows are too many to be in memory even for a moment.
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

  /** Whether an index should move what it has in memory. */
  boolean isDue(StoredIndex index) {
    long bytes = index.index().memoryBytes();
    return files != null
        && bytes >= MIN_BYTES
        && (hot.keyBytes() > hot.keyLimitBytes() || index.index().runs() != KeyRuns.NONE);
  }

  /**
   * The files of an index, with the keys of all rows up to one.
   *
   * @param below the ids from which on rows stay in memory
   * @param keep rows that some snapshot may see; always the same answer for a row
   */
  KeyRuns runs(TableContents contents, StoredIndex index, long below, LongPredicate keep) {
    return runs(contents, index, below, keep, rows -> {});
  }

  /**
   * The same, telling how far it is.
   *
   * @param read told how many more rows it has read
   */
  KeyRuns runs(
      TableContents contents,
      StoredIndex index,
      long below,
      LongPredicate keep,
      LongConsumer read) {
    if (files == null) {
      throw new IllegalStateException("keys stay in memory");
    }
    KeyRuns before = index.index().runs();
    if (before.below() >= below) {
      return before;
    }
    long sortBytes = Math.min(MAX_SORT_BYTES, hot.keyLimitBytes() / 2);
    KeyRunBuilder builder = index.index().runBuilder(files, sortBytes);
    MemoizedRowFilter kept = new MemoizedRowFilter(keep, below);
    ColumnVector[] key = new ColumnVector[index.columnIds().length];
    hot.add(sortBytes); // So that others give way.
    try {
      for (ScanUnit unit : ScanUnit.all(contents)) {
        if (unit.lastRowId() < before.below() || unit.firstRowId() >= below) {
          continue;
        }
        index.readKey(unit, key);
        for (int row = 0; row < unit.count(); row++) {
          long rowId = unit.rowId(row);
          if (rowId >= before.below() && rowId < below && kept.test(rowId)) {
            builder.add(key, row, rowId);
          }
        }
        read.accept(unit.count());
      }
      return before.with(files, builder, below, kept);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write keys to a temporary file", e);
    } finally {
      hot.add(-sortBytes);
    }
  }
}
