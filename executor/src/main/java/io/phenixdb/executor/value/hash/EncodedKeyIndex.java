package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/** An index of keys of any types, kept as byte strings one after the other. */
final class EncodedKeyIndex extends KeyIndex {
  private final boolean[] nullSafe;
  private final KeyEncoder encoder = new KeyEncoder();
  private final KeyArena arena = new KeyArena();
  private int[] hashes = new int[32];

  EncodedKeyIndex(List<DataType> types, List<Boolean> nullSafe) {
    assert types.size() == nullSafe.size();
    this.nullSafe = new boolean[nullSafe.size()];
    for (int i = 0; i < this.nullSafe.length; i++) {
      this.nullSafe[i] = nullSafe.get(i);
    }
  }

  @Override
  void assignEach(ColumnVector[] keys, int rows, int[] ids, boolean insert) {
    // Threads may look keys up at the same time: each with an encoder of its own.
    KeyEncoder used = insert ? encoder : new KeyEncoder();
    for (int row = 0; row < rows; row++) {
      ids[row] = encode(used, keys, row) ? id(used, insert) : ABSENT;
    }
  }

  private boolean encode(KeyEncoder encoder, ColumnVector[] keys, int row) {
    encoder.clear();
    for (int i = 0; i < keys.length; i++) {
      if (!nullSafe[i] && keys[i].isNull(row)) {
        return false;
      }
      encoder.append(keys[i], row);
    }
    return true;
  }

  private int id(KeyEncoder encoder, boolean insert) {
    int hash = encoder.hash();
    int mask = slots.length - 1;
    int slot = hash & mask;
    while (slots[slot] != 0) {
      int id = slots[slot] - 1;
      if (hashes[id] == hash && arena.same(id, encoder.buffer(), 0, encoder.length())) {
        return id;
      }
      slot = (slot + 1) & mask;
    }
    if (!insert) {
      return ABSENT;
    }
    append(hash);
    slots[slot] = size;
    if (full()) {
      rehash();
    }
    return size - 1;
  }

  private void append(int hash) {
    arena.append(size, encoder.buffer(), 0, encoder.length());
    hashes = grown(hashes, size + 1);
    hashes[size++] = hash;
  }

  private void rehash() {
    enlarge();
    int mask = slots.length - 1;
    for (int id = 0; id < size; id++) {
      int slot = hashes[id] & mask;
      while (slots[slot] != 0) {
        slot = (slot + 1) & mask;
      }
      slots[slot] = id + 1;
    }
  }

  @Override
  public long sizeBytes() {
    return slots.length * 4L + arena.sizeBytes() + hashes.length * 4L;
  }
}
