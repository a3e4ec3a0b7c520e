package io.phenixdb.executor.file.parquet;

import io.phenixdb.storage.column.codec.ByteWriter;

/**
 * Repetition or definition levels of at most 8 bits, as runs: a length, doubled, and the level.
 * Confined to one thread.
 */
final class Levels {
  private final ByteWriter runs = new ByteWriter(64);
  private int level;
  private int length;

  void add(int next, int times) {
    if (next != level) {
      endRun();
      level = next;
    }
    length += times;
  }

  private void endRun() {
    if (length > 0) {
      runs.putVarLong((long) length << 1);
      runs.putByte(level);
      length = 0;
    }
  }

  /** Writes the levels with their size in bytes before them, and forgets them. */
  void writeTo(ByteWriter page) {
    endRun();
    page.putInt(runs.size());
    page.putBytes(runs.array(), 0, runs.size());
    runs.clear();
  }
}
