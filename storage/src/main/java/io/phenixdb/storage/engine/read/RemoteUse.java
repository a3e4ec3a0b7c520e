package io.phenixdb.storage.engine.read;

/**
 * Counts the requests to object stores.
 *
 * @param bytes asked for
 * @param nanos spent waiting for answers
 */
public record RemoteUse(long requests, long bytes, long nanos) {
  /** Nothing was asked. */
  public static final RemoteUse NONE = new RemoteUse(0, 0, 0);

  /** Both together. */
  public RemoteUse plus(RemoteUse other) {
    return new RemoteUse(requests + other.requests, bytes + other.bytes, nanos + other.nanos);
  }

  /** What came since an earlier count. */
  public RemoteUse since(RemoteUse earlier) {
    return equals(earlier)
        ? NONE
        : new RemoteUse(requests - earlier.requests, bytes - earlier.bytes, nanos - earlier.nanos);
  }
}
