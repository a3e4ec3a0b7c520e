package io.phenixdb.storage.indexing;

/** Whoever waits for a new vector index to arrange its vectors. */
@FunctionalInterface
public interface IndexBuildWait {
  /** Is told from time to time how many of them are arranged; says whether it waits on. */
  boolean goesOn(long arranged, long total);
}
