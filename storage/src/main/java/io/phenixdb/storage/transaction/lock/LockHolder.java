package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/** A transaction, or a session with advisory locks: the locks that it holds and waits for. */
public final class LockHolder implements LockTable.Entry {
  // Each transaction sets these fields, and needs no memory fence for that.
  private static final AtomicLongFieldUpdater<LockHolder> SESSION =
      AtomicLongFieldUpdater.newUpdater(LockHolder.class, "sessionId");
  private static final AtomicReferenceFieldUpdater<LockHolder, Object> CALLER =
      AtomicReferenceFieldUpdater.newUpdater(LockHolder.class, Object.class, "caller");

  /** Locks that no other transaction has requested yet. Confined to the transaction's thread. */
  final List<Claim> claims = new ArrayList<>(2);

  /** Where its intention locks are noted. Confined to the transaction's thread. */
  IntentionLocks.@Nullable Stripe stripe;

  /** The tables whose fast path it has closed. Confined to the transaction's thread. */
  List<Long> closedTables = List.of();

  /** Locks that it has gone on without. Confined to the transaction's thread. */
  private List<Claim> untaken = List.of();

  /** Locks that others have asked for too; guarded by the table's mutex. */
  Set<LockQueue> queues = Collections.emptySet();

  /** What it waits for, guarded by the table's mutex. */
  @Nullable Waiter waiting;

  /** Guarded by the table's mutex. */
  boolean lostDeadlock;

  /** Whether it is a prepared transaction. Guarded by the table's mutex. */
  boolean isPrepared;

  /** Confined to the transaction's thread. */
  private boolean passed;

  private volatile @Nullable ExplicitLocks explicit;
  private volatile boolean contended;
  private volatile Object caller;
  private volatile long sessionId;

  /** Null until the first savepoint. Confined to the transaction's thread. */
  @Nullable SavepointLog savepoints;

  /**
   * A transaction without locks.
   *
   * @param caller who drives it; see {@link #setCaller}
   */
  @SuppressWarnings("NullAway.Init")
  public LockHolder(Object caller) {
    CALLER.lazySet(this, caller);
  }

  /**
   * Says who drives the transaction from now on: a thread, or whatever stands for one thread of a
   * client. A caller never waits for one of its own transactions, because that would deadlock.
   */
  public void setCaller(Object driving) {
    caller = driving;
  }

  /** Records a lock that was skipped because the wait could never end. */
  void goOnWithout(Claim claim) {
    if (untaken.isEmpty()) {
      untaken = new ArrayList<>();
    }
    untaken.add(claim);
  }

  /**
   * Rows that it may have written without their locks, because it would have waited for itself:
   * only its commit can tell whether others have locked or changed them.
   */
  public List<Claim> untaken() {
    return untaken;
  }

  void markPassed() {
    passed = true;
  }

  /** Whether it has ever skipped a lock or a wait, because it would have waited for itself. */
  public boolean hasPassed() {
    return passed;
  }

  /** Marks a lock as explicit: it holds against transactions of the same caller too. */
  public void markExplicit(Claim claim) {
    ExplicitLocks known = explicit;
    if (known == null) {
      known = new ExplicitLocks();
      explicit = known;
    }
    known.add(claim);
  }

  /** Whether a lock was marked as explicit. */
  public boolean isExplicit(Claim claim) {
    return explicit instanceof ExplicitLocks known && known.contains(claim);
  }

  void join(LockQueue queue) {
    if (!contended) {
      queues = new LinkedHashSet<>();
    }
    queues.add(queue);
    contended = true;
  }

  /** Whether it has had a lock that others have asked for too. */
  boolean isContended() {
    return contended;
  }

  Object caller() {
    return caller;
  }

  /** Names its session, or 0 for none. */
  public void setSession(long id) {
    SESSION.lazySet(this, id);
  }

  long sessionId() {
    return sessionId;
  }

  boolean isAdvisory() {
    return caller instanceof AdvisoryHolder.Caller;
  }

  /** Makes the locks that it takes from now on belong to a savepoint. Numbers ascend from 1. */
  public void markSavepoint(int number) {
    savepoints = savepoints == null ? new SavepointLog() : savepoints;
    savepoints.mark(number);
  }

  /** Notes a lock that it did not hold in that mode. */
  void took(Claim claim, LockMode mode) {
    if (savepoints != null) {
      savepoints.add(claim, mode);
    }
  }
}
