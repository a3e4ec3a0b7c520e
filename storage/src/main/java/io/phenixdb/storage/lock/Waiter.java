package io.phenixdb.storage.lock;

import io.phenixdb.storage.engine.LockStrength;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A transaction in line for a lock. */
final class Waiter {
  final LockHolder holder;
  final LockStrength strength;
  final LockQueue queue;

  /** Completes when the lock is the transaction's, or when it is chosen as a victim. */
  final CompletableFuture<Void> granted = new CompletableFuture<>();

  /** Whether it must fail to end a deadlock. */
  volatile boolean isVictim;

  Waiter(LockHolder holder, LockStrength strength, LockQueue queue) {
    this.holder = holder;
    this.strength = strength;
    this.queue = queue;
  }

  /** Who must end before it gets the lock. */
  List<LockHolder> blockers() {
    return queue.before(holder, this);
  }
}
