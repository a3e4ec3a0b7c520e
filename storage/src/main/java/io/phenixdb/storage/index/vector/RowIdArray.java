package io.phenixdb.storage.index.vector;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/** A growing array of row ids. One writer at a time, any number of readers. */
public final class RowIdArray {
  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);
  private static final int CHUNK_BITS = 12;
  private static final int MASK = (1 << CHUNK_BITS) - 1;

  private volatile long[][] chunks = {};
  private final AtomicInteger length = new AtomicInteger();

  /** A reader may use the elements below a length that it has read. */
  public int length() {
    return length.get();
  }

  public long get(int index) {
    return (long) ELEMENT.getAcquire(chunks[index >> CHUNK_BITS], index & MASK);
  }

  /** Replaces an element, or appends one if the index is the length. */
  public void set(int index, long rowId) {
    if (index >> CHUNK_BITS == chunks.length) {
      long[][] more = Arrays.copyOf(chunks, chunks.length + 1);
      more[chunks.length] = new long[MASK + 1];
      chunks = more;
    }
    ELEMENT.setRelease(chunks[index >> CHUNK_BITS], index & MASK, rowId);
    if (index == length.getPlain()) {
      length.setRelease(index + 1);
    }
  }

  public long memoryBytes() {
    return (long) chunks.length * Long.BYTES << CHUNK_BITS;
  }
}
