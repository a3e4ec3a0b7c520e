package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;

/**
 * An append-only list of bytes and unsigned LEB128 numbers. Confined to one writer. A reader that
 * has taken {@link #array} and {@link #size} under the writer's lock may read that prefix without
 * it.
 */
final class ByteList {
  private byte[] bytes;
  private int size;

  ByteList(int capacity) {
    bytes = new byte[capacity];
  }

  byte[] array() {
    return bytes;
  }

  int size() {
    return size;
  }

  void clear() {
    size = 0;
  }

  void addNumber(int value) {
    if (size + 5 > bytes.length) {
      grow(5);
    }
    int rest = value;
    while ((rest & ~0x7F) != 0) {
      bytes[size++] = (byte) (rest & 0x7F | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
  }

  void addBytes(byte[] source, int from, int count) {
    grow(count);
    System.arraycopy(source, from, bytes, size, count);
    size += count;
  }

  private void grow(int more) {
    int needed = Math.addExact(size, more);
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, (int) Math.clamp(size * 3L / 2, needed, Integer.MAX_VALUE - 8L));
    }
  }
}
