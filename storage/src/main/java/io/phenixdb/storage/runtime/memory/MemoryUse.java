package io.phenixdb.storage.runtime.memory;

import java.util.Locale;

/** The kinds of consumer that have accounts in the {@link MemoryPool}. */
public enum MemoryUse {
  BLOCK_CACHE("blocks are evicted"),
  NEW_ROWS("writers wait for a checkpoint"),
  KEY_INDEXES("a checkpoint moves large ones to files"),
  SEARCH_INDEXES("they stay"),
  SEGMENT_METADATA("it stays"),
  STATEMENTS("they spill, or wait for each other"),
  REQUESTS("large ones take turns"),
  SEGMENT_WRITES("they keep fewer blocks for the cache");

  private final String relief;

  MemoryUse(String relief) {
    this.relief = relief;
  }

  /** Its name for users. */
  public String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** What happens to it when memory is short. */
  public String relief() {
    return relief;
  }
}
