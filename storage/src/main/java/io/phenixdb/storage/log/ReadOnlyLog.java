package io.phenixdb.storage.log;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A read-only log; appending fails with 25006. Closes the log that it reads. */
public record ReadOnlyLog(CommitLog log) implements CommitLog {
  @Override
  public boolean keepsRecords() {
    return true;
  }

  @Override
  public CompletableFuture<LogPosition> append(List<LogRecord> batch) {
    throw refusal();
  }

  /** What a change is answered. */
  public static DatabaseException refusal() {
    return new DatabaseException(
        SqlState.READ_ONLY_TRANSACTION,
        "the database is open for reading alone; open it without readOnly to change it");
  }

  @Override
  public void readAfter(LogPosition position, LogConsumer consumer) {
    log.readAfter(position, consumer);
  }

  @Override
  public void truncateBefore(LogPosition position) {}

  @Override
  public LogPosition durable() {
    return log.durable();
  }

  @Override
  public LogPosition last() {
    return log.last();
  }

  @Override
  public void sync() {}

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  @Override
  public void onRoleChange(RoleListener listener) {}

  @Override
  public Counters counters() {
    return log.counters();
  }

  @Override
  public void close() {
    log.close();
  }
}
