package io.phenixdb.storage.index.key;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/** The entries of a run's file in one of the layouts of docs/formats/keys.md. Immutable. */
sealed interface RunEntries permits RunEntries.Plain, PackedEntries {
  ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  /** The first eight bytes of an entry's key. */
  long head(long entry);

  long rowId(long entry);

  /** Copies an entry's key. */
  void load(long entry, EncodedKey key);

  /** The bytes that all keys have beyond their heads. */
  long restBytes();

  /** Keys of at most eight bytes, each followed by its row id. */
  record Plain(MemorySegment file) implements RunEntries {
    static final int ENTRY_BYTES = 16;

    @Override
    public long head(long entry) {
      return file.get(LONG, entry * ENTRY_BYTES);
    }

    @Override
    public long rowId(long entry) {
      return file.get(LONG, entry * ENTRY_BYTES + Long.BYTES);
    }

    @Override
    public void load(long entry, EncodedKey key) {
      var _ = key.setWithBuffer(head(entry), 0);
    }

    @Override
    public long restBytes() {
      return 0;
    }
  }
}
