package io.phenixdb.storage.key;

import io.phenixdb.storage.file.ScratchFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a key index that lies in files: every row with an id below {@link #below}, in runs
 * from the oldest rows to the newest. Immutable.
 */
public final class KeyRuns {
  /** Nothing in files. */
  public static final KeyRuns NONE = new KeyRuns(List.of(), 0, Long.MIN_VALUE);

  /** Runs are merged until each is so many times larger than all newer ones together. */
  private static final int GROWTH = 4;

  /** So many runs of like size are merged where each key can be in one of them alone. */
  private static final int LIKE_RUNS = 8;

  private final List<KeyRun> runs;
  private final long below;
  private final long maxKey;
  private final long memoryBytes;

  private KeyRuns(List<KeyRun> runs, long below, long maxKey) {
    this.runs = runs;
    this.below = below;
    this.maxKey = maxKey;
    this.memoryBytes = runs.stream().mapToLong(KeyRun::memoryBytes).sum();
  }

  /** Runs that were kept, as they were then. */
  public static KeyRuns of(List<KeyRun> runs, long below, long maxKey) {
    return new KeyRuns(List.copyOf(runs), below, maxKey);
  }

  /** The runs, from the oldest rows to the newest. */
  public List<KeyRun> all() {
    return runs;
  }

  /** Rows with smaller ids are here; those with larger ones are in memory. */
  public long below() {
    return below;
  }

  boolean isEmpty() {
    return runs.isEmpty();
  }

  /**
   * These runs and the keys of newer rows.
   *
   * @param newBelow what {@link #below} is then
   * @param keep rows that are wanted where runs are merged; always the same answer for a row
   */
  public KeyRuns with(ScratchFiles files, KeyRunBuilder newer, long newBelow, LongPredicate keep)
      throws IOException {
    List<KeyRun> all = new ArrayList<>(runs);
    all.addAll(newer.finish());
    int from = KeyRun.ascend(all) ? firstOfLike(all) : firstOfSmall(all);
    if (from < all.size()) {
      List<KeyRun> last = all.subList(from, all.size());
      KeyRun merged = KeyRun.merge(files, List.copyOf(last), keep);
      last.clear();
      all.add(merged);
    }
    return new KeyRuns(List.copyOf(all), newBelow, Math.max(maxKey, newer.maxKey()));
  }

  private static int firstOfSmall(List<KeyRun> all) {
    int from = all.size();
    long newerEntries = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).entries() < GROWTH * newerEntries) {
        from = i;
      }
      newerEntries += all.get(i).entries();
    }
    return from;
  }

  /**
   * Where keys ascend from run to run, a search passes over all runs but one at once. So they are
   * merged late, and each row is copied once in the life of {@value #LIKE_RUNS} times as many.
   */
  private static int firstOfLike(List<KeyRun> all) {
    int from = all.size();
    int first = from;
    while (first > 0) {
      int count = first < all.size() ? 1 : 0; // All that are smaller count as one.
      for (int level = level(all.get(first - 1)); first > 0; count++) {
        if (level(all.get(first - 1)) > level) {
          break;
        }
        first--;
      }
      from = count >= LIKE_RUNS ? first : from;
    }
    return from;
  }

  /** How often its size can be divided by {@link #LIKE_RUNS}. */
  private static int level(KeyRun run) {
    return (Long.SIZE - Long.numberOfLeadingZeros(run.entries())) / 3;
  }

  /** No key that is one long was ever larger here. */
  public long maxKey() {
    return maxKey;
  }

  long find(long code, @Nullable KeyEncoder key, LongPredicate accepts) {
    for (int i = runs.size() - 1; i >= 0; i--) {
      long rowId = runs.get(i).find(code, key, accepts);
      if (rowId != 0) {
        return rowId;
      }
    }
    return 0;
  }

  void forEach(long code, @Nullable KeyEncoder key, LongConsumer consumer) {
    for (int i = runs.size() - 1; i >= 0; i--) {
      runs.get(i).forEach(code, key, consumer);
    }
  }

  void forEachEntry(KeyIndex.Entries consumer) {
    runs.forEach(run -> run.forEachEntry(consumer));
  }

  long entries() {
    return runs.stream().mapToLong(KeyRun::entries).sum();
  }

  long memoryBytes() {
    return memoryBytes;
  }
}
