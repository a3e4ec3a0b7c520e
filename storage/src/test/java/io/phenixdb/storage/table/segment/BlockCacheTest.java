package io.phenixdb.storage.table.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.runtime.schedule.Pacer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BlockCacheTest {
  private static final ColumnVector BLOCK =
      new LongColumn(DataType.BIGINT, new long[1_000], null, 1_000);
  private static final long BLOCK_BYTES = BlockCodec.memoryBytes(BLOCK);

  private static ColumnVector decode() {
    return new LongColumn(DataType.BIGINT, new long[1_000], null, 1_000);
  }

  @Test
  void neverHoldsMoreThanItsLimit() {
    AtomicLong limit = new AtomicLong(50 * BLOCK_BYTES);
    BlockCache cache = new BlockCache(limit::get);
    BlockCache.Slots slots = cache.slots(1, 1_000);
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      assertEquals(1_000, slots.get(random.nextInt(1_000), BlockCacheTest::decode).size());
      assertTrue(cache.usedBytes() <= 50 * BLOCK_BYTES, () -> cache.usedBytes() + " bytes");
    }
    assertTrue(cache.usedBytes() > 45 * BLOCK_BYTES);
    limit.set(10 * BLOCK_BYTES);
    cache.shrink();
    assertTrue(cache.usedBytes() <= 10 * BLOCK_BYTES);
    assertEquals(20_000, cache.use().hits() + cache.use().misses());
  }

  @Test
  void blocksThatAreReadAgainOutliveAScan() {
    BlockCache cache = new BlockCache(100 * BLOCK_BYTES);
    BlockCache.Slots lookups = cache.slots(1, 50);
    BlockCache.Slots scanned = cache.slots(1, 10_000);
    for (int round = 0; round < 4; round++) {
      for (int slot = 0; slot < 50; slot++) {
        lookups.get(slot, BlockCacheTest::decode);
      }
    }
    for (int slot = 0; slot < 10_000; slot++) {
      scanned.get(slot, BlockCacheTest::decode);
    }
    for (int slot = 0; slot < 50; slot++) {
      assertNotNull(lookups.peek(slot), "block " + slot);
    }
  }

  @Test
  void bulkWorkKeepsOnlyTheBlocksThatItReadsAgainSoon() {
    BlockCache cache = new BlockCache(1_280 * BLOCK_BYTES);
    BlockCache.Slots scanned = cache.slots(1, 1_000);
    BlockCache.Slots lookups = cache.slots(2, 50);
    BulkWork.run(
        new Pacer(() -> 0),
        () -> false,
        () -> {
          for (int step = 0; step < 2_000; step++) {
            scanned.get(step % 1_000, BlockCacheTest::decode);
            lookups.get(step % 50, BlockCacheTest::decode);
          }
        });
    assertEquals(10, scanned.held().length);
    assertEquals(50, lookups.held().length);
    scanned.release();
    assertEquals(50 * BLOCK_BYTES, cache.usedBytes());
  }

  @Test
  void aFullCacheKeepsOnlyTheBlocksThatLookupsReadAgain() {
    BlockCache cache = new BlockCache(1_280 * BLOCK_BYTES);
    BlockCache.Slots early = cache.slots(1, 1_270);
    BlockCache.Slots once = cache.slots(2, 2_000);
    BlockCache.Slots recurring = cache.slots(3, 300);
    BlockCache.Slots burst = cache.slots(4, 1);
    for (int slot = 0; slot < 1_270; slot++) {
      early.getForLookup(slot, BlockCacheTest::decode);
    }
    assertEquals(1_270, early.held().length);

    for (int read = 0; read < 3; read++) {
      burst.getForLookup(0, BlockCacheTest::decode);
    }
    for (int step = 0; step < 2_000; step++) {
      once.getForLookup(step, BlockCacheTest::decode);
      recurring.getForLookup(step % 300, BlockCacheTest::decode);
    }

    assertEquals(10, once.held().length);
    assertEquals(300, recurring.held().length);
    assertTrue(burst.holds(0));
    List.of(early, once, recurring, burst).forEach(BlockCache.Slots::release);
    assertEquals(0, cache.usedBytes());
  }

  @Test
  void aReleasedSegmentLeavesItsRoomToOthers() {
    BlockCache cache = new BlockCache(100 * BLOCK_BYTES);
    BlockCache.Slots old = cache.slots(1, 60);
    BlockCache.Slots kept = cache.slots(1, 40);
    for (int slot = 0; slot < 60; slot++) {
      old.put(slot, decode());
    }
    for (int slot = 0; slot < 40; slot++) {
      kept.put(slot, decode());
    }
    old.release();
    assertEquals(40 * BLOCK_BYTES, cache.usedBytes());
    BlockCache.Slots next = cache.slots(1, 60);
    for (int slot = 0; slot < 60; slot++) {
      next.put(slot, decode());
    }
    for (int slot = 0; slot < 40; slot++) {
      assertNotNull(kept.peek(slot));
    }
    assertNull(old.peek(0));
    cache.clear();
    assertEquals(0, cache.usedBytes());
    assertNull(kept.peek(0));
  }

  @Test
  void blocksReadAheadDriveOutOnlyWhatWasReadOnce() {
    BlockCache cache = new BlockCache(100 * BLOCK_BYTES);
    BlockCache.Slots inUse = cache.slots(1, 50);
    BlockCache.Slots readOnce = cache.slots(1, 500);
    BlockCache.Slots ahead = cache.slots(1, 100);
    for (int round = 0; round < 4; round++) {
      for (int slot = 0; slot < 50; slot++) {
        inUse.get(slot, BlockCacheTest::decode);
      }
    }
    for (int slot = 0; slot < 500; slot++) {
      readOnce.get(slot, BlockCacheTest::decode);
    }
    int loaded = 0;
    while (ahead.prefetch(loaded, BlockCacheTest::decode)) {
      loaded++;
    }
    assertEquals(40, loaded);
    assertEquals(40, ahead.held().length);
    assertEquals(50, inUse.held().length);
    assertTrue(cache.usedBytes() <= 100 * BLOCK_BYTES);
  }

  @Test
  void aBlockLargerThanTheCacheIsReadAllTheSame() {
    BlockCache cache = new BlockCache(BLOCK_BYTES / 2);
    assertEquals(1_000, cache.slots(1, 1).get(0, BlockCacheTest::decode).size());
    assertEquals(0, cache.usedBytes());
  }
}
