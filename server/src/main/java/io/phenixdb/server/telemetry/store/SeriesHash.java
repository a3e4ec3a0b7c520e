package io.phenixdb.server.telemetry.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * Computes the identifier of a series: the first 16 bytes of the SHA-256 digest of its parts, each
 * behind its length as four big-endian bytes. Tables store the result, so it must never change.
 * Confined to one thread.
 */
public final class SeriesHash {
  private static final int UUID_BYTES = 16;

  private final MessageDigest digest;
  private ByteBuffer parts = ByteBuffer.allocate(512);

  /** A hash without parts. */
  public SeriesHash() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Adds the next part. */
  public SeriesHash add(byte[] part) {
    if (parts.remaining() < Integer.BYTES + part.length) {
      parts = ByteBuffer.allocate(2 * parts.capacity() + part.length).put(parts.flip());
    }
    parts.putInt(part.length).put(part);
    return this;
  }

  /** Returns the identifier of the parts, and forgets them. */
  public byte[] finish() {
    digest.update(parts.flip());
    parts.clear();
    return Arrays.copyOf(digest.digest(), UUID_BYTES);
  }
}
