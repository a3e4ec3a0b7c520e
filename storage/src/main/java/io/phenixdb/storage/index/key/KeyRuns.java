package io.phenixdb.storage.index.key;

import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The on-disk part of an index: every row with an id less than {@link #below}. Immutable.
 *
 * @param all the runs, from the oldest rows to the newest
 */
public record KeyRuns(List<MappedRun> all, long below) {
  /** Nothing in files. */
  public static final KeyRuns NONE = new KeyRuns(List.of(), 0);

  /** Runs are merged until each is this many times larger than all newer ones together. */
  private static final int GROWTH = 4;

  /** So many runs of like size are merged where each key can be in only one of them. */
  private static final int LIKE_RUNS = 8;

  /** A run with this share of dead entries is worth rewriting. */
  static final double MAX_DEAD_SHARE = 0.25;

  public KeyRuns {
    all = List.copyOf(all);
  }

  /** These runs and the keys of the newer rows with ids less than {@code newBelow}. */
  KeyRuns with(ScratchFiles files, IndexedRows rows, long newBelow) throws IOException {
    List<MappedRun> runs = extended(files, rows, newBelow);
    LongPredicate alive = rowId -> !rows.isDead(rowId);
    int from = MappedRun.ascend(runs) ? firstOfLike(runs) : firstOfSmall(runs);
    List<MappedRun> merged = runs.subList(Math.min(from, firstOfDead(runs, alive)), runs.size());
    if (!merged.isEmpty()) {
      MappedRun run =
          MappedRun.ascend(merged) && firstOfDead(merged, alive) == merged.size()
              ? MappedRun.concatenate(files, merged)
              : MappedRun.merge(files, merged, new MemoizedRowFilter(alive, newBelow));
      merged.clear();
      runs.add(run);
    }
    runs.removeIf(run -> run.entries() == 0);
    return new KeyRuns(runs, newBelow);
  }

  /** These runs, and unmerged ones for the newer rows with ids less than {@code newBelow}. */
  List<MappedRun> extended(ScratchFiles files, IndexedRows rows, long newBelow) throws IOException {
    KeyRunBuilder builder = new KeyRunBuilder(files, rows.sortBytes());
    if (newBelow > below) {
      rows.addKeys(below, newBelow, builder);
    }
    List<MappedRun> runs = new ArrayList<>(all);
    runs.addAll(builder.finishInFiles());
    return runs;
  }

  /** The first run that is too small for the newer ones behind it, or the number of runs. */
  static int firstOfSmall(List<? extends KeyRun> runs) {
    int from = runs.size();
    long newerEntries = 0;
    for (int i = runs.size() - 1; i >= 0; i--) {
      if (runs.get(i).entries() < GROWTH * newerEntries) {
        from = i;
      }
      newerEntries += runs.get(i).entries();
    }
    return from;
  }

  /** The first run with too many dead entries, or the number of runs. */
  static int firstOfDead(List<? extends KeyRun> runs, LongPredicate alive) {
    int first = 0;
    while (first < runs.size() && runs.get(first).unwantedShare(alive) < MAX_DEAD_SHARE) {
      first++;
    }
    return first;
  }

  /**
   * Where keys ascend from run to run, a search rejects all runs but one at once. Such runs are
   * merged late: each row is copied once while the index grows {@value #LIKE_RUNS} times.
   */
  private static int firstOfLike(List<MappedRun> all) {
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

  /** An accepted row whose key is the content of the encoder, or 0. */
  long find(KeyEncoder prefix, LongPredicate accepts) {
    return find(all, prefix, true, accepts);
  }

  /** {@link KeyRun#find} in some runs, from the last to the first. */
  static long find(
      List<? extends KeyRun> runs, KeyEncoder prefix, boolean wholeKey, LongPredicate accepts) {
    for (int i = runs.size() - 1; i >= 0; i--) {
      long rowId = runs.get(i).find(prefix, wholeKey, accepts);
      if (rowId != 0) {
        return rowId;
      }
    }
    return 0;
  }

  /** Reports each row whose key another row in these runs has too, and rarely others. */
  public void forEachRepeated(LongConsumer rowIds) {
    long previousHash = 0;
    long previousRowId = 0;
    for (RunMerge merge = RunMerge.ofAll(all); merge.next(); ) {
      long hash = merge.key().hash();
      if (previousRowId != 0 && hash == previousHash) {
        rowIds.accept(previousRowId);
        rowIds.accept(merge.rowId());
      }
      previousHash = hash;
      previousRowId = merge.rowId();
    }
  }
}
