package io.phenixdb.executor.session;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A schema change that fails no transaction. The {@link TransactionGate}s of all nodes are closed
 * and drained from when it locks out writers until it has committed. Confined to one thread.
 */
public final class GuardedChange {
  private static final ScopedValue<GuardedChange> CURRENT = ScopedValue.newInstance();

  private final TransactionGate own;
  private final List<RemoteGate> others;
  private boolean closed;

  /** The gate of another node. */
  public interface RemoteGate {
    /** Closes it, and tells whether it has drained. */
    CompletableFuture<Boolean> close();

    /** Opens it to transactions that see what this node has committed. */
    void open();
  }

  /** A change that has not begun. Only one at a time may use these gates. */
  public GuardedChange(TransactionGate own, Collection<? extends RemoteGate> others) {
    this.own = own;
    this.others = List.copyOf(others);
  }

  /**
   * Runs the change's transaction.
   *
   * @throws DatabaseException 55P03 if open transactions do not end soon
   */
  public void run(Runnable transaction) {
    try {
      ScopedValue.where(CURRENT, this).run(transaction);
    } finally {
      if (closed) {
        own.open();
        others.forEach(RemoteGate::open);
      }
    }
  }

  /** Called by each schema change. It does nothing unless that is guarded. */
  public static void beforeWritersAreLocked() {
    if (CURRENT.isBound() && !CURRENT.get().closed) {
      CURRENT.get().closeGates();
    }
  }

  private void closeGates() {
    closed = true;
    own.close();
    List<CompletableFuture<Boolean>> drained =
        others.stream()
            .map(gate ->
                gate.close()
                    .completeOnTimeout(
                        false, 2 * TransactionGate.DRAIN_NANOS, TimeUnit.NANOSECONDS))
            .toList();
    if (!own.drain() || !drained.stream().allMatch(CompletableFuture::join)) {
      throw new DatabaseException(
          SqlState.LOCK_NOT_AVAILABLE, "a transaction above READ COMMITTED is still open");
    }
  }
}
