package io.phenixdb.storage.index.key;

import static io.phenixdb.storage.index.key.PackedEntries.HEADER_BYTES;
import static io.phenixdb.storage.index.key.PackedEntries.PAGE_ENTRIES;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Writes {@link PackedEntries} in the order of their keys. Confined to one thread. */
final class PackedEntriesWriter {
  /** A smaller group says too little about the prefix that the next keys would share. */
  private static final int MIN_GROUP_ENTRIES = 4;

  /** A group ends at this size, which bounds the memory for long keys. */
  private static final int MAX_GROUP_BYTES = 1 << 20;

  private final ScratchFiles.Output out;
  private final LongStream.Builder pageOffsets = LongStream.builder();
  private final ByteWriter group = new ByteWriter(1 << 12);

  /** The keys of the open group, each of at least eight bytes, and where each starts. */
  private final ByteWriter keys = new ByteWriter(1 << 12);

  private final int[] starts = new int[PAGE_ENTRIES + 1];
  private final long[] rowIds = new long[PAGE_ENTRIES];
  private final long[] numbers = new long[PAGE_ENTRIES];
  private final long[] tailEnds = new long[PAGE_ENTRIES];
  private int count;
  private int prefixBytes;
  private int shortestBytes;

  private long entries;
  private long restBytes;
  private long writtenBytes;

  PackedEntriesWriter(ScratchFiles.Output out) {
    this.out = out;
  }

  void add(EncodedKey key, long rowId) throws IOException {
    int length = Long.BYTES + key.restLength();
    int shared = count == 0 ? length : sharedBytes(key);
    if (count > 0 && startsGroup(shared, length)) {
      writeGroup();
      shared = length;
    }
    keys.putLong(Long.reverseBytes(key.head));
    keys.putBytes(key.rest, key.from, key.restLength());
    prefixBytes = shared;
    shortestBytes = count == 0 ? length : Math.min(shortestBytes, length);
    rowIds[count++] = rowId;
    starts[count] = keys.size();
    restBytes += key.restLength();
    entries++;
  }

  /** How much of the open group's prefix a key has too. */
  private int sharedBytes(EncodedKey key) {
    long difference = key.head ^ EncodedKey.word(keys.array(), 0, Long.BYTES);
    if (difference != 0 || prefixBytes <= Long.BYTES) {
      return Math.min(prefixBytes, Long.numberOfLeadingZeros(difference) / Byte.SIZE);
    }
    int same = Arrays.mismatch(keys.array(), Long.BYTES, prefixBytes, key.rest, key.from, key.to);
    return same < 0 ? prefixBytes : Long.BYTES + same;
  }

  /**
   * A key starts a group if it would move more of the prefix into the tails than a header takes.
   */
  private boolean startsGroup(int shared, int length) {
    int lostBytes = Math.min(prefixBytes - shared, length - shared - Long.BYTES);
    return entries % PAGE_ENTRIES == 0
        || keys.size() > MAX_GROUP_BYTES
        || (count >= MIN_GROUP_ENTRIES && (long) lostBytes * count > HEADER_BYTES);
  }

  private void writeGroup() throws IOException {
    int first = (int) ((entries - count) % PAGE_ENTRIES);
    if (first == 0) {
      pageOffsets.add(writtenBytes);
    }
    int numberBytes = Math.min(Long.BYTES, shortestBytes - prefixBytes);
    split(numberBytes);
    long[][] values = {numbers, rowIds, tailEnds};
    PackedSequence[] sequences = new PackedSequence[values.length];
    int sharedRestBytes = Math.max(0, prefixBytes - Long.BYTES);
    int dataAt = Math.toIntExact(HEADER_BYTES + sharedRestBytes + tailEnds[count - 1]);
    int groupBytes = dataAt;
    for (int i = 0; i < values.length; i++) {
      sequences[i] = PackedSequence.fit(values[i], count);
      groupBytes += sequences[i].dataBytes(count);
    }

    group.clear();
    group.putLong(EncodedKey.word(keys.array(), 0, prefixBytes));
    group.putInt(groupBytes);
    group.putInt(prefixBytes);
    group.putInt(first | first + count - 1 << 8 | numberBytes << 16);
    for (PackedSequence sequence : sequences) {
      sequence.writeHeader(dataAt - group.size(), group);
      dataAt += sequence.dataBytes(count);
    }
    group.putBytes(keys.array(), Long.BYTES, sharedRestBytes);
    for (int i = 0; i < count; i++) {
      int tail = starts[i] + prefixBytes + numberBytes;
      group.putBytes(keys.array(), tail, starts[i + 1] - tail);
    }
    for (int i = 0; i < values.length; i++) {
      sequences[i].writeData(values[i], count, group);
    }
    out.putBytes(group.array(), 0, group.size());
    writtenBytes += group.size();
    keys.clear();
    count = 0;
  }

  /** Computes the number and the end of the tail of each key. */
  private void split(int numberBytes) {
    long tailEnd = 0;
    for (int i = 0; i < count; i++) {
      int at = starts[i] + prefixBytes;
      numbers[i] =
          EncodedKey.word(keys.array(), at, at + numberBytes)
              >>> Long.SIZE - Byte.SIZE * numberBytes;
      tailEnd += starts[i + 1] - at - numberBytes;
      tailEnds[i] = tailEnd;
    }
  }

  /** Writes the last group and the directory, and returns the number of entries. */
  long finish() throws IOException {
    if (count > 0) {
      writeGroup();
    }
    for (long offset : pageOffsets.build().toArray()) {
      out.putLong(offset);
    }
    out.putLong(restBytes);
    return entries;
  }
}
