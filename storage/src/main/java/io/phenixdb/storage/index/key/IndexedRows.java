package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The rows that an index covers, and the memory that it may use. Row ids are positive and ascend
 * with time, and the key of a row id never changes.
 */
public interface IndexedRows {
  /** An id above those of all rows that readers can see. */
  long below();

  /** Adds the keys of the rows with ids in {@code [from, below)}; dead rows may be left out. */
  void addKeys(long from, long below, KeyRunBuilder builder) throws IOException;

  /** Whether no snapshot can see a row, now or later. */
  boolean isDead(long rowId);

  /** When a row has ended; {@link Long#MAX_VALUE} if it has not, or that is not known. */
  default long end(long rowId) {
    return Long.MAX_VALUE;
  }

  /** Where keys go that do not fit in memory, or null when they must stay there. */
  @Nullable ScratchFiles files();

  /** Whether the sorted keys of this many more rows may stay in memory. */
  boolean fitInMemory(long rows);

  /** An upper bound of the number of rows with ids in {@code [from, below)}. */
  default long count(long from, long below) {
    return below - from;
  }

  /** About how much memory a sort may take. */
  long sortBytes();

  /** Called by any thread after the memory of the index has changed. */
  void resized();
}
