package io.phenixdb.storage.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class HeapPressureTest {
  private static final long MIB = 1 << 20;

  private long count = 3;
  private long liveBytes = 900;
  private long tenuredBytes;
  private long nanos = 5;

  private final class Given implements GarbageCollections {
    @Override
    public long fullCount() {
      return count;
    }

    @Override
    public long liveBytes() {
      return liveBytes;
    }

    @Override
    public long tenuredBytes() {
      return tenuredBytes;
    }

    @Override
    public void collect() {
      nanos += 100;
      collected(liveBytes);
    }
  }

  private void collected(long bytes) {
    count++;
    liveBytes = bytes;
    tenuredBytes = bytes;
  }

  @Test
  void aFullCollectionTellsWhatOthersHoldUntilTheOldGenerationShrinks() {
    HeapPressure pressure = new HeapPressure(new Given(), 4_096 * MIB, () -> nanos);
    assertEquals(0, pressure.unaccountedBytes(100), "it was before");
    collected(1_000);
    assertEquals(700, pressure.unaccountedBytes(300));
    assertEquals(700, pressure.unaccountedBytes(50), "the cache has shrunk since");
    nanos += 30_000_000_000L;
    collected(400);
    assertEquals(350, pressure.unaccountedBytes(50));
    nanos += 61_000_000_000L;
    assertEquals(350, pressure.unaccountedBytes(50));
    tenuredBytes = 40;
    assertEquals(0, pressure.unaccountedBytes(50));
  }

  @Test
  void unexplainedSurvivorsAreMeasuredInASmallHeapAlone() {
    liveBytes = 150 * MIB;
    tenuredBytes = 3_000 * MIB;
    assertEquals(0, new HeapPressure(new Given(), 4_096 * MIB, () -> nanos).unaccountedBytes(0));
    tenuredBytes = 200 * MIB;
    HeapPressure small = new HeapPressure(new Given(), 256 * MIB, () -> nanos);
    assertEquals(120 * MIB, small.unaccountedBytes(30 * MIB));
    assertEquals(4, count);
    tenuredBytes = 240 * MIB;
    small.unaccountedBytes(30 * MIB);
    assertEquals(4, count, "the last one was too recent");
    nanos += 2_000;
    small.unaccountedBytes(30 * MIB);
    assertEquals(5, count);
  }

  @Test
  void collectionsOfThisJvmAreSeen() {
    HeapPressure pressure = new HeapPressure();
    System.gc();
    assertTrue(pressure.unaccountedBytes(0) > 1_000_000);
  }
}
