package io.phenixdb.torture.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The content of a file as sparse pages. Immutable. Files that are mapped are long and mostly
 * empty.
 */
record FilePages(long sizeBytes, Map<Long, byte[]> pages) {
  static final FilePages EMPTY = new FilePages(0, Map.of());

  private static final int PAGE_BYTES = 4096;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  static FilePages read(Path path) throws IOException {
    Map<Long, byte[]> pages = new TreeMap<>();
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      long size = file.length();
      byte[] bytes = new byte[64 * PAGE_BYTES];
      for (long at = 0; at < size; at += bytes.length) {
        int count = (int) Math.min(bytes.length, size - at);
        file.seek(at);
        file.readFully(bytes, 0, count);
        for (int from = 0; from < count; from += PAGE_BYTES) {
          int to = Math.min(count, from + PAGE_BYTES);
          if (!Arrays.equals(bytes, from, to, ZEROS, 0, to - from)) {
            pages.put((at + from) / PAGE_BYTES, Arrays.copyOfRange(bytes, from, to));
          }
        }
      }
      return new FilePages(size, pages);
    }
  }

  void write(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(sizeBytes);
      for (Map.Entry<Long, byte[]> page : pages.entrySet()) {
        file.seek(page.getKey() * PAGE_BYTES);
        file.write(page.getValue());
      }
    }
  }

  /** Each page either as it is here or as it is in a later state, and one of both sizes. */
  FilePages mixedWith(FilePages later, Random random) {
    Map<Long, byte[]> mixed = new TreeMap<>(pages);
    long size = random.nextBoolean() ? later.sizeBytes : sizeBytes;
    for (Map.Entry<Long, byte[]> page : later.pages.entrySet()) {
      boolean same = Arrays.equals(page.getValue(), pages.get(page.getKey()));
      if (!same && random.nextBoolean()) {
        mixed.put(page.getKey(), page.getValue());
        size = Math.max(size, page.getKey() * PAGE_BYTES + page.getValue().length);
      }
    }
    long end = size;
    mixed.keySet().removeIf(page -> page * PAGE_BYTES >= end);
    return new FilePages(size, mixed);
  }
}
