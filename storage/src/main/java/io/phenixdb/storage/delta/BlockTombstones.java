package io.phenixdb.storage.delta;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones of a block: the end timestamps of its rows. One writer, readers without locks; a
 * reader may rely on ends that were published before it learnt its snapshot.
 *
 * <p>Rows that ended together cost a bit each: a block keeps the end that most of them share and a
 * list of the others; an array of all comes only where very many differ. When the list is full,
 * rows that no snapshot can see are removed from it, because their timestamps no longer matter.
 */
public final class BlockTombstones {
  /** The end timestamp of a live row. */
  public static final long NO_END = Long.MAX_VALUE;

  /** The end of rows that no snapshot sees. */
  private static final long LONG_AGO = 1;

  private static final int MIN_LISTED = 32;
  private static final int MAX_LISTED = 256;
  private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

  private final int rows;

  /**
   * A bit a row: whether it has ended. Written last, so that a reader who sees it finds the end.
   */
  private volatile long @Nullable [] ended;

  private volatile @Nullable Form form;
  private volatile long @Nullable [] each;
  private volatile int count;

  /** No row ends later. Written before {@link #count}. */
  private long lastEnd;

  /** Nothing has ended yet in a block of this many rows. */
  public BlockTombstones(int rows) {
    this.rows = rows;
  }

  /** Ends of which most are alike; replaced when there is no more room for others. */
  private static final class Form {

    /** A bit a row: whether it ended long ago. Never changed. */
    final long[] gone;

    /** When all of the others ended that are not listed. */
    final long common;

    final short[] positions;
    final long[] ends;
    int listed;

    Form(long[] gone, long common, int room) {
      this.gone = gone;
      this.common = common;
      this.positions = new short[room];
      this.ends = new long[room];
    }

    /** The end of a row that has ended. */
    long end(int position) {
      int word = position >>> 6;
      if (gone.length > 0 && (gone[word] & 1L << position) != 0) {
        return LONG_AGO;
      }
      for (int i = listed - 1; i >= 0; i--) {
        if (positions[i] == position) {
          return ends[i];
        }
      }
      return common;
    }

    boolean takes(long end) {
      return end == common || listed < positions.length;
    }

    void list(int position, long end) {
      if (end != common) {
        positions[listed] = (short) position;
        ends[listed++] = end;
      }
    }
  }

  /** Rows that have ended. */
  public int count() {
    return count;
  }

  /** Whether all rows have ended for a snapshot. */
  public boolean haveAllEnded(long snapshot) {
    return count == rows && lastEnd <= snapshot;
  }

  /** When a row ends. */
  public long end(int position) {
    long[] all = each;
    if (all != null) {
      return all[position];
    }
    long[] bits = ended;
    if (bits == null || ((long) WORDS.getAcquire(bits, position >>> 6) & 1L << position) == 0) {
      return NO_END;
    }
    return Objects.requireNonNull(form).end(position);
  }

  /**
   * Puts the rows in {@code [from, to)} that end after a snapshot into an array, and counts them.
   */
  public int standing(long snapshot, int from, int to, int[] positions) {
    long[] bits = each == null ? ended : null;
    long[] gone = form instanceof Form current ? current.gone : new long[0];
    int found = 0;
    for (int row = from; row < to; ) {
      if (gone.length > 0 && gone[row >>> 6] == -1 && snapshot >= LONG_AGO) {
        row = (row | 63) + 1;
        continue;
      }
      long doubtful = bits == null ? -1 : (long) WORDS.getAcquire(bits, row >>> 6);
      for (int limit = Math.min(to, (row | 63) + 1); row < limit; row++) {
        if ((doubtful & 1L << row) == 0 || snapshot < end(row)) {
          positions[found++] = row;
        }
      }
    }
    return found;
  }

  /**
   * Ends a row; false when it had an end already. Writer only.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  public boolean mark(int position, long end, long oldest) {
    if (end(position) != NO_END) {
      return false;
    }
    lastEnd = Math.max(lastEnd, end);
    long[] all = each;
    if (all == null) {
      Form current = form;
      if (current == null) {
        current = new Form(new long[0], end, 0);
        form = current;
        ended = new long[(rows + 63) / 64];
      } else if (!current.takes(end)) {
        current = withRoomFor(end, oldest);
      }
      if (current != null) {
        current.list(position, end);
        long[] bits = Objects.requireNonNull(ended);
        WORDS.setRelease(bits, position >>> 6, bits[position >>> 6] | 1L << position);
        count++;
        return true;
      }
      all = toArray();
      each = all;
    }
    all[position] = end;
    count++;
    return true;
  }

  /** Arranges the ends again for another one; null when too many of them differ. */
  private @Nullable Form withRoomFor(long end, long oldest) {
    Form old = Objects.requireNonNull(form);
    long[] usual = Objects.requireNonNull(ended).clone(); // Those that ended at the common time.
    long[] gone = old.gone.length == 0 ? new long[usual.length] : old.gone.clone();
    int recent = 0;
    int same = 0;
    for (int i = 0; i < old.listed; i++) {
      int word = old.positions[i] >>> 6;
      long bit = 1L << old.positions[i];
      usual[word] &= ~bit;
      if (old.ends[i] <= oldest) {
        gone[word] |= bit;
      } else {
        recent++;
        same += old.ends[i] == end ? 1 : 0;
      }
    }
    int usualCount = 0;
    for (int word = 0; word < usual.length; word++) {
      usual[word] &= ~gone[word];
      if (old.common <= oldest) {
        gone[word] |= usual[word];
        usual[word] = 0;
      }
      usualCount += Long.bitCount(usual[word]);
    }
    int others = recent + usualCount - Math.max(same, usualCount);
    if (others >= MAX_LISTED) {
      return null;
    }
    long common = usualCount > same ? old.common : end;
    Form next = new Form(gone, common, Math.max(MIN_LISTED, 2 * others));
    for (int i = 0; i < old.listed; i++) {
      if (old.ends[i] > oldest) {
        next.list(old.positions[i], old.ends[i]);
      }
    }
    for (int word = 0; common != old.common && word < usual.length; word++) {
      for (long rest = usual[word]; rest != 0; rest &= rest - 1) {
        next.list((word << 6) + Long.numberOfTrailingZeros(rest), old.common);
      }
    }
    form = next;
    return next;
  }

  private long[] toArray() {
    long[] all = new long[rows];
    Arrays.setAll(all, this::end);
    return all;
  }

  /** Takes an end back: the writer of private rows undoes its own work. Writer only. */
  public void reopen(int position) {
    assert end(position) != NO_END : position;
    count--;
    long[] all = each;
    if (all != null) {
      all[position] = NO_END;
      return;
    }
    Form current = Objects.requireNonNull(form);
    for (int i = current.listed - 1; i >= 0; i--) {
      if (current.positions[i] == position) {
        int last = --current.listed;
        current.positions[i] = current.positions[last];
        current.ends[i] = current.ends[last];
      }
    }
    Objects.requireNonNull(ended)[position >>> 6] &= ~(1L << position);
  }

  /** Bytes held in memory. */
  public long memoryBytes() {
    long[] all = each;
    if (all != null) {
      return 8L * all.length;
    }
    Form current = form;
    return current == null
        ? 0
        : 8L * ((rows + 63) / 64 + current.gone.length) + 10L * current.positions.length;
  }
}
