package io.phenixdb.storage.tier;

import io.phenixdb.storage.engine.read.RemoteUse;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Immutable objects by name: a folder, an S3 bucket, the heap. Thread-safe. Names are relative
 * paths with {@code /}. Errors are 58030. A missing object is XX001, because callers ask only for
 * referenced objects.
 */
public interface ObjectStore {

  /** Stores an object, whole or not at all; afterwards it survives a power failure. */
  void put(String name, StoredImage image);

  /** Some bytes of an object, read only. */
  ByteBuffer getRange(String name, long offsetBytes, int lengthBytes);

  /** The size of an object in bytes. */
  long sizeBytes(String name);

  /** Deletes an object; a missing one is no error. */
  void delete(String name);

  /** The names of all objects. */
  List<String> list();

  /** Where an object is, for messages and {@code sys.segments}. */
  String location(String name);

  /**
   * Some bytes of an object.
   *
   * @param offsetBytes from its start
   */
  record Span(long offsetBytes, int lengthBytes) {
    /** Behind the last byte. */
    public long endBytes() {
      return offsetBytes + lengthBytes;
    }
  }

  /**
   * Announces upcoming reads, so that a remote store can prefetch them together. It does not block,
   * and a failure is reported to the later read.
   */
  default void fetchAhead(String name, List<Span> spans) {}

  /**
   * Discards the cached parts of an object, because they are corrupt or must be bypassed.
   *
   * @return whether there were any
   */
  default boolean dropCopies(String name) {
    return false;
  }

  /** What the calling thread has asked of the network so far. */
  default RemoteUse use() {
    return RemoteUse.NONE;
  }
}
