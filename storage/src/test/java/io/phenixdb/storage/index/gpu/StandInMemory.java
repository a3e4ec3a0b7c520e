package io.phenixdb.storage.index.gpu;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The memory of a {@link StandInDriver}. It throws at an access outside of an allocation or between
 * words, and at the reading of what was never written. Addresses need more than 32 bits.
 */
final class StandInMemory implements PtxKernel.Memory {
  private static final int OFFSET_BITS = 36;
  private static final long UNWRITTEN = Long.MIN_VALUE;
  private static final long[] FREED = {};

  private final List<long[]> allocations = new ArrayList<>(List.of(FREED));
  private long usedBytes;

  long usedBytes() {
    return usedBytes;
  }

  long allocate(long bytes) {
    long[] words = new long[Math.toIntExact(bytes / Integer.BYTES)];
    Arrays.fill(words, UNWRITTEN);
    allocations.add(words);
    usedBytes += (long) words.length * Integer.BYTES;
    return (allocations.size() - 1L) << OFFSET_BITS;
  }

  void free(long address) {
    long[] words = allocations.set((int) (address >>> OFFSET_BITS), FREED);
    if (words == FREED || word(address) != 0) {
      throw new IllegalStateException("what is freed is no allocation");
    }
    usedBytes -= (long) words.length * Integer.BYTES;
  }

  void freeAll() {
    allocations.replaceAll(words -> FREED);
    usedBytes = 0;
  }

  @Override
  public int load(long address) {
    long word = allocations.get((int) (address >>> OFFSET_BITS))[word(address)];
    if (word == UNWRITTEN) {
      throw new IllegalStateException("what is read was never written");
    }
    return (int) word;
  }

  @Override
  public void store(long address, int word) {
    allocations.get((int) (address >>> OFFSET_BITS))[word(address)] = word;
  }

  private static int word(long address) {
    if (address % Integer.BYTES != 0) {
      throw new IllegalStateException("an address lies between words");
    }
    return Math.toIntExact((address & ((1L << OFFSET_BITS) - 1)) / Integer.BYTES);
  }
}
