package io.phenixdb.server.telemetry.format;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A range of bytes as the key of a map. It is comparable, so that colliding hashes do not slow a
 * {@link java.util.HashMap} down.
 */
final class Slice implements Comparable<Slice> {
  private static final Hasher64 HASHER = Hashing.komihash5_0();

  private final byte[] bytes;
  private final int start;
  private final int end;

  Slice(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** Whether another range of the same array has the same bytes. */
  boolean matches(int otherStart, int otherEnd) {
    return Arrays.equals(bytes, start, end, bytes, otherStart, otherEnd);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Slice that
        && Arrays.equals(bytes, start, end, that.bytes, that.start, that.end);
  }

  @Override
  public int hashCode() {
    return (int) HASHER.hashBytesToLong(bytes, start, end - start);
  }

  @Override
  public int compareTo(Slice that) {
    return Arrays.compare(bytes, start, end, that.bytes, that.start, that.end);
  }
}
