package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.SchemaChange;
import java.util.List;

/** The scope of a schema change in a database without shards. */
record UnshardedChange(EngineTransaction transaction) implements ChangeScope {
  OnlineChange begin(SchemaChange.Watcher watcher) {
    return new OnlineChange(
        this, new LocalChange(transaction, this::nextTimestamp), List.of(), watcher);
  }

  private long nextTimestamp() {
    transaction.system().requireUnsharded();
    return transaction.system().sequencer().timestamps().next();
  }

  @Override
  public void readNewest(Runnable work) {
    transaction.snapshot().beginVisit(transaction.system().state().published().timestamp());
    try {
      work.run();
    } finally {
      transaction.snapshot().endVisit();
    }
  }

  @Override
  public boolean canAdvance() {
    return transaction.actsOnLatestRows();
  }

  @Override
  public void advance() {
    long first = transaction.firstSnapshot(); // The commit validates all writes from there on.
    transaction.snapshot().renew();
    transaction.snapshot().setFirst(first);
  }
}
