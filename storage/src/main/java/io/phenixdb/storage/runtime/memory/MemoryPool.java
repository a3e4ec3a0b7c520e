package io.phenixdb.storage.runtime.memory;

import java.lang.ref.Cleaner;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Three quarters of the {@link HeapLimit}, with an account for each consumer. The rest is for
 * short-lived objects and for the garbage collector. The pool shrinks when live objects without an
 * account, such as those of the host program, leave less. Thread-safe.
 *
 * <p>Pressure is relieved in this order:
 *
 * <ol>
 *   <li>The block caches shrink, the largest first, down to a sixteenth of the heap together.
 *   <li>Statements spill, and writers wait for a checkpoint ({@link #hasRoom}).
 *   <li>A statement that cannot spill fails ({@link #isExhausted}).
 * </ol>
 *
 * <p>Consumers report in steps, so the balances lag by a small share of the heap.
 */
public final class MemoryPool {
  private static final Cleaner CLEANER = Cleaner.create();

  /** The heap belongs to the process, whichever databases and servers run in it. */
  public static final MemoryPool OF_PROCESS =
      new MemoryPool(HeapLimit.bytes(), HeapLimit.JVM_BYTES, new HeapPressure());

  /** About what the program itself takes. */
  private static final long PROGRAM_BYTES = 24L << 20;

  /** Batches stop growing at a heap of eight times this size. */
  private static final long MAX_HEADROOM_BYTES = 512L << 20;

  /** The shares are never derived from less. */
  private static final long MIN_AVAILABLE_BYTES = 16L << 20;

  private final long maxBytes;
  private final long heapBytes;
  private final Unaccounted unaccounted;
  private volatile long unaccountedBytes;
  private final AtomicLongArray totals = new AtomicLongArray(MemoryUse.values().length);
  private final Set<Account> caches =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The live heap beyond a given sum of all accounts. */
  public interface Unaccounted {
    /** As far as it is known, or 0. */
    long unaccountedBytes(long accountedBytes);

    /** The same after a new measurement, which may pause the program. */
    default long remeasure(long accountedBytes) {
      return unaccountedBytes(accountedBytes);
    }
  }

  /**
   * An empty pool.
   *
   * @param maxBytes the part of the heap that the databases may use
   */
  public MemoryPool(long maxBytes, long heapBytes, Unaccounted unaccounted) {
    this.maxBytes = maxBytes;
    this.heapBytes = heapBytes;
    this.unaccounted = unaccounted;
  }

  private record Balance(AtomicLongArray totals, MemoryUse use, AtomicLong bytes) {
    void set(long now) {
      if (bytes.get() != now) {
        totals.addAndGet(use.ordinal(), now - bytes.getAndSet(now));
      }
    }
  }

  /** What one consumer holds. An account that becomes unreachable counts no more. */
  public final class Account implements AutoCloseable {
    private final Balance balance;
    private final LongConsumer shrink;

    private Account(MemoryUse use, LongConsumer shrink) {
      Balance own = new Balance(totals, use, new AtomicLong());
      this.balance = own;
      this.shrink = shrink;
      CLEANER.register(this, () -> own.set(0));
    }

    /** Reports what the consumer holds now. */
    public void set(long bytes) {
      balance.set(bytes);
    }

    /** What was reported last. */
    public long bytes() {
      return balance.bytes().get();
    }

    @Override
    public void close() {
      caches.remove(this);
      set(0);
    }
  }

  /** A new account; the caller closes it. */
  public Account open(MemoryUse use) {
    return new Account(use, _ -> {});
  }

  /**
   * The same for a block cache.
   *
   * @param shrink evicts down to a size and reports the new one; it must not wait for a lock
   */
  public Account openCache(LongConsumer shrink) {
    Account cache = new Account(MemoryUse.BLOCK_CACHE, shrink);
    caches.add(cache);
    return cache;
  }

  /** The size of the pool. */
  public long limitBytes() {
    return availableBytes() / 4 * 3;
  }

  /** The limit of a consumer, lowered in proportion while the pool is smaller than it could be. */
  public long target(long consumerLimitBytes) {
    long available = availableBytes();
    return available == maxBytes
        ? consumerLimitBytes
        : (long) (consumerLimitBytes * ((double) available / maxBytes));
  }

  /** The heap from which the shares follow now. A quarter of the whole heap stays free. */
  private long availableBytes() {
    return Math.min(maxBytes, Math.max(MIN_AVAILABLE_BYTES, heapBytes - unaccountedBytes / 3 * 4));
  }

  /** The sum of the accounts of one kind. */
  public long usedBytes(MemoryUse use) {
    return totals.get(use.ordinal());
  }

  private long unevictableBytes() {
    long bytes = PROGRAM_BYTES;
    for (int use = 0; use < totals.length(); use++) {
      bytes += use == MemoryUse.BLOCK_CACHE.ordinal() ? 0 : totals.get(use);
    }
    return bytes;
  }

  /** Whether this many more bytes fit once the caches have shrunk. */
  public boolean hasRoom(long bytes) {
    return unevictableBytes() + bytes <= limitBytes();
  }

  /**
   * Whether this many more bytes would leave too little of the heap for the process to continue.
   */
  public boolean isExhausted(long bytes) {
    return unevictableBytes() + bytes > maxBytes / 8 * 7 || exceeds(heapBytes / 8 * 7 - bytes);
  }

  /** Whether this many more bytes would nearly fill the JVM's heap. */
  public boolean isNearlyOutOfMemory(long bytes) {
    evict();
    return exceeds(heapBytes / 10 * 9 - bytes);
  }

  /** Whether more is live than this. Nothing fails for objects that may have died since. */
  private boolean exceeds(long bytes) {
    if (unaccountedBytes > 0 && unevictableBytes() + unaccountedBytes > bytes) {
      unaccountedBytes =
          unaccounted.remeasure(unevictableBytes() + usedBytes(MemoryUse.BLOCK_CACHE));
    }
    return unevictableBytes() + unaccountedBytes > bytes;
  }

  /**
   * New rows count twice, because a checkpoint copies them. The caches also leave headroom for
   * batches in flight: G1 needs contiguous free regions for their arrays, and otherwise falls back
   * to full collections.
   */
  private long roomOfCaches() {
    long unevictable = unevictableBytes();
    unaccountedBytes = unaccounted.unaccountedBytes(unevictable + usedBytes(MemoryUse.BLOCK_CACHE));
    long available = availableBytes();
    long headroom = Math.min(available / 8, MAX_HEADROOM_BYTES);
    return Math.max(
        limitBytes() - headroom - unevictable - usedBytes(MemoryUse.NEW_ROWS), available / 16);
  }

  /**
   * The size that a cache may grow to: all that the others leave, or as much as the largest would
   * keep.
   */
  public long limitOf(Account cache) {
    long room = roomOfCaches();
    long ofOthers = usedBytes(MemoryUse.BLOCK_CACHE) - cache.bytes();
    return ofOthers <= room / 2
        ? room - ofOthers
        : fairShare(room, each -> each.equals(cache) ? Long.MAX_VALUE : each.bytes());
  }

  /**
   * Shrinks the largest caches if the accounts exceed the pool. Consumers call it after they have
   * grown.
   */
  public void evict() {
    long room = roomOfCaches();
    if (usedBytes(MemoryUse.BLOCK_CACHE) > room) {
      long share = fairShare(room, Account::bytes);
      for (Account cache : List.copyOf(caches)) {
        if (cache.bytes() > share) {
          cache.shrink.accept(share);
        }
      }
    }
  }

  /**
   * The max-min fair share: caches that want less get all they want, and the others divide the
   * rest.
   */
  private long fairShare(long room, ToLongFunction<Account> demand) {
    long[] demands = List.copyOf(caches).stream().mapToLong(demand).sorted().toArray();
    long rest = room;
    for (int i = 0; i < demands.length; rest -= demands[i++]) {
      long share = rest / (demands.length - i);
      if (demands[i] > share) {
        return share;
      }
    }
    return room;
  }
}
