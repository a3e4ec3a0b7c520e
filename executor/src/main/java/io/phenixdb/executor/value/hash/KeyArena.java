package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;

/** The byte strings of keys, one after the other in the order of their numbers. */
final class KeyArena {
  private static final int MAX_BYTES = Integer.MAX_VALUE - 64;

  private static final int TOUCHED_BYTES = 48;

  private byte[] bytes = new byte[512];
  private int[] ends = new int[32];

  /** Reads the first bytes of a string, to bring them into the cache. */
  int touch(int start) {
    int last = bytes.length - 1;
    return bytes[Math.min(start, last)] + bytes[Math.min(start + TOUCHED_BYTES, last)];
  }

  /** Where the string of a key starts. */
  int start(int id) {
    return id == 0 ? 0 : ends[id - 1];
  }

  /** Whether a key's string is that of a range of bytes. */
  boolean same(int id, byte[] other, int from, int to) {
    return Arrays.equals(bytes, start(id), ends[id], other, from, to);
  }

  /**
   * Adds the string of a key; 53200 when there is no room.
   *
   * @param id one more than that of the key before
   */
  void append(int id, byte[] from, int start, int end) {
    int at = start(id);
    long newEnd = (long) at + end - start;
    if (newEnd > bytes.length) {
      if (newEnd > MAX_BYTES) {
        throw new DatabaseException(
            SqlState.OUT_OF_MEMORY,
            "the keys of a hash table take more than two gigabytes; narrow the statement");
      }
      bytes = Arrays.copyOf(bytes, (int) Math.min(MAX_BYTES, Math.max(newEnd, bytes.length * 2L)));
    }
    System.arraycopy(from, start, bytes, at, end - start);
    ends = KeyIndex.grown(ends, id + 1);
    ends[id] = (int) newEnd;
  }

  long sizeBytes() {
    return bytes.length + ends.length * 4L;
  }
}
