package io.phenixdb.storage.tier;

import java.util.List;
import java.util.Map;

/**
 * An object store in the network. Thread-safe; the caller closes it.
 *
 * <p>Each call, including its retries, ends within the store's timeout. It raises 58030 if the
 * store is unreachable, refuses the credentials or lacks the bucket. An object that could not be
 * stored may be there all the same, when only the answer was lost; storing it again is no error.
 */
public interface RemoteStore extends ObjectStore, AutoCloseable {

  /**
   * Stores a small object unless there is one of that name; of several that try, one succeeds.
   *
   * @return whether it was stored by this call
   */
  boolean putNew(String name, byte[] content);

  /**
   * Whether the store itself refuses to overwrite in {@link #putNew}. Otherwise that method looks
   * first and writes then, and two calls at the same time may both succeed.
   */
  default boolean hasConditionalWrites() {
    return true;
  }

  /** Announces the size of an object that is about to be read, which saves a request. */
  default void expect(String name, long sizeBytes) {}

  /** Whether there is an object; asks for it, not for a list, which may be old. */
  boolean exists(String name);

  /** The names of all objects, with their sizes in bytes; what is new may be missing. */
  Map<String, Long> sizes();

  @Override
  default List<String> list() {
    return List.copyOf(sizes().keySet());
  }

  @Override
  void close();
}
