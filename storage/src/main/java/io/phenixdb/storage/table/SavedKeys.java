package io.phenixdb.storage.table;

import io.phenixdb.storage.index.key.KeyRuns;

/** Keys that an earlier process has sorted, so that an opening need not do it again. */
@FunctionalInterface
public interface SavedKeys {
  /** Nothing was saved. */
  SavedKeys NONE = (tableId, index) -> KeyRuns.NONE;

  /**
   * The keys of all rows below {@link KeyRuns#below} that the table still has, and maybe of some
   * that it has no more; {@link KeyRuns#NONE} where none were saved.
   *
   * @param index an empty index over the same columns
   */
  KeyRuns of(long tableId, StoredIndex index);
}
