package io.phenixdb.executor.value;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.HeapLimit;

/** The size limits that keep one request from exhausting the heap. */
public final class HeapLimits {
  private static final long HEAP_BYTES = HeapLimit.bytes();

  /** The longest request: it is copied and decoded a few times. */
  public static final long REQUEST_BYTES = HEAP_BYTES / 8;

  /** The most values of a request or of an array's text, each of which becomes some objects. */
  public static final long VALUES = HEAP_BYTES / 256;

  private HeapLimits() {}

  /**
   * Raises 54000 when there are more than {@link #VALUES} of something.
   *
   * @param what such as "elements of an array"
   */
  public static void requireFew(long count, String what) {
    if (count > VALUES) {
      throw tooMany(what);
    }
  }

  /** The error for more than {@link #VALUES} of something. */
  public static DatabaseException tooMany(String what) {
    return new DatabaseException(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        "there are more than "
            + VALUES
            + " "
            + what
            + ", the limit for this heap; send fewer at a time, or give the JVM more heap (-Xmx)");
  }
}
