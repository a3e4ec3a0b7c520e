package io.phenixdb.storage.index.pgm;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * A growing array of records of one size, zeros at first. Records never move: one writer, any
 * number of readers without locks, who learn of a record by something that was written after it.
 */
final class GrowingRecords {
  private static final VarHandle LONG = ValueLayout.JAVA_LONG.varHandle();

  /** Records of the first pages, so that a small graph takes little. */
  private static final int SMALL_SHIFT = 10;

  /** Records of all later pages, and of the small ones together. */
  private static final int LARGE_SHIFT = 16;

  private static final int SMALL_PAGES = 1 << (LARGE_SHIFT - SMALL_SHIFT);

  private final GraphMemory memory;
  private final int recordBytes;
  private volatile MemorySegment[] pages = {};

  GrowingRecords(GraphMemory memory, int recordBytes) {
    this.memory = memory;
    this.recordBytes = recordBytes;
  }

  private MemorySegment page(int index) {
    int large = index >>> LARGE_SHIFT;
    return pages[large == 0 ? index >>> SMALL_SHIFT : SMALL_PAGES - 1 + large];
  }

  private long offset(int index, int field) {
    int mask = (1 << (index >>> LARGE_SHIFT == 0 ? SMALL_SHIFT : LARGE_SHIFT)) - 1;
    return (long) (index & mask) * recordBytes + field;
  }

  /** Makes room for a record, whose predecessors have theirs. Writer only. */
  void makeRoom(int index) {
    int large = index >>> LARGE_SHIFT;
    int page = large == 0 ? index >>> SMALL_SHIFT : SMALL_PAGES - 1 + large;
    MemorySegment[] current = pages;
    if (page == current.length) {
      MemorySegment[] more = Arrays.copyOf(current, page + 1);
      more[page] = memory.allocate((long) recordBytes << (large == 0 ? SMALL_SHIFT : LARGE_SHIFT));
      pages = more;
    }
  }

  int getInt(int index, int field) {
    return page(index).get(ValueLayout.JAVA_INT, offset(index, field));
  }

  void putInt(int index, int field, int value) {
    page(index).set(ValueLayout.JAVA_INT, offset(index, field), value);
  }

  long getLong(int index, int field) {
    return page(index).get(ValueLayout.JAVA_LONG, offset(index, field));
  }

  void putLong(int index, int field, long value) {
    page(index).set(ValueLayout.JAVA_LONG, offset(index, field), value);
  }

  long getLongAcquire(int index, int field) {
    return (long) LONG.getAcquire(page(index), offset(index, field));
  }

  void putLongRelease(int index, int field, long value) {
    LONG.setRelease(page(index), offset(index, field), value);
  }

  /** Bytes held on the heap. */
  long heapBytes() {
    return Arrays.stream(pages).mapToLong(GraphMemory::heapBytes).sum();
  }
}
