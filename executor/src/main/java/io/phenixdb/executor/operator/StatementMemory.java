package io.phenixdb.executor.operator;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that one statement holds of a {@link MemoryBudget}. Thread-safe; closing it gives back
 * what is still reserved.
 *
 * <p>A small statement reserves without a lock. One that outgrows {@link MemoryBudget#smallBytes},
 * or that buffers the rows of a large table, goes through the {@link MemoryQueue}.
 */
public final class StatementMemory implements AutoCloseable {
  private final MemoryBudget budget;
  private final Cancellation cancellation;
  private final boolean needsAdmission;
  private final AtomicLong reserved = new AtomicLong();
  private volatile boolean hasBuffers;
  private volatile boolean readsMuch;
  private volatile boolean large;
  private volatile boolean closed;

  StatementMemory(MemoryBudget budget, Cancellation cancellation, boolean needsAdmission) {
    this.budget = budget;
    this.cancellation = cancellation;
    this.needsAdmission = needsAdmission;
  }

  Cancellation cancellation() {
    return cancellation;
  }

  /** Notes that an operator keeps rows. */
  void noteBuffer() {
    if (!hasBuffers) {
      hasBuffers = true;
      admitIfBulky();
    }
  }

  /** Notes that the statement is about to read a large table. It may wait for its admission. */
  public void noteLargeInput() {
    readsMuch = true;
    admitIfBulky();
  }

  /** A statement that waits before it has read anything holds no batches meanwhile. */
  private void admitIfBulky() {
    if (hasBuffers && readsMuch) {
      admit();
    }
  }

  private void admit() {
    // The rules of a statement's constraints may run at the commit, after the statement has ended.
    if (!large && !closed) {
      budget.queue().admit(this, needsAdmission);
      large = true;
      cancellation.beforeWait(this::pause);
    }
  }

  /** Takes bytes that the statement can do without, and says whether it did. */
  public boolean tryReserve(long bytes) {
    return staysSmall(bytes) ? tryTake(bytes, true) : admitted().tryReserve(this, bytes);
  }

  /**
   * Takes bytes that the statement needs, and waits while others hold them.
   *
   * @throws DatabaseException 53200 if waiting cannot help; 57014 if the statement must stop
   */
  public void reserve(long bytes) {
    long total = reserved.get() + bytes;
    if (total > budget.limitBytes()) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          "the statement needs %s bytes of memory, and the limit of all statements is %s; narrow the statement or raise the limit"
              .formatted(total, budget.limitBytes()));
    }
    if (!(staysSmall(bytes) && tryTake(bytes, false))) {
      admitted().reserve(this, bytes);
    }
  }

  private boolean staysSmall(long bytes) {
    return !large && reserved.get() + bytes <= budget.smallBytes();
  }

  private MemoryQueue admitted() {
    admit();
    return budget.queue();
  }

  /** Takes bytes if the process has room for them, whatever other statements want. */
  boolean tryTake(long bytes, boolean canSpill) {
    boolean taken = budget.tryTake(bytes, canSpill);
    if (taken) {
      reserved.addAndGet(bytes);
    }
    return taken;
  }

  /** Gives bytes back. */
  public void release(long bytes) {
    if (bytes == 0) {
      return;
    }
    long total = reserved.addAndGet(-bytes);
    assert total >= 0 : "released more than was reserved: " + total;
    budget.add(-bytes);
    if (large || closed) {
      budget.queue().released(this);
    }
  }

  /** Says that the statement waits for its client or for a lock, so others need not wait for it. */
  public void pause() {
    if (large) {
      budget.queue().pause(this);
    }
  }

  /** What the statement may always hold once it is admitted. */
  public long guaranteedBytes() {
    return budget.guaranteedBytes();
  }

  /** What the statement may hold without being admitted. */
  public long smallBytes() {
    return budget.smallBytes();
  }

  /** Bytes reserved now. */
  public long reservedBytes() {
    return reserved.get();
  }

  @Override
  public void close() {
    closed = true;
    if (reserved.get() != 0) {
      budget.add(-reserved.getAndSet(0));
    }
    if (large) {
      budget.queue().leave(this);
    }
  }
}
