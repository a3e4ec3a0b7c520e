package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A sorted run in a mapped file, as docs/formats/keys.md specifies it. The heap holds one key of
 * every {@value #PAGE_ENTRIES}, so a search touches few pages of the file.
 */
public final class MappedRun extends KeyRun {
  private static final int PAGE_ENTRIES = 256;

  /** The distance between the entries at which the search of a page looks first. */
  private static final int PROBE_ENTRIES = 16;

  private final MemorySegment file;
  private final Layout layout;
  private final RunEntries stored;

  /** The first key of each page, and the last key of the run. */
  private final HeapRun fences;

  /**
   * What a reader has to know about a file.
   *
   * @param packed whether it has {@link PackedEntries}
   * @param rowIdOffset is added to the row ids in the file
   */
  public record Layout(long entries, boolean packed, long rowIdOffset) {}

  /** A run over the {@link #content} of one that this process or another one has written. */
  public MappedRun(MemorySegment file, Layout layout) {
    long entries = layout.entries;
    this.file = file;
    this.layout = layout;
    this.stored = layout.packed ? new PackedEntries(file, entries) : new RunEntries.Plain(file);
    HeapRun.Writer firstKeys = new HeapRun.Writer((int) (entries / PAGE_ENTRIES) + 2, 0);
    EncodedKey key = new EncodedKey();
    for (long entry = 0; entries > 0 && entry < entries + PAGE_ENTRIES; entry += PAGE_ENTRIES) {
      stored.load(Math.min(entry, entries - 1), key);
      firstKeys.add(key, 0);
    }
    this.fences = firstKeys.finish();
  }

  private MappedRun(MappedRun run, long rowIdOffset) {
    this.file = run.file;
    this.layout = new Layout(run.entries(), run.layout.packed, rowIdOffset);
    this.stored = run.stored;
    this.fences = run.fences;
  }

  /** The same keys for rows whose ids are larger by an offset. O(1). */
  public MappedRun shifted(long offset) {
    return new MappedRun(this, layout.rowIdOffset + offset);
  }

  /**
   * Merges runs into a file.
   *
   * @param keep whether a row is wanted; it must always give the same answer for a row
   */
  static MappedRun merge(ScratchFiles files, List<? extends KeyRun> runs, LongPredicate keep)
      throws IOException {
    boolean packed = runs.stream().anyMatch(run -> run.restBytes() > 0);
    long[] count = new long[1];
    MemorySegment file =
        files.write(out -> {
          RunMerge merge = RunMerge.ofAll(runs);
          count[0] = packed ? writePacked(merge, keep, out) : writePlain(merge, keep, out);
        });
    return new MappedRun(file, new Layout(count[0], packed, 0));
  }

  private static long writePlain(RunMerge merge, LongPredicate keep, ScratchFiles.Output out)
      throws IOException {
    long count = 0;
    while (merge.next()) {
      long rowId = merge.rowId();
      if (keep.test(rowId)) {
        count++;
        out.putLong(merge.key().head);
        out.putLong(rowId);
      }
    }
    return count;
  }

  private static long writePacked(RunMerge merge, LongPredicate keep, ScratchFiles.Output out)
      throws IOException {
    PackedEntriesWriter writer = new PackedEntriesWriter(out);
    while (merge.next()) {
      long rowId = merge.rowId();
      if (keep.test(rowId)) {
        writer.add(merge.key(), rowId);
      }
    }
    return writer.finish();
  }

  /** Whether all keys of each run are less than those of the next, as with generated ids. */
  static boolean ascend(List<MappedRun> runs) {
    for (int i = 0; i < runs.size(); i++) {
      MappedRun run = runs.get(i);
      if (run.entries() == 0
          || run.layout.packed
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
      return new MappedRun(MemorySegment.NULL, new Layout(0, false, 0));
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
          for (MappedRun run : runs) {
            for (long entry = 0; entry < run.entries(); entry++) {
              out.putLong(run.head(entry));
              out.putLong(run.rowId(entry));
            }
          }
        });
    long entries = file.byteSize() / RunEntries.Plain.ENTRY_BYTES;
    return new MappedRun(file, new Layout(entries, false, 0));
  }

  /** The bytes of its file, which stay mapped while this segment is referenced. */
  public MemorySegment content() {
    return file;
  }

  public Layout layout() {
    return layout;
  }

  @Override
  public long entries() {
    return layout.entries;
  }

  @Override
  long head(long entry) {
    return stored.head(entry);
  }

  @Override
  long rowId(long entry) {
    return stored.rowId(entry) + layout.rowIdOffset;
  }

  @Override
  void load(long entry, EncodedKey key) {
    stored.load(entry, key);
  }

  @Override
  long seek(EncodedKey target, EncodedKey scratch) {
    long fence = fences.seek(target, scratch);
    if (fence == 0 || fence == fences.entries()) {
      return fence == 0 ? 0 : entries();
    }
    long end = Math.min(entries(), fence * PAGE_ENTRIES);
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
      positions[i] = Math.min(entries() - 1, positions[i] * PAGE_ENTRIES);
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
    return stored.restBytes();
  }

  @Override
  long memoryBytes() {
    return fences.memoryBytes();
  }
}
