package io.phenixdb.storage.index.key;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;

/**
 * Compressed entries with keys of any length, each of which is read without decoding others.
 *
 * <p>Consecutive entries form a group, and a key is split into three parts: the prefix that the
 * whole group shares, a number of up to eight bytes, and a tail. The numbers, the row ids and the
 * ends of the tails are each a {@link PackedSequence}. The entries of a time series differ by equal
 * steps in all three, so they take next to no space.
 */
final class PackedEntries implements RunEntries {
  /** The entries for which the directory has one offset. A group does not cross a page. */
  static final int PAGE_ENTRIES = 256;

  static final int HEADER_BYTES = 20 + 3 * PackedSequence.HEADER_BYTES;

  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  // The offsets of the fields in a group's header.
  private static final int PREFIX_HEAD = 0;
  private static final int GROUP_BYTES = 8;
  private static final int PREFIX_BYTES = 12;
  private static final int FIRST = 16;
  private static final int LAST = 17;
  private static final int NUMBER_BYTES = 18;
  private static final int NUMBERS = 20;
  private static final int ROW_IDS = NUMBERS + PackedSequence.HEADER_BYTES;
  private static final int TAIL_ENDS = ROW_IDS + PackedSequence.HEADER_BYTES;

  private final MemorySegment file;
  private final long directory;

  PackedEntries(MemorySegment file, long entries) {
    this.file = file;
    this.directory = file.byteSize() - Long.BYTES * (1 + Math.ceilDiv(entries, PAGE_ENTRIES));
  }

  /** The offset of an entry's group. */
  private long group(long entry) {
    long group = file.get(LONG, directory + Long.BYTES * (entry >>> 8));
    while (unsigned(group + LAST) < (entry & PAGE_ENTRIES - 1)) {
      group += file.get(INT, group + GROUP_BYTES);
    }
    return group;
  }

  private int unsigned(long offset) {
    return Byte.toUnsignedInt(file.get(ValueLayout.JAVA_BYTE, offset));
  }

  private int index(long group, long entry) {
    return (int) (entry & PAGE_ENTRIES - 1) - unsigned(group + FIRST);
  }

  /** The number of a key, moved to the high bytes. */
  private long number(long group, int index) {
    return PackedSequence.get(file, group + NUMBERS, index)
        << Long.SIZE - Byte.SIZE * unsigned(group + NUMBER_BYTES);
  }

  private long head(long group, int prefixBytes, long number) {
    long prefix = file.get(LONG, group + PREFIX_HEAD);
    return prefixBytes >= Long.BYTES ? prefix : prefix | number >>> Byte.SIZE * prefixBytes;
  }

  @Override
  public long head(long entry) {
    long group = group(entry);
    int prefixBytes = file.get(INT, group + PREFIX_BYTES);
    long number = prefixBytes >= Long.BYTES ? 0 : number(group, index(group, entry));
    return head(group, prefixBytes, number);
  }

  @Override
  public long rowId(long entry) {
    long group = group(entry);
    return PackedSequence.get(file, group + ROW_IDS, index(group, entry));
  }

  @Override
  public void load(long entry, EncodedKey key) {
    long group = group(entry);
    int index = index(group, entry);
    int prefixBytes = file.get(INT, group + PREFIX_BYTES);
    int tailAt = prefixBytes + unsigned(group + NUMBER_BYTES) - Long.BYTES;
    long number = number(group, index);
    long tailStart = index == 0 ? 0 : PackedSequence.get(file, group + TAIL_ENDS, index - 1);
    int tailBytes = (int) (PackedSequence.get(file, group + TAIL_ENDS, index) - tailStart);

    byte[] rest = key.setWithBuffer(head(group, prefixBytes, number), tailAt + tailBytes);
    int shared = Math.max(0, prefixBytes - Long.BYTES);
    long bytesAt = group + HEADER_BYTES;
    if (shared > 0) {
      MemorySegment.copy(file, ValueLayout.JAVA_BYTE, bytesAt, rest, 0, shared);
    }
    for (int at = shared; at < tailAt; at++) {
      int inNumber = Long.BYTES + at - prefixBytes;
      rest[at] = (byte) (number >>> Long.SIZE - Byte.SIZE * (inNumber + 1));
    }
    if (tailBytes > 0) {
      long from = bytesAt + shared + tailStart;
      MemorySegment.copy(file, ValueLayout.JAVA_BYTE, from, rest, tailAt, tailBytes);
    }
  }

  @Override
  public long restBytes() {
    return file.get(LONG, file.byteSize() - Long.BYTES);
  }
}
