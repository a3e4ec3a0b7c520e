package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A sorted run in a mapped file, as docs/formats/keys.md specifies it. The heap holds one key of
 * every {@value #PAGE_ENTRIES}, so a search touches few pages of the file.
 */
public final class MappedRun extends KeyRun {
  private static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int PAGE_ENTRIES = 256;
  private static final int COPY_BYTES = 1 << 16;

  /** The distance between the entries at which the search of a page looks first. */
  private static final int PROBE_ENTRIES = 16;

  /** The head of the key and the row id. */
  private static final int NARROW_BYTES = 16;

  /** The same, and the end of the rest of the key. */
  private static final int WIDE_BYTES = 24;

  private final MemorySegment file;
  private final long entries;
  private final int entryBytes;

  /** Added to the row ids in the file. */
  private final long rowIdOffset;

  /** The first key of each page, and the last key of the run. */
  private final HeapRun fences;

  /** A run over the {@link #copyTo bytes} of one that this process or another one has written. */
  public MappedRun(MemorySegment file, long entries) {
    this.file = file;
    this.entries = entries;
    this.entryBytes = file.byteSize() == entries * NARROW_BYTES ? NARROW_BYTES : WIDE_BYTES;
    HeapRun.Writer firstKeys = new HeapRun.Writer((int) (entries / PAGE_ENTRIES) + 2, 0);
    EncodedKey key = new EncodedKey();
    for (long entry = 0; entries > 0 && entry < entries + PAGE_ENTRIES; entry += PAGE_ENTRIES) {
      load(Math.min(entry, entries - 1), key);
      firstKeys.add(key, 0);
    }
    this.fences = firstKeys.finish();
    this.rowIdOffset = 0;
  }

  private MappedRun(MappedRun run, long rowIdOffset) {
    this.file = run.file;
    this.entries = run.entries;
    this.entryBytes = run.entryBytes;
    this.fences = run.fences;
    this.rowIdOffset = rowIdOffset;
  }

  /** The same keys for rows whose ids are larger by an offset. O(1). */
  public MappedRun shifted(long offset) {
    return new MappedRun(this, rowIdOffset + offset);
  }

  /**
   * Merges runs into a file.
   *
   * @param keep whether a row is wanted; it must always give the same answer for a row
   */
  static MappedRun merge(ScratchFiles files, List<? extends KeyRun> runs, LongPredicate keep)
      throws IOException {
    boolean wide = runs.stream().anyMatch(run -> run.restBytes() > 0);
    long[] count = new long[1];
    MemorySegment file =
        files.write(out -> {
          count[0] = 0;
          long restBytes = 0;
          for (RunMerge merge = RunMerge.ofAll(runs); merge.next(); ) {
            if (keep.test(merge.rowId())) {
              count[0]++;
              out.putLong(merge.key().head);
              out.putLong(merge.rowId());
              if (wide) {
                restBytes += merge.key().restLength();
                out.putLong(restBytes);
              }
            }
          }
          for (RunMerge merge = RunMerge.ofAll(runs); restBytes > 0 && merge.next(); ) {
            if (keep.test(merge.rowId())) {
              out.putBytes(merge.key().rest, merge.key().from, merge.key().restLength());
            }
          }
        });
    return new MappedRun(file, count[0]);
  }

  /** Whether all keys of each run are less than those of the next, as with generated ids. */
  static boolean ascend(List<MappedRun> runs) {
    for (int i = 0; i < runs.size(); i++) {
      MappedRun run = runs.get(i);
      if (run.entries == 0
          || run.entryBytes != NARROW_BYTES
          || (i > 0 && Long.compareUnsigned(runs.get(i - 1).lastHead(), run.fences.head(0)) >= 0)) {
        return false;
      }
    }
    return true;
  }

  private long lastHead() {
    return fences.head(fences.entries() - 1);
  }

  /** One run with all entries of some runs. */
  static MappedRun union(ScratchFiles files, List<MappedRun> runs) throws IOException {
    if (runs.isEmpty()) {
      return new MappedRun(MemorySegment.NULL, 0);
    }
    if (runs.size() == 1) {
      return runs.getFirst();
    }
    return ascend(runs) ? concatenate(files, runs) : merge(files, runs, _ -> true);
  }

  /** Concatenates runs that {@link #ascend}. */
  static MappedRun concatenate(ScratchFiles files, List<MappedRun> runs) throws IOException {
    MemorySegment file =
        files.write(out -> {
          byte[] buffer = new byte[COPY_BYTES];
          for (MappedRun run : runs) {
            for (long from = 0; from < run.fileBytes(); from += COPY_BYTES) {
              out.putBytes(buffer, 0, run.copyTo(buffer, from));
            }
          }
        });
    return new MappedRun(file, file.byteSize() / NARROW_BYTES);
  }

  /**
   * Copies bytes of the run as a file has them, and returns their number.
   *
   * @param from a multiple of 8, like the length of the buffer
   */
  public int copyTo(byte[] buffer, long from) {
    int length = (int) Math.min(buffer.length, file.byteSize() - from);
    MemorySegment target = MemorySegment.ofArray(buffer);
    MemorySegment.copy(file, from, target, 0, length);
    long end =
        rowIdOffset == 0
            ? 0
            : Math.min(entries, Math.ceilDiv(from + length - Long.BYTES, entryBytes));
    for (long entry = Math.ceilDiv(from - Long.BYTES, entryBytes); entry < end; entry++) {
      target.set(LONG, entry * entryBytes + Long.BYTES - from, rowId(entry));
    }
    return length;
  }

  @Override
  public long entries() {
    return entries;
  }

  @Override
  long head(long entry) {
    return file.get(LONG, entry * entryBytes);
  }

  @Override
  long rowId(long entry) {
    return file.get(LONG, entry * entryBytes + Long.BYTES) + rowIdOffset;
  }

  private long restEnd(long entry) {
    return entry < 0 || entryBytes == NARROW_BYTES
        ? 0
        : file.get(LONG, entry * entryBytes + NARROW_BYTES);
  }

  @Override
  void load(long entry, EncodedKey key) {
    long start = restEnd(entry - 1);
    int length = (int) (restEnd(entry) - start);
    byte[] rest = key.setWithBuffer(head(entry), length);
    if (length > 0) {
      MemorySegment.copy(
          file, ValueLayout.JAVA_BYTE, entries * entryBytes + start, rest, 0, length);
    }
  }

  @Override
  long seek(EncodedKey target, EncodedKey scratch) {
    long fence = fences.seek(target, scratch);
    if (fence == 0 || fence == fences.entries()) {
      return fence == 0 ? 0 : entries;
    }
    long end = Math.min(entries, fence * PAGE_ENTRIES);
    return searchPage((fence - 1) * PAGE_ENTRIES, end, target, scratch);
  }

  /**
   * Like {@link #search}, but first compares the heads of evenly spaced entries. Their cache misses
   * overlap, while each step of a binary search waits for the one before.
   */
  private long searchPage(long from, long to, EncodedKey target, EncodedKey scratch) {
    long wanted = target.head + Long.MIN_VALUE; // Heads are unsigned.
    long less = 0;
    long notGreater = 0;
    for (long entry = from + PROBE_ENTRIES; entry < to; entry += PROBE_ENTRIES) {
      long head = head(entry) + Long.MIN_VALUE;
      less += head < wanted ? 1 : 0;
      notGreater += head <= wanted ? 1 : 0;
    }
    long end = Math.min(to, from + (notGreater + 1) * PROBE_ENTRIES);
    return search(from + less * PROBE_ENTRIES, end, target, scratch);
  }

  @Override
  long[] entriesBefore(long[] heads) {
    long[] positions = fences.entriesBefore(heads);
    for (int i = 0; i < positions.length; i++) {
      positions[i] = Math.min(entries - 1, positions[i] * PAGE_ENTRIES);
    }
    advanceAll(positions, heads, PAGE_ENTRIES);
    return positions;
  }

  /** The size of its file. */
  public long fileBytes() {
    return file.byteSize();
  }

  @Override
  long restBytes() {
    return file.byteSize() - entries * entryBytes;
  }

  @Override
  long memoryBytes() {
    return fences.memoryBytes();
  }
}
