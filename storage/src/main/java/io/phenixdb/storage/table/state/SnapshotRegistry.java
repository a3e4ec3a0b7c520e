package io.phenixdb.storage.table.state;

import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.table.LiveSnapshots;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The live snapshots. They hold back the collection of row versions, and the release of whatever a
 * transaction that began earlier may still be reading: segments, files, derived indexes.
 * Thread-safe.
 */
public final class SnapshotRegistry {
  private static final int SLOTS = 16;

  /** Array elements from one slot to the next, so that each has a cache line of its own. */
  private static final int SLOT_STRIDE = 16;

  /** A pin takes the slot of its thread if that is free, which is cheaper than the set. */
  private final AtomicReferenceArray<@Nullable Pin> slots =
      new AtomicReferenceArray<>(SLOTS * SLOT_STRIDE);

  /** The pins that found their slots taken. */
  private final Set<Pin> pins = ConcurrentHashMap.newKeySet();

  private final AtomicLong sequence = new AtomicLong();
  private final Activity activity = new Activity();
  private final AtomicLong rewinds = new AtomicLong();
  private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();

  /** Those that idle snapshots do not delay. Guarded by {@link #deferred}. */
  private final ArrayDeque<Deferred> deferredForReads = new ArrayDeque<>();

  /** What closed engines release after their last readers. */
  private final Queue<Deferred> closings = new ConcurrentLinkedQueue<>();

  /** The snapshots that other nodes may still bring; null outside a cluster with shards. */
  private volatile @Nullable LiveSnapshots horizon;

  private record Deferred(long sequence, Runnable action) {}

  /** One live snapshot. */
  public static final class Pin {
    private final long sequence;

    /** The deferred actions from this sequence number on wait for it. Lowered only by a rewind. */
    private long protectsFrom;

    private final int slot = (int) (Thread.currentThread().threadId() % SLOTS) * SLOT_STRIDE;
    private volatile long snapshot;
    private volatile boolean local;
    private volatile boolean suspended;

    /** Its transaction reads at no timestamp between its snapshot and this one. */
    private volatile long skipsUntil;

    private volatile boolean inspectsChanges;

    private Pin(long sequence) {
      this.sequence = sequence;
      this.protectsFrom = sequence;
    }

    /** The snapshot's timestamp. */
    public long snapshot() {
      return snapshot;
    }

    /** Protects nothing until {@link SnapshotRegistry#resume}. */
    public void suspend() {
      suspended = true;
    }

    /**
     * Tells that nothing newer than the snapshot is read until {@link #widen}.
     *
     * @param serializable whether its commit will look at every version written meanwhile
     */
    public void narrow(boolean serializable) {
      inspectsChanges = serializable;
      skipsUntil = Long.MAX_VALUE;
    }

    /** Whether {@link #narrow} is in effect. */
    public boolean isNarrow() {
      return skipsUntil == Long.MAX_VALUE;
    }

    /** Lets it read the newest rows again, as the checks of a write do. */
    public void widen(LongSupplier published) {
      skipsUntil = 0; // It must count before the timestamp is read.
      skipsUntil = published.getAsLong();
    }

    /** Whether it protects nothing. */
    public boolean isSuspended() {
      return suspended;
    }

    /** Moves on to a newer snapshot. */
    public void moveTo(long newer) {
      if (newer != snapshot) {
        snapshot = newer;
      }
    }

    /** The identity hash of a new object would cost a call into the JVM. */
    @Override
    public int hashCode() {
      return (int) sequence;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other;
    }
  }

  /**
   * Pins a snapshot.
   *
   * @param published reads the newest timestamp; it is called once the pin counts, so that nothing
   *     that this snapshot sees can be collected in between
   */
  public Pin pin(LongSupplier published) {
    activity.touchForClient();
    Pin pin = new Pin(sequence.incrementAndGet());
    if (slots.get(pin.slot) != null || !slots.compareAndSet(pin.slot, null, pin)) {
      pins.add(pin);
    }
    pin.snapshot = published.getAsLong();
    return pin;
  }

  /**
   * Moves a pin back to the snapshot of another one, which must be live during the call. It then
   * protects all that the other one does.
   */
  public void rewind(Pin pin, long snapshot) {
    synchronized (deferred) {
      pin.protectsFrom =
          least(
              other -> other.snapshot == snapshot ? other.protectsFrom : Long.MAX_VALUE,
              pin.protectsFrom);
    }
    pin.snapshot = snapshot;
    rewinds.incrementAndGet();
  }

  /** Pins a snapshot that is read only here, so that other nodes need not retain rows for it. */
  public Pin pinLocally(long snapshot) {
    Pin pin = pin(() -> snapshot);
    pin.local = true;
    return pin;
  }

  /**
   * Makes a suspended pin count again. The caller then reads the newest snapshot and moves it
   * there.
   */
  public void resume(Pin pin) {
    pin.protectsFrom = sequence.incrementAndGet();
    pin.suspended = false;
  }

  /** Ends a snapshot. */
  public void unpin(Pin pin) {
    activity.touchForClient();
    if (!slots.compareAndSet(pin.slot, pin, null)) {
      pins.remove(pin);
    }
    if (!closings.isEmpty()) {
      runClosings();
    }
  }

  /** The use of the database, which includes the start and the end of each snapshot. */
  public Activity activity() {
    return activity;
  }

  /** Number of live snapshots. */
  public int size() {
    int size = pins.size();
    for (int slot = 0; slot < slots.length(); slot += SLOT_STRIDE) {
      size += slots.get(slot) == null ? 0 : 1;
    }
    return size;
  }

  /** The oldest live snapshot, or the given newest timestamp when there is none. */
  public long oldest(long newest) {
    return oldest(
        pin -> pin.snapshot,
        horizon instanceof LiveSnapshots others ? Math.min(newest, others.oldest()) : newest);
  }

  /** The snapshots that may be read, given the newest timestamp from before this call. */
  public LiveSnapshots live(long newest) {
    // A snapshot of another node is pinned before it is compared with the horizon.
    LiveSnapshots others = horizon;
    LiveSnapshots own = live(newest, _ -> true);
    return others == null ? own : own.and(others);
  }

  /** As {@link #live}, without the snapshots of other nodes and those of {@link #pinLocally}. */
  public LiveSnapshots pinned(long newest) {
    return live(newest, pin -> !pin.local);
  }

  private LiveSnapshots live(long newest, Predicate<Pin> counts) {
    NavigableSet<Long> snapshots = new TreeSet<>();
    NavigableSet<Long> serializable = new TreeSet<>();
    long allFrom =
        oldest(
            pin -> {
              if (!counts.test(pin)) {
                return newest;
              }
              long skipsUntil = pin.skipsUntil;
              long snapshot = pin.snapshot;
              snapshots.add(snapshot);
              if (pin.inspectsChanges) {
                serializable.add(snapshot);
              }
              return Math.max(snapshot, skipsUntil);
            },
            newest);
    return new LiveSnapshots(
        allFrom, snapshots.headSet(allFrom, false), serializable.headSet(allFrom, false));
  }

  private long oldest(ToLongFunction<Pin> snapshot, long newest) {
    while (true) {
      long before = rewinds.get();
      long oldest = least(snapshot, newest);
      // A scan may pass a pin before its rewind, and reach the other one after it has ended.
      if (rewinds.get() == before) {
        return oldest;
      }
    }
  }

  /** Whether row versions are kept for the snapshots of other nodes. */
  public boolean hasHorizon() {
    return horizon != null;
  }

  /**
   * Keeps what some snapshots can see, even before they are pinned. None that it gave up returns.
   */
  public synchronized void advanceHorizon(LiveSnapshots snapshots) {
    horizon = horizon instanceof LiveSnapshots kept ? kept.within(snapshots) : snapshots;
  }

  /** Whether row versions of another node's snapshot may be gone. It must be pinned before. */
  public boolean isBehindHorizon(long snapshot) {
    return horizon instanceof LiveSnapshots kept && !kept.contains(snapshot);
  }

  /** The least value of any live pin, or a bound if that is less. */
  private long least(ToLongFunction<Pin> value, long bound) {
    long least = bound;
    for (int slot = 0; slot < slots.length(); slot += SLOT_STRIDE) {
      if (slots.get(slot) instanceof Pin pin && !pin.suspended) {
        least = Math.min(least, value.applyAsLong(pin));
      }
    }
    for (Pin pin : pins) {
      if (!pin.suspended) {
        least = Math.min(least, value.applyAsLong(pin));
      }
    }
    return least;
  }

  /** Runs an action once every snapshot that is live now has ended. */
  public void whenUnpinned(Runnable action) {
    synchronized (deferred) {
      deferred.add(new Deferred(sequence.get(), action));
    }
  }

  /**
   * Like {@link #whenUnpinned}, but it does not wait for a {@link Pin#narrow} one. For what a
   * statement may be reading, and no later statement can reach.
   */
  public void whenUnread(Runnable action) {
    synchronized (deferred) {
      deferredForReads.add(new Deferred(sequence.get(), action));
    }
  }

  /**
   * Like {@link #whenUnpinned}, for an engine whose background work has stopped: the action runs at
   * once, or on the thread that ends the last of those snapshots.
   */
  public void afterLastReader(Runnable action) {
    closings.add(new Deferred(sequence.get(), action));
    runClosings();
  }

  private void runClosings() {
    for (Deferred closing : closings) {
      if (closing.sequence() < least(pin -> pin.protectsFrom, Long.MAX_VALUE)
          && closings.remove(closing)) {
        closing.action().run();
      }
    }
  }

  /** Runs the deferred actions that are due. */
  public void runDeferred() {
    List<Runnable> due = new ArrayList<>();
    synchronized (deferred) {
      takeDue(deferred, pin -> pin.protectsFrom, due);
      takeDue(deferredForReads, pin -> pin.isNarrow() ? Long.MAX_VALUE : pin.protectsFrom, due);
    }
    due.forEach(Runnable::run);
  }

  private void takeDue(
      Queue<Deferred> actions, ToLongFunction<Pin> protectsFrom, List<Runnable> due) {
    long oldest = least(protectsFrom, Long.MAX_VALUE);
    while (actions.peek() instanceof Deferred next && next.sequence() < oldest) {
      due.add(actions.remove().action());
    }
  }
}
