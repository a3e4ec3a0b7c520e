package io.phenixdb.executor.operator;

import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * How many bytes the statements of a server hold in hash tables, sorts and other buffers. The
 * {@link MemoryQueue} divides it among them. Thread-safe.
 */
public final class MemoryBudget {
  private static final int TOLD_SHARE = 128;
  private static final int SHARE_OF_FULL_POOL = 6;
  private static final int GUARANTEED_SHARE = 64;
  private static final long MAX_GUARANTEED_BYTES = 16L << 20;
  private static final int SMALL_SHARE = 16;

  private final long limitBytes;
  private final MemoryPool pool;
  private final MemoryPool.Account account;
  private final MemoryQueue queue;
  private final AtomicLong reserved = new AtomicLong();

  /** A budget with an account in a pool. */
  public MemoryBudget(long limitBytes, MemoryPool pool) {
    this(limitBytes, pool, System::nanoTime);
  }

  MemoryBudget(long limitBytes, MemoryPool pool, LongSupplier nanoTime) {
    if (limitBytes < 0) {
      throw new IllegalArgumentException("negative memory limit " + limitBytes);
    }
    this.limitBytes = limitBytes;
    this.pool = pool;
    this.account = pool.open(MemoryUse.STATEMENTS);
    this.queue = new MemoryQueue(this, nanoTime);
  }

  /** The memory of a new statement, whose waits end with it. The caller closes it. */
  public StatementMemory forStatement(Cancellation cancellation) {
    return new StatementMemory(this, cancellation, true);
  }

  /**
   * The memory of a part of another node's statement. It needs no admission, because the admitted
   * statements of two nodes would otherwise wait for each other.
   */
  public StatementMemory forFragment(Cancellation cancellation) {
    return new StatementMemory(this, cancellation, false);
  }

  MemoryQueue queue() {
    return queue;
  }

  /** Takes bytes if the pool has room. Statements together never get more than twice the limit. */
  boolean tryTake(long bytes, boolean canSpill) {
    long total = reserved.addAndGet(bytes);
    if (total - limitBytes > limitBytes || !poolAllows(total - account.bytes(), canSpill)) {
      reserved.addAndGet(-bytes);
      return false;
    }
    report(total);
    return true;
  }

  /**
   * Some memory belongs to statements however full the pool is: at least the guarantee of one
   * statement, and the allowance for its batches.
   */
  private boolean poolAllows(long more, boolean canSpill) {
    long least = Math.max(pool.limitBytes() / SHARE_OF_FULL_POOL, 2 * guaranteedBytes());
    return pool.usedBytes(MemoryUse.STATEMENTS) + more <= least
        || (canSpill ? pool.hasRoom(more) : !pool.isExhausted(more));
  }

  /** Counts bytes without asking; a negative number gives them back. */
  void add(long bytes) {
    report(reserved.addAndGet(bytes));
  }

  private void report(long total) {
    if (total == 0 || Math.abs(total - account.bytes()) > pool.limitBytes() / TOLD_SHARE) {
      account.set(total);
      if (total > 0) {
        pool.evict();
      }
    }
  }

  /** Bytes that one statement may reserve at most. */
  public long limitBytes() {
    return limitBytes;
  }

  /** The size that operators plan with: the limit, or less while others hold much of the heap. */
  public long targetBytes() {
    return pool.target(limitBytes);
  }

  /** What an admitted statement may always hold: enough to spill efficiently. */
  long guaranteedBytes() {
    return Math.min(limitBytes / GUARANTEED_SHARE, MAX_GUARANTEED_BYTES);
  }

  /** What a statement may hold without admission. */
  long smallBytes() {
    return guaranteedBytes() / SMALL_SHARE;
  }

  /** Bytes reserved now, with an allowance for the batches of each admitted statement. */
  public long reservedBytes() {
    return reserved.get();
  }

  /** The number of statements that wait for memory. */
  public int waiting() {
    return queue.waiting();
  }
}
