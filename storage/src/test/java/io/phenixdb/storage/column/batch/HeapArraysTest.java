package io.phenixdb.storage.column.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapArraysTest {
  private static final long MIB = 1 << 20;

  @Test
  void aLargeArrayTakesWholeRegions() {
    assertEquals(1_000, HeapArrays.bytes(1_000, MIB));
    assertEquals(MIB / 2 - 16, HeapArrays.bytes(MIB / 2 - 16, MIB));
    assertEquals(MIB, HeapArrays.bytes(MIB / 2, MIB));
    assertEquals(3 * MIB, HeapArrays.bytes(2 * MIB, MIB));
    assertEquals(2 * MIB + MIB, HeapArrays.bytes(2 * MIB + 5, MIB));
  }
}
