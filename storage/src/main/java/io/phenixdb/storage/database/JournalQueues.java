package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.journal.AccessLog;
import io.phenixdb.storage.transaction.journal.AuditTrail;
import io.phenixdb.storage.transaction.journal.ChangeFeed;
import io.phenixdb.storage.transaction.journal.JournalFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The open queues of a journal; null stands for one that is switched off. The owner closes them.
 */
record JournalQueues(
    @Nullable AuditTrail audit, @Nullable ChangeFeed feed, @Nullable AccessLog accesses)
    implements AutoCloseable {

  /**
   * Opens the queues that the options ask for.
   *
   * @param directory of the database
   * @param applied index up to which the log may be gone
   * @throws DatabaseException XX001 when one is damaged, 53100 when the disk is full
   */
  static JournalQueues open(
      Encryption files, Path directory, JournalOptions options, Clock clock, long applied) {
    AuditTrail audit = null;
    ChangeFeed feed = null;
    AccessLog accesses = null;
    try {
      if (options.audit()) {
        audit = AuditTrail.open(files, JournalFolders.audit(directory), clock);
      }
      if (options.changes()) {
        feed = ChangeFeed.open(files, JournalFolders.changes(directory), clock, applied);
      }
      if (options.accesses()) {
        accesses = AccessLog.open(files, JournalFolders.accesses(directory), clock);
      }
      return new JournalQueues(audit, feed, accesses);
    } catch (IOException | RuntimeException | Error e) {
      new JournalQueues(audit, feed, accesses).close();
      if (e instanceof IOException failure) {
        throw DiskFailure.of("cannot open the journal", failure);
      }
      if (e instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) e;
    }
  }

  /** Whether one was left in the middle of an entry: they must be closed and opened again. */
  boolean areBroken() {
    return (audit != null && audit.isBroken())
        || (feed != null && feed.isBroken())
        || (accesses != null && accesses.isBroken());
  }

  /** Makes everything in them survive a power failure. */
  void force() {
    try {
      if (audit != null) {
        audit.force();
      }
      if (feed != null) {
        feed.force();
      }
      if (accesses != null) {
        accesses.force();
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot force the journal", e);
    }
  }

  /** Deletes what is too old or too much. */
  void retain(long nowMillis, JournalOptions options) {
    long keepMillis = TimeUnit.DAYS.toMillis(options.keepDays());
    try {
      if (feed != null) {
        feed.retain(nowMillis, keepMillis, options.maxBytes());
      }
      if (accesses != null) {
        accesses.retain(nowMillis, keepMillis, options.maxBytes());
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot delete old days of the journal", e);
    }
  }

  /** What is wrong with them. */
  List<String> verify() {
    List<String> problems = new ArrayList<>();
    if (audit != null) {
      problems.addAll(audit.verify());
    }
    if (feed != null) {
      problems.addAll(feed.verify());
    }
    if (accesses != null) {
      problems.addAll(accesses.verify());
    }
    return problems;
  }

  @Override
  public void close() {
    if (audit != null) {
      audit.close();
    }
    if (feed != null) {
      feed.close();
    }
    if (accesses != null) {
      accesses.close();
    }
  }
}
