package io.phenixdb.storage.runtime.memory;

import com.github.benmanes.caffeine.cache.Caffeine;

/** Starts every Caffeine cache of the engine. Stateless. */
public final class Caches {
  private Caches() {}

  /** A builder whose caches evict on the calling thread instead of in the host's common pool. */
  public static Caffeine<Object, Object> builder() {
    return Caffeine.newBuilder().executor(Runnable::run);
  }
}
