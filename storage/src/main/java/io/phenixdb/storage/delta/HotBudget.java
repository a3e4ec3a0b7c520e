package io.phenixdb.storage.delta;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The memory that the newest rows of an engine may take: delta chunks, key indexes, and the rows
 * that open transactions have written. Thread-safe.
 *
 * <p>Only the growth of a write set is refused ({@link #reserve}); what is committed is in the log
 * and must get its memory ({@link #add}), so the use can exceed the limit by what was in flight.
 */
public final class HotBudget {
  /** With less of the limit in the delta than this share, freezing it is not worth it. */
  private static final int MIN_FREEZABLE_SHARE = 8;

  /**
   * The other users of the memory are notified when the use has grown by this share of the limit.
   */
  private static final int TOLD_SHARE = 64;

  private static final int KEY_SHARE = 4;

  /** New keys that take this share of what keys may take are worth a freeze. */
  private static final int FILLING_SHARE = 3;

  /** A delta that takes this share of the limit is worth a freeze. */
  private static final int DELTA_SHARE = 4;

  /**
   * With more of the limit in the delta than this share, commits of many rows wait for a freeze.
   */
  private static final int FULL_DELTA_SHARE = 2;

  private final long limitBytes;
  private final @Nullable HotShare share;
  private final AtomicLong used = new AtomicLong();
  private final AtomicLong freezable = new AtomicLong();
  private final AtomicLong keys = new AtomicLong();
  private volatile long targetBytes;
  private volatile long toldBytes;
  private volatile long keysAfterFreeze;
  private volatile Consumer<BooleanSupplier> freeze = due -> {};
  private volatile boolean canFreeze;
  private volatile Runnable freezeSoon = () -> {};
  private volatile Runnable growth = () -> {};
  private volatile BooleanSupplier pressure = () -> false;

  /** A budget of this many bytes. */
  public HotBudget(long limitBytes) {
    this(limitBytes, null);
  }

  /**
   * A budget whose limit holds for it together with those of other engines, unless {@code share} is
   * null.
   */
  public HotBudget(long limitBytes, @Nullable HotShare share) {
    this.share = share;
    this.limitBytes = limitBytes;
    this.targetBytes = limitBytes;
    if (share != null) {
      share.join(this);
    }
  }

  /** A budget that only counts. */
  public static HotBudget unlimited() {
    return new HotBudget(Long.MAX_VALUE);
  }

  /** Bytes that may be in use. */
  public long limitBytes() {
    return limitBytes;
  }

  /** The size from which the thresholds for moving rows and keys to files follow. */
  public long targetBytes() {
    return targetBytes;
  }

  /** Lowers those thresholds while others hold much of the heap, or raises them up to the limit. */
  public void aimAt(long bytes) {
    targetBytes = bytes;
  }

  /** Bytes in use. */
  public long usedBytes() {
    return used.get();
  }

  /**
   * Has the delta moved into segments.
   *
   * @param freezeDelta called whenever the budget is used up, by any thread, which waits for it;
   *     what it is given says whether there is still a need, once others have done the same
   * @param hurry called before that, so that it is done in the background while writers continue
   */
  public void onOverflow(Consumer<BooleanSupplier> freezeDelta, Runnable hurry) {
    freeze = freezeDelta;
    freezeSoon = hurry;
    canFreeze = true;
  }

  /**
   * Connects it to the memory of the process. Any thread calls both.
   *
   * @param report called when the use has grown by a step
   * @param isShort whether writers must free what they can
   */
  public void onGrowth(Runnable report, BooleanSupplier isShort) {
    growth = report;
    pressure = isShort;
  }

  private void take(long bytes) {
    tell(used.addAndGet(bytes));
  }

  private void tell(long now) {
    if (now - toldBytes > targetBytes / TOLD_SHARE) {
      toldBytes = now;
      growth.run();
    } else if (now < toldBytes) {
      toldBytes = now;
    }
  }

  /**
   * Takes memory for rows that a transaction writes.
   *
   * @throws DatabaseException 53200 when the budget is used up, and stays so after a freeze
   */
  public void reserve(long bytes) {
    if (share != null && isCrowded()) {
      share.fullestElsewhere().ifPresent(other -> other.freezeFor(this::isCrowded));
    }
    if (isPressed()) {
      freeze.accept(this::isPressed);
    }
    long taken = used.addAndGet(bytes);
    if (taken + usedByOthers() <= limitBytes) {
      tell(taken);
      return;
    }
    used.addAndGet(-bytes);
    BooleanSupplier full = () -> used.get() + usedByOthers() + bytes > limitBytes;
    if (isFreezable()) {
      freeze.accept(() -> isFreezable() && full.getAsBoolean());
    }
    for (HotBudget other : others()) {
      other.freezeFor(full);
    }
    if (used.addAndGet(bytes) + usedByOthers() > limitBytes) {
      long now = used.addAndGet(-bytes) + usedByOthers();
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "the memory for new rows is used up: "
              + now
              + " of "
              + limitBytes
              + " bytes are in use, "
              + bytes
              + " more are needed; commit in smaller transactions, or give the JVM a larger heap (-Xmx),"
              + " half of which is for new rows");
    }
  }

  /**
   * Whether the deltas of other databases are in the way. Each may be too small for a freeze of its
   * own, so they are measured together.
   */
  private boolean isCrowded() {
    long elsewhere = share == null ? 0 : share.freezableElsewhere();
    return elsewhere > targetBytes / MIN_FREEZABLE_SHARE
        && (elsewhere + freezable.get() > targetBytes / FULL_DELTA_SHARE
            || pressure.getAsBoolean());
  }

  /** Freezes the delta for a writer of another engine, which must not fail because of this one. */
  private void freezeFor(BooleanSupplier needed) {
    try {
      freeze.accept(() -> freezable.get() > 0 && needed.getAsBoolean());
    } catch (DatabaseException e) {
      freezeSoon.run(); // The background task reports the failure.
    }
  }

  /** The bytes of the delta, or 0 where it cannot move into files. */
  long freezableBytes() {
    return canFreeze ? freezable.get() : 0;
  }

  private boolean isPressed() {
    return freezable.get() >= targetBytes / MIN_FREEZABLE_SHARE && pressure.getAsBoolean();
  }

  private List<HotBudget> others() {
    return share == null ? List.of() : share.others();
  }

  private long usedByOthers() {
    return share == null ? 0 : share.usedByOthers();
  }

  private boolean isFreezable() {
    return freezable.get() + keys.get() >= targetBytes / MIN_FREEZABLE_SHARE;
  }

  /** Counts memory that a write set takes without asking, or gives back when negative. */
  public void add(long bytes) {
    if (bytes != 0) {
      take(bytes);
    }
  }

  /** Counts memory of delta chunks, which a freeze gives back. */
  public void addDelta(long bytes) {
    if (bytes != 0) {
      freezable.addAndGet(bytes);
      take(bytes);
    }
  }

  /** Counts memory of key indexes, which a freeze moves into files when it is much. */
  public void addKeys(long bytes) {
    if (bytes != 0) {
      keys.addAndGet(bytes);
      take(bytes);
    }
  }

  /**
   * Makes room for a commit of many rows. As long as there is some the delta freezes in the
   * background; the caller waits when it comes faster than that.
   *
   * @param keyBytes by how much the key indexes will grow
   */
  public void makeRoom(long keyBytes) {
    if (isFull(keyBytes)) {
      freeze.accept(() -> isFull(keyBytes));
    } else if (isFilling()) {
      freezeSoon.run();
    }
  }

  private boolean isFull(long moreKeyBytes) {
    return freezable.get() > targetBytes / FULL_DELTA_SHARE
        || (keys.get() > 0 && keys.get() + moreKeyBytes > keyLimitBytes());
  }

  /** Whether writers wait for a freeze, or soon will. */
  public boolean isNearlyFull() {
    return freezable.get() > (targetBytes / DELTA_SHARE + targetBytes / FULL_DELTA_SHARE) / 2
        || keys.get() > keyLimitBytes()
        || isPressed();
  }

  /** Whether delta and keys take so much more memory than after a freeze that one is due. */
  public boolean isFilling() {
    return freezable.get() > targetBytes / DELTA_SHARE
        || keys.get() - keysAfterFreeze > keyLimitBytes() / FILLING_SHARE;
  }

  /** The delta was moved into segments, and keys into files where they are many; or at opening. */
  public void frozen() {
    keysAfterFreeze = keys.get();
  }

  /** Bytes that key indexes may have in use where they can be in files instead. */
  public long keyLimitBytes() {
    long ofDatabase = targetBytes / KEY_SHARE;
    return share == null ? ofDatabase : share.keyLimit(ofDatabase);
  }

  /** Bytes in use by rows that are on their way into files. */
  public long movingBytes() {
    return Math.max(0, used.get() - keys.get());
  }

  /** Bytes in use by key indexes. */
  public long keyBytes() {
    return keys.get();
  }
}
