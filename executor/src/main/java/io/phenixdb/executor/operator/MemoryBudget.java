package io.phenixdb.executor.operator;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * How many bytes a statement, or all statements of a database, may hold in hash tables, sorts and
 * other buffers. Thread-safe.
 *
 * <p>A child counts against its parent as well; closing it gives back what is still reserved.
 */
public final class MemoryBudget implements AutoCloseable {
  private static final int TOLD_SHARE = 128;
  private static final int GUARANTEED_SHARE = 6;

  private final String owner;
  private final long limitBytes;
  private final @Nullable MemoryBudget parent;
  private final AtomicLong reserved = new AtomicLong();
  private final @Nullable PoolShare share;

  /** A budget without a parent; {@code owner} names it in the error message. */
  public MemoryBudget(String owner, long limitBytes) {
    this(owner, limitBytes, null, null);
  }

  /** The budget of all statements of a database, with an account in the pool of the process. */
  public MemoryBudget(String owner, long limitBytes, MemoryPool pool) {
    this(owner, limitBytes, null, new PoolShare(pool, pool.open(MemoryUse.STATEMENTS)));
  }

  private record PoolShare(MemoryPool pool, MemoryPool.Account account) {
    /**
     * Whether statements may hold this many bytes. Some memory is theirs however full the pool is.
     */
    boolean allows(long total, boolean canSpill) {
      long more = total - account.bytes();
      return pool.usedBytes(MemoryUse.STATEMENTS) + more <= pool.limitBytes() / GUARANTEED_SHARE
          || (canSpill ? pool.hasRoom(more) : !pool.isExhausted(more));
    }

    void report(long total) {
      if (total == 0 || Math.abs(total - account.bytes()) > pool.limitBytes() / TOLD_SHARE) {
        account.set(total);
        if (total > 0) {
          pool.evict();
        }
      }
    }
  }

  private MemoryBudget(
      String owner, long limitBytes, @Nullable MemoryBudget parent, @Nullable PoolShare share) {
    if (limitBytes < 0) {
      throw new IllegalArgumentException("negative memory limit " + limitBytes);
    }
    this.owner = owner;
    this.limitBytes = limitBytes;
    this.parent = parent;
    this.share = share;
  }

  private void tell() {
    if (share != null) {
      share.report(reserved.get());
    }
  }

  /** A budget of at most {@code limitBytes} that also counts against this one. */
  public MemoryBudget child(String childOwner, long childLimitBytes) {
    return new MemoryBudget(childOwner, childLimitBytes, this, null);
  }

  /** Takes bytes unless that would exceed this budget or its parent's; says whether it did. */
  public boolean tryReserve(long bytes) {
    long total = reserved.addAndGet(bytes);
    if (total > limitBytes || (share != null && !share.allows(total, true))) {
      reserved.addAndGet(-bytes);
      return false;
    }
    if (parent != null && !parent.tryReserve(bytes)) {
      reserved.addAndGet(-bytes);
      return false;
    }
    tell();
    return true;
  }

  /** Takes bytes; 53200 when that would exceed this budget or its parent's. */
  public void reserve(long bytes) {
    long total = reserved.addAndGet(bytes);
    if (total > limitBytes) {
      reserved.addAndGet(-bytes);
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          owner
              + " needs "
              + total
              + " bytes of memory, its limit is "
              + limitBytes
              + "; narrow the statement or raise the limit");
    }
    if (share != null && !share.allows(total, false)) {
      reserved.addAndGet(-bytes);
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "the statement needs "
              + bytes
              + " more bytes, and the heap is full (see sys.memory); run it later, or give the JVM a larger heap (-Xmx)");
    }
    if (parent != null) {
      try {
        parent.reserve(bytes);
      } catch (DatabaseException e) {
        reserved.addAndGet(-bytes);
        throw e;
      }
    }
    tell();
  }

  /** Gives bytes back. */
  public void release(long bytes) {
    long total = reserved.addAndGet(-bytes);
    assert total >= 0 : "released more than was reserved: " + total;
    if (parent != null) {
      parent.release(bytes);
    }
    tell();
  }

  /** Bytes that may be reserved at most. */
  public long limitBytes() {
    return limitBytes;
  }

  /** The size that operators plan with: the limit, or less while others hold much of the heap. */
  public long targetBytes() {
    return share == null ? limitBytes : share.pool().target(limitBytes);
  }

  /** Bytes reserved now. */
  public long reservedBytes() {
    return reserved.get();
  }

  /** Gives back everything that is still reserved. */
  @Override
  public void close() {
    long rest = reserved.get() == 0 ? 0 : reserved.getAndSet(0);
    if (parent != null && rest != 0) {
      parent.release(rest);
    }
  }
}
