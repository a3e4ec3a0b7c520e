package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sorts keys into runs of a bounded size, which stay in the heap or go to files. Confined to one
 * thread.
 */
public final class KeyRunBuilder {
  private static final int MIN_ENTRIES = 1 << 12;
  private static final int MAX_ENTRIES = 1 << 20;
  private static final int MAX_REST_BYTES = 1 << 26;

  /** The memory of an entry before, during and after the sort, without the rest of its key. */
  private static final int SORTING_BYTES = 64;

  private final @Nullable ScratchFiles files;
  private final int maxEntries;
  private final long maxRestBytes;
  private final List<HeapRun> inHeap = new ArrayList<>(1);
  private final List<MappedRun> inFiles = new ArrayList<>(0);
  private HeapRun.Writer pending = new HeapRun.Writer(0, 0);

  /**
   * A builder without entries.
   *
   * @param files where the runs go, or null for the heap
   * @param sortBytes about how much memory sorting may take
   */
  public KeyRunBuilder(@Nullable ScratchFiles files, long sortBytes) {
    this.files = files;
    this.maxEntries = Math.clamp(sortBytes / SORTING_BYTES, MIN_ENTRIES, MAX_ENTRIES);
    this.maxRestBytes = Math.clamp(sortBytes / 4, MIN_ENTRIES, MAX_REST_BYTES);
  }

  /** Adds an entry whose key is the content of an encoder. */
  public void add(KeyEncoder key, long rowId) throws IOException {
    pending.add(key.key(), rowId);
    if (pending.count() == maxEntries || pending.restBytes() > maxRestBytes) {
      int entries = pending.count();
      flush();
      pending = new HeapRun.Writer(entries, 0); // The next run is likely to be as large.
    }
  }

  private void flush() throws IOException {
    if (pending.count() > 0) {
      HeapRun run = KeySorter.sort(pending);
      pending = new HeapRun.Writer(0, 0);
      if (files == null) {
        inHeap.add(run);
      } else {
        inFiles.add(MappedRun.merge(files, List.of(run), rowId -> true));
      }
    }
  }

  /** The runs of a builder without files. */
  List<HeapRun> finishInHeap() throws IOException {
    flush();
    return inHeap;
  }

  /** The runs of a builder with files. */
  List<MappedRun> finishInFiles() throws IOException {
    flush();
    return inFiles;
  }

  /** All entries of a builder with files as one run. */
  public MappedRun finishAsOne() throws IOException {
    return MappedRun.union(Objects.requireNonNull(files), finishInFiles());
  }
}
