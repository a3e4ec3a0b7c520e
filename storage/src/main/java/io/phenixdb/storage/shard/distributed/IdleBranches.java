package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.transaction.BranchOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Releases the snapshots of a transaction's branches on other nodes while it is idle. A short
 * transaction sends no message for that. Thread-safe.
 */
final class IdleBranches {
  private static final long DELAY_MILLIS = 1_000;

  private final Executor threads;
  private final List<RemoteBranch> branches = new ArrayList<>();
  private boolean idle;
  private boolean scheduled;
  private boolean released;

  IdleBranches(Executor threads) {
    this.threads = threads;
  }

  synchronized void add(RemoteBranch branch) {
    branches.add(branch);
  }

  synchronized void setIdle(boolean waiting) {
    idle = waiting;
    if (idle && !scheduled && !branches.isEmpty()) {
      scheduled = true;
      CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS, threads)
          .execute(this::releaseIfIdle);
    } else if (!idle && released) {
      released = false;
      tell(BranchOperations::retainSnapshots);
    }
  }

  private synchronized void releaseIfIdle() {
    scheduled = false;
    if (idle) {
      released = true;
      tell(BranchOperations::releaseSnapshot);
    }
  }

  private void tell(Consumer<BranchOperations> call) {
    branches.removeIf(RemoteBranch::isLost);
    for (RemoteBranch branch : branches) {
      try {
        call.accept(branch.operations());
        branch.conversation().flush();
      } catch (DatabaseException lost) {
        // The branch fails at its next use.
      }
    }
  }
}
