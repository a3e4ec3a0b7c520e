package io.phenixdb.storage.index.key;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A mutable view of an encoded key, split into its first eight bytes and the rest. Most comparisons
 * need only the head. Confined to one thread.
 */
final class EncodedKey {
  private static final VarHandle BIG_ENDIAN_LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final byte[] NO_BYTES = {};

  /** The first eight bytes, padded with zeros; compared as unsigned. */
  long head;

  /** Holds the other bytes in {@code [from, to)}. */
  byte[] rest = NO_BYTES;

  int from;
  int to;

  private byte[] buffer = NO_BYTES;

  static EncodedKey of(byte[] bytes) {
    EncodedKey key = new EncodedKey();
    key.set(bytes, 0, bytes.length);
    return key;
  }

  /** Up to eight bytes of {@code [from, to)} as a big-endian long, padded with zeros. */
  static long word(byte[] bytes, int from, int to) {
    int count = to - from;
    if (count <= 0) {
      return 0;
    }
    if (from + Long.BYTES <= bytes.length) {
      long word = (long) BIG_ENDIAN_LONG.get(bytes, from);
      return count >= Long.BYTES ? word : word & ~(-1L >>> (8 * count));
    }
    long word = 0;
    for (int i = 0; i < count; i++) {
      word |= (bytes[from + i] & 0xFFL) << (Long.SIZE - 8 * (i + 1));
    }
    return word;
  }

  void set(byte[] bytes, int start, int end) {
    set(word(bytes, start, end), bytes, Math.min(start + Long.BYTES, end), end);
  }

  void set(long newHead, byte[] bytes, int start, int end) {
    head = newHead;
    rest = bytes;
    from = start;
    to = end;
  }

  /** Sets the head, and returns an array of this key's own for the caller to copy the rest into. */
  byte[] setWithBuffer(long newHead, int restLength) {
    if (buffer.length < restLength) {
      buffer = new byte[Math.max(restLength, 2 * buffer.length)];
    }
    set(newHead, buffer, 0, restLength);
    return buffer;
  }

  /** The same key with bytes of its own. */
  EncodedKey copy() {
    EncodedKey copy = new EncodedKey();
    copy.set(head, from == to ? NO_BYTES : Arrays.copyOfRange(rest, from, to), 0, to - from);
    return copy;
  }

  /** A copy of the bytes, followed by at least one zero. */
  byte[] padded() {
    byte[] bytes = new byte[Long.BYTES + restLength() + 1];
    BIG_ENDIAN_LONG.set(bytes, 0, head);
    System.arraycopy(rest, from, bytes, Long.BYTES, restLength());
    return bytes;
  }

  int restLength() {
    return to - from;
  }

  int compare(EncodedKey other) {
    return head != other.head
        ? Long.compareUnsigned(head, other.head)
        : Arrays.compareUnsigned(rest, from, to, other.rest, other.from, other.to);
  }

  long hash() {
    long hash = mix(head);
    for (int at = from; at < to; at += Long.BYTES) {
      hash = mix(hash + word(rest, at, to));
    }
    return hash;
  }

  /** Spreads the bits of a number over the high half of the result. */
  static long mix(long value) {
    long mixed = value * 0x9E3779B97F4A7C15L;
    return (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
  }
}
