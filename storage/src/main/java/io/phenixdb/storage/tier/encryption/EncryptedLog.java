package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A log that encrypts payloads and passes them to another log. Thread-safe. */
final class EncryptedLog implements CommitLog {
  private final CommitLog log;
  private final LogCipher sealing;

  /** In front of a log, which is closed with this one. */
  EncryptedLog(CommitLog log, LogCipher sealing) {
    this.log = log;
    this.sealing = sealing;
  }

  private List<LogRecord> sealed(List<LogRecord> batch) {
    List<LogRecord> all = new ArrayList<>(batch.size());
    for (LogRecord content : batch) {
      all.add(sealing.seal(content));
    }
    return all;
  }

  @Override
  public boolean keepsRecords() {
    return log.keepsRecords();
  }

  @Override
  public CompletableFuture<LogPosition> append(List<LogRecord> batch) {
    return log.append(sealed(batch));
  }

  @Override
  public CompletableFuture<LogPosition> enqueue(List<LogRecord> batch, Durability durability) {
    return log.enqueue(sealed(batch), durability);
  }

  @Override
  public CompletableFuture<LogPosition> enqueueLarge(
      Iterator<LogRecord> commit, Durability durability) {
    return log.enqueueLarge(sealedLazily(commit), durability);
  }

  @Override
  public void reserve(Iterator<LogRecord> records) {
    log.reserve(sealedLazily(records));
  }

  private Iterator<LogRecord> sealedLazily(Iterator<LogRecord> records) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return records.hasNext();
      }

      @Override
      public LogRecord next() {
        return sealing.seal(records.next());
      }
    };
  }

  @Override
  public void advance(Durability durability) {
    log.advance(durability);
  }

  @Override
  public void handOver() {
    log.handOver();
  }

  @Override
  public void await(CompletableFuture<LogPosition> appended, Durability durability) {
    log.await(appended, durability);
  }

  @Override
  public void readAfter(LogPosition position, LogConsumer consumer) {
    log.readAfter(position, (at, content) -> consumer.accept(at, sealing.open(content)));
  }

  @Override
  public void truncateBefore(LogPosition position) {
    log.truncateBefore(position);
  }

  @Override
  public void endFile() {
    log.endFile();
  }

  @Override
  public LogPosition durable() {
    return log.durable();
  }

  @Override
  public LogPosition last() {
    return log.last();
  }

  @Override
  public void sync() {
    log.sync();
  }

  @Override
  public Role role() {
    return log.role();
  }

  @Override
  public void onRoleChange(RoleListener listener) {
    log.onRoleChange(listener);
  }

  @Override
  public Counters counters() {
    return log.counters();
  }

  @Override
  public void close() {
    log.close();
  }
}
