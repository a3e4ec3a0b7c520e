package io.phenixdb.storage.index.vector;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A map from row ids to numbers, neither of which is negative. Row ids are dense, so it is a radix
 * tree of three levels, which also gives the rows in the order of their table. One writer at a
 * time, any number of readers.
 */
public final class RowNumbers {
  private static final int BITS = 8;
  private static final int FANOUT = 1 << BITS;
  private static final int MASK = FANOUT - 1;

  /** A leaf has each number plus one, and then the count of its rows. */
  private volatile int[][][] root = {};

  /** Written without a fence, which would keep the cache misses of a bulk load from overlapping. */
  private final AtomicLong size = new AtomicLong();

  private volatile long arrays;

  private int @Nullable [] leaf(long rowId) {
    int[][][] branches = root;
    long branch = rowId >>> 2 * BITS;
    int[][] leaves = branch < branches.length ? branches[(int) branch] : null;
    return leaves == null ? null : leaves[(int) rowId >> BITS & MASK];
  }

  /** The number of a row, or -1. */
  public int find(long rowId) {
    int[] leaf = leaf(rowId);
    int number = leaf == null ? -1 : leaf[(int) rowId & MASK] - 1;
    VarHandle.acquireFence();
    return number;
  }

  /** Adds a row or replaces its number. A reader that finds it sees all earlier writes. */
  public void put(long rowId, int number) {
    int[] leaf = leaf(rowId);
    if (leaf == null) {
      leaf = addLeaf(rowId);
    }
    if (leaf[(int) rowId & MASK] == 0) {
      leaf[FANOUT]++;
      size.setRelease(size.getPlain() + 1);
    }
    VarHandle.releaseFence();
    leaf[(int) rowId & MASK] = number + 1;
  }

  private int[] addLeaf(long rowId) {
    int branch = Math.toIntExact(rowId >>> 2 * BITS);
    if (branch >= root.length) {
      root = Arrays.copyOf(root, branch + branch / 2 + 1);
    }
    if (root[branch] == null) {
      root[branch] = new int[FANOUT][];
      arrays++;
    }
    int[] leaf = new int[FANOUT + 1];
    root[branch][(int) rowId >> BITS & MASK] = leaf;
    arrays++;
    return leaf;
  }

  /** Removes a row if it is there. */
  public void remove(long rowId) {
    int[] leaf = leaf(rowId);
    if (leaf == null || leaf[(int) rowId & MASK] == 0) {
      return;
    }
    leaf[(int) rowId & MASK] = 0;
    size.setRelease(size.getPlain() - 1);
    if (--leaf[FANOUT] == 0) {
      int branch = (int) (rowId >>> 2 * BITS);
      root[branch][(int) rowId >> BITS & MASK] = null;
      arrays--;
      if (Arrays.stream(root[branch]).allMatch(Objects::isNull)) {
        root[branch] = null;
        arrays--;
      }
    }
  }

  /** The smallest row id that is at least {@code from}, or -1. */
  private long next(long from) {
    int[][][] branches = root;
    for (long rowId = from; rowId >>> 2 * BITS < branches.length; rowId++) {
      int[][] leaves = branches[(int) (rowId >>> 2 * BITS)];
      int[] leaf = leaves == null ? null : leaves[(int) rowId >> BITS & MASK];
      if (leaf == null) {
        rowId |= leaves == null ? FANOUT * FANOUT - 1 : MASK;
      } else if (leaf[(int) rowId & MASK] != 0) {
        return rowId;
      }
    }
    return -1;
  }

  /** The row ids from one on, ascending. */
  public LongStream rowIds(long from) {
    return LongStream.iterate(next(from), rowId -> rowId >= 0, rowId -> next(rowId + 1));
  }

  public long size() {
    return size.get();
  }

  public long memoryBytes() {
    return Integer.BYTES * (root.length + arrays * (FANOUT + 6));
  }

  /** Gives the row ids that another map lacks, ascending. The consumer may change both maps. */
  public void forEachMissingIn(RowNumbers other, LongConsumer consumer) {
    int[] none = new int[FANOUT];
    for (long first = next(0); first >= 0; first = next((first | MASK) + 1)) {
      int[] own = Objects.requireNonNullElse(leaf(first), none);
      int[] others = Objects.requireNonNullElse(other.leaf(first), none);
      for (int i = 0; i < FANOUT; i++) {
        if (own[i] != 0 && others[i] == 0) {
          consumer.accept(first & ~MASK | i);
        }
      }
    }
  }
}
