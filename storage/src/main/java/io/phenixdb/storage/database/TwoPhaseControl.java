package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.PreparedTransactions;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** The two-phase commit of an engine, with the checks that depend on how it was opened. */
record TwoPhaseControl(StorageDatabase database) implements TwoPhaseCommit {
  private PreparedTransactions prepared() {
    return database.parts().transactions().prepared();
  }

  @Override
  public void prepare(
      Transaction transaction,
      String name,
      String owner,
      Collection<AdvisoryLocks.Request> advisory) {
    try {
      database.checkWritable();
      prepared().prepare(transaction, name, owner, advisory);
    } catch (RuntimeException | Error e) {
      transaction.rollback();
      throw e;
    }
  }

  @Override
  public void finish(String name, boolean commits, Consumer<Prepared> permission) {
    database.checkWritable();
    if (prepared().finish(name, commits, permission)) {
      return;
    }
    // A transaction manager takes 42704 as final, so a deposed leader must not answer it.
    database.catchUp(0);
    if (!prepared().finish(name, commits, permission)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "prepared transaction with identifier \"" + name + "\" does not exist");
    }
  }

  @Override
  public List<Prepared> list() {
    return prepared().list();
  }

  @Override
  public double oldestSeconds() {
    List<Prepared> all = list();
    long nowMillis = database.parts().options().clock().millis();
    return all.isEmpty() ? 0 : Math.max(0, nowMillis / 1e3 - all.getFirst().preparedMicros() / 1e6);
  }
}
