package io.phenixdb.storage.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.runtime.memory.HeapPressure.Collections;
import org.junit.jupiter.api.Test;

class HeapPressureTest {
  private long count = 3;
  private long usedBytes = 900;
  private long nanos = 5;

  private final class Given implements Collections {
    @Override
    public long count() {
      return count;
    }

    @Override
    public long usedBytes() {
      return usedBytes;
    }
  }

  private void collected(long nowUsedBytes) {
    count++;
    usedBytes = nowUsedBytes;
  }

  @Test
  void aCollectionTellsWhatOthersTakeForAMinute() {
    HeapPressure pressure = new HeapPressure(new Given(), () -> nanos);
    assertEquals(0, pressure.othersBytes(100), "it was before");
    collected(1_000);
    assertEquals(700, pressure.othersBytes(300));
    assertEquals(700, pressure.othersBytes(50), "the cache has given way since");
    nanos += 30_000_000_000L;
    collected(400);
    assertEquals(350, pressure.othersBytes(50));
    nanos += 61_000_000_000L;
    assertEquals(0, pressure.othersBytes(50));
  }

  @Test
  void collectionsOfThisJvmAreSeen() {
    HeapPressure pressure = new HeapPressure();
    System.gc();
    assertTrue(pressure.othersBytes(0) > 1_000_000);
  }
}
