package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockInfo;
import io.phenixdb.storage.engine.LockMode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A transaction in line for a lock. */
final class Waiter {
  final LockHolder holder;
  final LockMode mode;
  final LockQueue queue;
  final long startMillis = System.currentTimeMillis();

  /** Completes when the lock is the transaction's, or when it is chosen as a victim. */
  final CompletableFuture<Void> granted = new CompletableFuture<>();

  /** Ascends in the order of joining the queue; the largest until it has joined. */
  long place = Long.MAX_VALUE;

  /** Whether it must fail to end a deadlock. */
  volatile boolean isVictim;

  /** Whether it passes earlier waiters, because keeping its place would be a deadlock. */
  boolean overtakes;

  /** Whether it is withdrawn in place of any deadlock victim. */
  boolean isTentative;

  /** Whether it is background work, which nobody can cancel. */
  boolean isBackground;

  /** Whether it is a victim because its blocker was prepared. */
  volatile boolean yieldsToPrepared;

  /** Null if it keeps its place in the line. */
  @Nullable Yielding yielding;

  Waiter(LockHolder holder, LockMode mode, LockQueue queue) {
    this.holder = holder;
    this.mode = mode;
    this.queue = queue;
  }

  /** The transactions that must end before it gets the lock. */
  List<LockHolder> blockers() {
    return queue.before(this);
  }

  /** Whether a prepared transaction has the lock in a conflicting mode. */
  boolean waitsForPrepared() {
    return queue.conflicting(holder, mode).stream().anyMatch(other -> other.isPrepared);
  }

  /** The modes that later requests must not conflict with. */
  int reservedModes() {
    return yielding != null && yielding.isAside() ? 0 : mode.bit();
  }

  LockInfo info() {
    List<Long> sessions =
        queue.before(this, earlier -> true).stream()
            .map(LockHolder::sessionId)
            .distinct()
            .sorted()
            .toList();
    return new LockInfo(
        holder.sessionId(),
        queue.claim().kind(),
        queue.claim().listedId(),
        mode,
        false,
        startMillis,
        sessions);
  }
}
