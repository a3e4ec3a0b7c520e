package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.runtime.protocol.MethodId;

/** The callback of a statement that waits for a vector index build. */
@FunctionalInterface
public interface IndexBuildWait {
  /** Is told from time to time how many of them are arranged; says whether it waits on. */
  @MethodId(1469086899)
  boolean goesOn(long arranged, long total);
}
