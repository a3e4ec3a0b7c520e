package io.phenixdb.storage.runtime.memory;

/** What the garbage collector has found. */
public interface GarbageCollections {
  /** The number of collections of the whole heap. The others leave garbage behind. */
  long fullCount();

  /** The bytes that the last of them has left in use. */
  long liveBytes();

  /** The bytes in the old generation, garbage included; 0 if there is none. */
  long tenuredBytes();

  /** Requests a collection of the whole heap. */
  void collect();

  /** Those of this JVM. The result is confined to one thread at a time. */
  static GarbageCollections ofJvm() {
    return new JvmCollections();
  }
}
