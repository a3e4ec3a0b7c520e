package io.phenixdb.storage.database;

import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import io.phenixdb.storage.table.segment.BlockCache;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The block cache of one engine, and the engine's accounts in the {@link MemoryPool}. Thread-safe.
 */
final class EngineMemory implements AutoCloseable {
  private final MemoryPool pool;
  private final HotBudget hot;
  private final LongSupplier fixedCacheBytes;
  private final BlockCache cache = new BlockCache(this::cacheBytes);
  private final MemoryPool.Account blocks;
  private final MemoryPool.Account rows;
  private final MemoryPool.Account keys;
  private final MemoryPool.Account searchIndexes;
  private final MemoryPool.Account metadata;
  private volatile LongSupplier searchIndexBytes = () -> 0;
  private volatile boolean closed;

  /**
   * Opens the accounts.
   *
   * @param fixedCacheBytes the size of the cache, or 0 to leave it to the pool
   */
  EngineMemory(MemoryPool pool, HotBudget hot, LongSupplier fixedCacheBytes) {
    this.pool = pool;
    this.hot = hot;
    this.fixedCacheBytes = fixedCacheBytes;
    this.rows = pool.open(MemoryUse.NEW_ROWS);
    this.keys = pool.open(MemoryUse.KEY_INDEXES);
    this.searchIndexes = pool.open(MemoryUse.SEARCH_INDEXES);
    this.metadata = pool.open(MemoryUse.SEGMENT_METADATA);
    this.blocks = pool.openCache(this::shrinkCache);
    hot.onGrowth(cache::shrink, () -> !pool.hasRoom(0));
  }

  BlockCache cache() {
    return cache;
  }

  /** Counts vector, text and graph indexes from now on. */
  void countSearchIndexes(LongSupplier bytes) {
    searchIndexBytes = bytes;
  }

  /** Brings the accounts up to date, and returns the size that the cache may have. */
  long cacheBytes() {
    if (closed) {
      return 0;
    }
    rows.set(hot.movingBytes());
    keys.set(hot.keyBytes());
    searchIndexes.set(searchIndexBytes.getAsLong());
    metadata.set(cache.slotBytes());
    blocks.set(cache.usedBytes());
    pool.evict();
    hot.aimAt(pool.target(hot.limitBytes()));
    long fixed = fixedCacheBytes.getAsLong();
    return fixed > 0 ? fixed : pool.limitOf(blocks);
  }

  private void shrinkCache(long bytes) {
    if (fixedCacheBytes.getAsLong() == 0) {
      cache.tryShrink(bytes).ifPresent(blocks::set);
    }
  }

  @Override
  public void close() {
    closed = true;
    cache.clear();
    List.of(blocks, rows, keys, searchIndexes, metadata).forEach(MemoryPool.Account::close);
  }
}
