package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;

/**
 * The keys of a table's rows in order: a log-structured merge tree (O'Neil et al., 1996) whose
 * write buffer is the table itself. Thread-safe.
 *
 * <p>Row ids ascend with commits and the key of a row version never changes, so the index is
 * complete up to some row id. Commits do not touch it. There are three parts:
 *
 * <ol>
 *   <li>the oldest rows, in runs in files;
 *   <li>newer rows, in runs in the heap;
 *   <li>the newest rows, which are not sorted yet. The next reader sorts them into a run, unless
 *       {@link #maintain} does so first.
 * </ol>
 *
 * <p>Readers merge only small runs. {@link #maintain} merges the large ones without a lock. Every
 * merge drops dead row versions.
 */
public final class OrderedIndex {
  /** Runs from this size on are left to {@link #maintain}. */
  private static final int LARGE_ENTRIES = 1 << 13;

  /** A smaller run is merged with the next one, because each run costs every reader a search. */
  private static final int SMALL_ENTRIES = 64;

  /** With more runs than this a reader merges large ones too, because nobody else does. */
  private static final int MAX_HEAP_RUNS = 48;

  /** An index that nobody reads is merged when it has more runs than this. */
  private static final int MAX_UNREAD_RUNS = 8;

  /** Runs in the heap are not merged beyond this size. */
  private static final long MAX_RUN_BYTES = 1L << 30;

  /** With a smaller share of dead entries, a merge does not look up every row. */
  private static final double MIN_DEAD_SHARE = 1.0 / 32;

  private final IndexedRows rows;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile State state = State.of(KeyRuns.NONE, List.of(), 1);
  private volatile boolean read;
  private final LongAdder upkeepNanos = new LongAdder();

  /**
   * The runs at one moment.
   *
   * @param below the runs have all live rows with smaller ids
   * @param all the runs in files, then those in the heap
   */
  private record State(
      KeyRuns files, List<KeyRun> heap, long below, List<KeyRun> all, long memoryBytes) {
    static State of(KeyRuns files, List<KeyRun> heap, long below) {
      List<KeyRun> all = new ArrayList<>(files.all());
      all.addAll(heap);
      long bytes = 0;
      for (KeyRun run : all) {
        bytes += run.memoryBytes();
      }
      return new State(files, heap, below, all, bytes);
    }
  }

  OrderedIndex(IndexedRows rows) {
    this.rows = rows;
  }

  /** The runs of all rows that readers can see. The caller must hold a snapshot. */
  List<KeyRun> runs() {
    if (state.below < rows.below()) {
      sortNewRows();
    }
    return sortedRuns();
  }

  /** The runs as they are, without the {@link #unsortedRows}. */
  List<KeyRun> sortedRuns() {
    if (!read) {
      read = true;
    }
    return state.all;
  }

  /** Whether the runs were read since the last call. */
  public boolean takeReadMark() {
    boolean marked = read;
    read = false;
    return marked;
  }

  /** The number of row ids that the next reader has to sort. */
  public long unsortedRows() {
    return Math.max(0, rows.below() - state.below);
  }

  /** Sorts the rows that are in no run yet. The caller must hold a snapshot. */
  public void sortNewRows() {
    lock.lock();
    try {
      State before = state;
      long below = rows.below();
      if (below <= before.below) {
        return;
      }
      if (!rows.fitInMemory(rows.count(before.below, below))) {
        moveToFiles(below);
        return;
      }
      KeyRunBuilder builder = new KeyRunBuilder(null, rows.sortBytes());
      rows.addKeys(before.below, below, builder);
      List<KeyRun> heap = new ArrayList<>(before.heap);
      heap.addAll(builder.finishInHeap());
      mergeSmallRuns(heap);
      state = State.of(before.files, heap, below);
    } catch (IOException e) {
      throw DiskFailure.of("cannot sort the keys of an index", e);
    } finally {
      lock.unlock();
    }
    rows.resized();
  }

  /** Whether a reader waits for {@link #sortNewRows}. */
  public boolean isAwaited() {
    return lock.hasQueuedThreads();
  }

  private void mergeSmallRuns(List<KeyRun> heap) {
    List<KeyRun> small = heap.subList(heap.size() > MAX_HEAP_RUNS ? 0 : large(heap), heap.size());
    int from = KeyRuns.firstOfSmall(small);
    if (small.size() > 1 && small.get(small.size() - 2).entries() < SMALL_ENTRIES) {
      from = Math.min(from, small.size() - 2);
    }
    List<KeyRun> merged = withinLimit(small.subList(from, small.size()), MAX_RUN_BYTES);
    if (merged.size() > 1) {
      KeyRun run = merge(merged);
      merged.clear();
      heap.add(run);
    }
  }

  /** The number of runs up to the last large one. */
  private static int large(List<KeyRun> heap) {
    int count = heap.size();
    while (count > 0 && heap.get(count - 1).entries() < LARGE_ENTRIES) {
      count--;
    }
    return count;
  }

  /** The last of some runs that together fit in one. */
  private static List<KeyRun> withinLimit(List<KeyRun> runs, long maxBytes) {
    int from = runs.size();
    for (long bytes = 0; from > 0; from--) {
      bytes += runs.get(from - 1).memoryBytes();
      if (bytes > maxBytes) {
        break;
      }
    }
    return runs.subList(from, runs.size());
  }

  private KeyRun merge(List<KeyRun> runs) {
    LongPredicate alive = rowId -> !rows.isDead(rowId);
    boolean clean = true;
    for (KeyRun run : runs) {
      clean = clean && run.unwantedShare(alive) < MIN_DEAD_SHARE;
    }
    return HeapRun.merge(runs, clean ? rowId -> true : alive);
  }

  /**
   * Merges the large runs in the heap that are due, and rewrites those with many dead entries.
   * Readers and commits continue meanwhile.
   */
  public void maintain() {
    maintain(MAX_RUN_BYTES);
  }

  /** The same, but it makes no run that is larger than a size. */
  public void maintain(long maxRunBytes) {
    List<KeyRun> heap = state.heap;
    List<KeyRun> large = heap.subList(0, large(heap));
    int dead = KeyRuns.firstOfDead(large, rowId -> !rows.isDead(rowId));
    List<KeyRun> due =
        withinLimit(
            large.subList(Math.min(KeyRuns.firstOfSmall(large), dead), large.size()), maxRunBytes);
    if (due.size() > 1 || (due.size() == 1 && dead == large.size() - 1)) {
      replace(due, merge(due));
    }
  }

  /**
   * Whether an index that nobody reads should be merged all the same: the heap has many runs, or
   * two entries for each live row.
   */
  public boolean isBloated(long liveRows) {
    List<KeyRun> heap = state.heap;
    return heap.size() > MAX_UNREAD_RUNS
        || heap.stream().mapToLong(KeyRun::entries).sum() > 2 * liveRows;
  }

  /** Whether readers will soon have to merge large runs themselves. */
  public boolean hasManyRuns() {
    return state.heap.size() > MAX_HEAP_RUNS / 2;
  }

  /** Gives a hash table to each run in the heap whose keys are looked up often. */
  public void hashBusyRuns() {
    for (KeyRun run : state.heap) {
      if (run.wantsHashing() && rows.fitInMemory(run.entries())) {
        run.hashKeys();
        replace(List.of(run), run); // Counts its memory.
      }
    }
  }

  /** Replaces consecutive runs, unless others have replaced some of them. */
  private void replace(List<KeyRun> old, KeyRun merged) {
    lock.lock();
    try {
      List<KeyRun> heap = new ArrayList<>(state.heap);
      int at = Collections.indexOfSubList(heap, old);
      if (at >= 0) {
        heap.subList(at, at + old.size()).clear();
        heap.add(at, merged);
        state = State.of(state.files, heap, state.below);
      }
    } finally {
      lock.unlock();
    }
    rows.resized();
  }

  /** The runs in files. */
  public KeyRuns files() {
    return state.files;
  }

  /**
   * Writes the keys of the rows with ids less than {@code below} to files, merges those that are
   * due, and frees the heap. The caller must keep the rows from being removed meanwhile.
   */
  public void moveToFiles(long below) {
    KeyRuns before = state.files;
    if (below >= before.below()) {
      try {
        adopt(before.with(Objects.requireNonNull(rows.files()), rows, below));
      } catch (IOException e) {
        throw DiskFailure.of("cannot write keys to a temporary file", e);
      }
    }
  }

  /** Sorts the keys in files again from the rows that remain. The caller must hold a snapshot. */
  public void rewriteFiles() {
    KeyRuns before = state.files;
    if (!before.all().isEmpty()) {
      try {
        adopt(KeyRuns.NONE.with(Objects.requireNonNull(rows.files()), rows, before.below()));
      } catch (IOException e) {
        throw DiskFailure.of("cannot write keys to a temporary file", e);
      }
    }
  }

  /**
   * Adds the sorted keys of the rows with ids in {@code [first, below)}, which are the newest. It
   * merges nothing, so it is quick after {@link #moveToFiles}.
   */
  public void append(MappedRun run, long first, long below) {
    try {
      List<MappedRun> runs =
          state.files.extended(Objects.requireNonNull(rows.files()), rows, first);
      if (run.entries() > 0) {
        runs.add(run);
      }
      adopt(new KeyRuns(runs, below));
    } catch (IOException e) {
      throw DiskFailure.of("cannot write keys to a temporary file", e);
    }
  }

  /** Takes runs in files, unless the present ones cover more rows. */
  public void adopt(KeyRuns files) {
    lock.lock();
    try {
      if (files.below() > state.files.below()) {
        state = State.of(files, List.of(), files.below());
      } else if (files.below() == state.files.below()) {
        state = State.of(files, state.heap, state.below);
      }
    } finally {
      lock.unlock();
    }
    rows.resized();
  }

  /** The number of entries in some ranges, dead and invisible ones included. */
  public long count(List<KeyRange> ranges) {
    EncodedKey scratch = new EncodedKey();
    List<KeyRun> runs = runs();
    long count = 0;
    for (KeyRange range : ranges) {
      EncodedKey from = range.from();
      EncodedKey to = range.to();
      for (KeyRun run : runs) {
        long first = run.seek(from, scratch);
        count += run.seekFrom(first, to, scratch) - first;
      }
    }
    return count;
  }

  /** Counts time that a background task has spent on sorting and merging. */
  public void addUpkeep(long nanos) {
    upkeepNanos.add(nanos);
  }

  /** Its entries, dead ones included, its bytes in the heap and in files, and its upkeep. */
  public DerivedIndexInfo info() {
    State now = state;
    long entries = now.all.stream().mapToLong(KeyRun::entries).sum();
    long fileBytes = now.files.all().stream().mapToLong(MappedRun::fileBytes).sum();
    return new DerivedIndexInfo(
        entries, now.memoryBytes + fileBytes, "ready", null, null, upkeepNanos.sum());
  }

  /** Bytes of the heap. */
  public long memoryBytes() {
    return state.memoryBytes;
  }

  long end(long rowId) {
    return rows.end(rowId);
  }

  boolean isDead(long rowId) {
    return rows.isDead(rowId);
  }
}
