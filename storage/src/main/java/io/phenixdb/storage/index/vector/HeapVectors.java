package io.phenixdb.storage.index.vector;

import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * The vectors of an index that is used without a table, by slot. One writer at a time, any number
 * of readers.
 */
final class HeapVectors implements TableVectors {
  private static final int CHUNK_FLOATS = 1 << 18;

  private final RowNumbers slots;
  private final int dimension;
  private final int shift;
  private volatile float[][] chunks = {};

  HeapVectors(RowNumbers slots, int dimension) {
    this.slots = slots;
    this.dimension = dimension;
    this.shift = Integer.numberOfTrailingZeros(Integer.highestOneBit(CHUNK_FLOATS / dimension));
  }

  void put(int slot, float[] values, int offset) {
    if (slot >> shift == chunks.length) {
      float[][] more = Arrays.copyOf(chunks, chunks.length + 1);
      more[chunks.length] = new float[dimension << shift];
      chunks = more;
    }
    System.arraycopy(values, offset, chunks[slot >> shift], start(slot), dimension);
  }

  @Override
  public boolean read(long rowId, float[] out, int offset) {
    int slot = slots.find(rowId);
    if (slot < 0) {
      return false;
    }
    System.arraycopy(chunks[slot >> shift], start(slot), out, offset, dimension);
    VarHandle.loadLoadFence();
    return slots.find(rowId) == slot; // Otherwise the slot may have been reused meanwhile.
  }

  /** In separate short loops, so that the cache misses of the rows overlap. */
  @Override
  public long read(long[] rowIds, int from, int count, int length, float[] out) {
    int[] places = new int[count];
    for (int i = 0; i < count; i++) {
      places[i] = slots.find(rowIds[from + i]);
    }
    float[][] all = chunks;
    for (int i = 0; i < count; i++) {
      if (places[i] >= 0) {
        float[] chunk = all[places[i] >> shift];
        out[i] = chunk[start(places[i])] + chunk[start(places[i]) + dimension / 2];
      }
    }
    return TableVectors.super.read(rowIds, from, count, length, out);
  }

  private int start(int slot) {
    return (slot & (1 << shift) - 1) * dimension;
  }

  long memoryBytes() {
    return (long) chunks.length * dimension * Float.BYTES << shift;
  }
}
