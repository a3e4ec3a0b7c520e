package io.phenixdb.storage.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The division of a heap of 1,632 MiB, which leaves 1,200 MiB to the accounts and 996 MiB to
 * caches.
 */
class MemoryPoolTest {
  private static final long MIB = 1 << 20;
  private final MemoryPool pool = new MemoryPool(1_632 * MIB, 1_632 * MIB, _ -> 0);

  private final class Cache {
    final MemoryPool.Account account = pool.openCache(this::hold);

    void hold(long bytes) {
      account.set(bytes);
    }

    long fill() {
      hold(pool.limitOf(account));
      pool.evict();
      return mebibytes();
    }

    long mebibytes() {
      return account.bytes() / MIB;
    }
  }

  @Test
  void idleCachesLeaveTheirRoomToBusyOnesWhichShareItEqually() {
    List<Cache> idle = Stream.generate(Cache::new).limit(100).toList();
    idle.forEach(cache -> cache.hold(MIB));
    Cache first = new Cache();
    Cache second = new Cache();
    assertEquals(896, first.fill());
    assertEquals(448, second.fill());
    assertEquals(448, first.mebibytes());
    second.account.close();
    assertEquals(896, first.fill());
    assertEquals(100, idle.stream().mapToLong(Cache::mebibytes).sum());
  }

  @Test
  void whatTheHostHoldsIsTakenFromThePool() {
    MemoryPool shared = new MemoryPool(1_632 * MIB, 1_632 * MIB, _ -> 600 * MIB);
    shared.evict();
    assertEquals(624 * MIB, shared.limitBytes());
    assertTrue(shared.hasRoom(600 * MIB));
    assertFalse(shared.hasRoom(601 * MIB) || shared.isExhausted(804 * MIB));
    assertTrue(shared.isExhausted(805 * MIB));
  }

  @Test
  void nothingIsRefusedForAnOutdatedMeasurement() {
    MemoryPool relieved =
        new MemoryPool(
            1_632 * MIB,
            1_632 * MIB,
            new MemoryPool.Unaccounted() {
              @Override
              public long unaccountedBytes(long accountedBytes) {
                return 1_500 * MIB;
              }

              @Override
              public long remeasure(long accountedBytes) {
                return 0;
              }
            });
    relieved.evict();
    assertFalse(relieved.hasRoom(MIB));
    assertFalse(relieved.isExhausted(100 * MIB));
    assertTrue(relieved.hasRoom(100 * MIB));
  }

  @Test
  void aLimitBelowTheFreeHeapDecidesAlone() {
    MemoryPool limited = new MemoryPool(128 * MIB, 1_632 * MIB, _ -> 600 * MIB);
    limited.evict();
    assertEquals(96 * MIB, limited.limitBytes());
    assertTrue(limited.isExhausted(89 * MIB));
  }

  @Test
  void pressureFirstEvictsThenSpillsThenRefuses() {
    Cache cache = new Cache();
    assertEquals(996, cache.fill());
    try (MemoryPool.Account statements = pool.open(MemoryUse.STATEMENTS)) {
      statements.set(700 * MIB);
      pool.evict();
      assertEquals(296, cache.mebibytes());
      assertTrue(pool.hasRoom(500 * MIB));
      statements.set(1_200 * MIB);
      pool.evict();
      assertEquals(102, cache.mebibytes());
      assertFalse(pool.hasRoom(1) || pool.isExhausted(204 * MIB));
      assertTrue(pool.isExhausted(205 * MIB));
    }
    assertEquals(996, cache.fill());
  }
}
