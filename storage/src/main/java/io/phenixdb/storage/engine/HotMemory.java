package io.phenixdb.storage.engine;

import io.phenixdb.storage.delta.HotShare;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import org.jspecify.annotations.Nullable;

/**
 * How much memory an engine's newest rows may take: delta, key indexes, uncommitted rows.
 *
 * @param budgetBytes the limit, at least 1 MiB
 * @param overflow what an insertion does when it is reached
 * @param share its part in a limit that holds for several engines together, or null
 */
public record HotMemory(long budgetBytes, Overflow overflow, @Nullable HotShare share) {
  private static final long MIN_BYTES = 1 << 20;

  public HotMemory {
    if (budgetBytes < MIN_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the memory for new rows is " + budgetBytes + " bytes; it must be at least " + MIN_BYTES);
    }
  }

  /** A limit for one engine. */
  public HotMemory(long budgetBytes, Overflow overflow) {
    this(budgetBytes, overflow, null);
  }

  /** The same limit for several engines together. */
  public HotMemory sharedBy(HotShare part) {
    return new HotMemory(budgetBytes, overflow, part);
  }

  /** What happens at the limit. */
  public enum Overflow {
    /** The statement fails with 53200. */
    ERROR,
    /**
     * The inserting thread freezes the delta into segments, which frees its memory in a database in
     * a directory, and fails with 53200 when that is not enough.
     */
    FREEZE
  }

  /** Half of the heap, and a freeze when it is used up. */
  public static HotMemory standard() {
    return new HotMemory(Math.max(MIN_BYTES, HeapLimit.bytes() / 2), Overflow.FREEZE);
  }
}
