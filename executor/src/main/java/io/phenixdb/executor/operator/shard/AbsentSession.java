package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.expression.lock.SessionLocks;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.operator.SystemTables;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The session of a fragment that runs on another node. It refuses what needs the real one. */
record AbsentSession(@Nullable Instant transactionStart) implements SessionControl, SystemTables {
  private static DatabaseException refusal() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "a plan fragment on another node has no session");
  }

  @Override
  public long ownId() {
    throw refusal();
  }

  @Override
  public String login() {
    throw refusal();
  }

  @Override
  public boolean cancel(long sessionId) {
    throw refusal();
  }

  @Override
  public String change(String setting, @Nullable String value, boolean local) {
    throw refusal();
  }

  @Override
  public List<String> databases() {
    throw refusal();
  }

  @Override
  public StorageEngine engineOf(String database) {
    throw refusal();
  }

  @Override
  public List<String> searchPath() {
    throw refusal();
  }

  @Override
  public SessionLocks locks() {
    throw refusal();
  }

  @Override
  public SessionChannels channels() {
    throw refusal();
  }

  @Override
  public boolean end(long sessionId) {
    throw refusal();
  }

  @Override
  public BatchCursor read(
      String schema,
      String table,
      int[] columns,
      Set<Integer> needed,
      Map<Integer, ScanKeys> keys,
      ExecutionContext context) {
    throw refusal();
  }

  @Override
  public String exportSnapshot(Transaction transaction) {
    throw refusal();
  }
}
