package io.phenixdb.executor.function.standard;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Bob Jenkins's lookup3 hash (2006, public domain) with PostgreSQL's initial state. Applications
 * derive advisory lock keys from it, so the values equal those of PostgreSQL on little-endian
 * machines. Used for one value.
 */
final class Lookup3 {

  private static final int BLOCK_BYTES = 12;

  private int a;
  private int b;
  private int c;

  private Lookup3(int length) {
    a = 0x9e3779b9 + length + 3_923_095;
    b = a;
    c = a;
  }

  /** The 64-bit hash. Its low half with the seed 0 is the 32-bit hash. */
  static long hash(byte[] bytes, long seed) {
    Lookup3 state = new Lookup3(bytes.length);
    if (seed != 0) {
      state.add((int) (seed >>> Integer.SIZE), (int) seed, 0);
      state.mix();
    }
    int tail = bytes.length - bytes.length % BLOCK_BYTES;
    ByteBuffer words =
        ByteBuffer.wrap(Arrays.copyOf(bytes, tail + BLOCK_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
    while (words.position() < tail) {
      state.add(words.getInt(), words.getInt(), words.getInt());
      state.mix();
    }
    state.add(words.getInt(), words.getInt(), words.getInt() << Byte.SIZE);
    state.finish();
    return (long) state.b << Integer.SIZE | Integer.toUnsignedLong(state.c);
  }

  private void add(int first, int second, int third) {
    a += first;
    b += second;
    c += third;
  }

  private void mix() {
    mixRound(4, 6, 8);
    mixRound(16, 19, 4);
  }

  private void mixRound(int first, int second, int third) {
    a = (a - c) ^ Integer.rotateLeft(c, first);
    c += b;
    b = (b - a) ^ Integer.rotateLeft(a, second);
    a += c;
    c = (c - b) ^ Integer.rotateLeft(b, third);
    b += a;
  }

  private void finish() {
    c = folded(c, b, 14);
    a = folded(a, c, 11);
    b = folded(b, a, 25);
    c = folded(c, b, 16);
    a = folded(a, c, 4);
    b = folded(b, a, 14);
    c = folded(c, b, 24);
  }

  private static int folded(int word, int other, int rotation) {
    return (word ^ other) - Integer.rotateLeft(other, rotation);
  }
}
