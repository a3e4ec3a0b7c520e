package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.CopySource;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * One COPY FROM STDIN whose rows arrive in several requests. The statement runs in its own thread
 * and reads the parts as one stream. At most one part waits, so a fast client is held back.
 * Thread-safe.
 */
final class CopyUpload implements CopySource {
  /** Runs the statement with the rows of a source. */
  @FunctionalInterface
  interface Copy {
    MetaStatement.Outcome run(CopySource source) throws SQLException;
  }

  private final int statementId;
  private final Copy copy;
  private final CompletableFuture<MetaStatement.Outcome> outcome = new CompletableFuture<>();

  // Guarded by this.
  private ByteBuffer unread = ByteBuffer.allocate(0);
  private boolean ended;
  private boolean aborted;
  private boolean opened;

  CopyUpload(int statementId, Copy copy) {
    this.statementId = statementId;
    this.copy = copy;
  }

  int statementId() {
    return statementId;
  }

  void start() {
    Thread.ofPlatform().daemon().name("phenix-copy").start(this::run);
  }

  private void run() {
    try {
      outcome.complete(copy.run(this));
    } catch (SQLException | RuntimeException | Error e) {
      outcome.completeExceptionally(e);
    }
    synchronized (this) {
      notifyAll();
    }
  }

  /** Hands over a part once the one before has been read; throws if the statement has failed. */
  void send(byte[] rows) throws SQLException {
    synchronized (this) {
      while (unread.hasRemaining() && !outcome.isDone()) {
        await();
      }
      unread = ByteBuffer.wrap(rows);
      notifyAll();
    }
    if (outcome.isDone()) {
      finish();
    }
  }

  /** Ends the rows and waits for the statement. */
  MetaStatement.Outcome finish() throws SQLException {
    synchronized (this) {
      ended = true;
      notifyAll();
    }
    try {
      return outcome.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof SQLException failure ? failure : SqlFailures.sql(e);
    }
  }

  /** Lets the statement fail at its next read. */
  synchronized void abort() {
    aborted = true;
    notifyAll();
  }

  /** Whether the statement can only go on with another part. */
  synchronized boolean awaitsClient() {
    return !ended && !unread.hasRemaining() && !outcome.isDone();
  }

  @SuppressWarnings("WaitNotInLoop") // The callers loop.
  private void await() {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      abort();
      throw cancelled();
    }
  }

  private static DatabaseException cancelled() {
    return new DatabaseException(
        SqlState.QUERY_CANCELED, "COPY was cancelled before its rows ended");
  }

  private synchronized int read(byte[] target, int offset, int length) {
    while (!aborted && !ended && !unread.hasRemaining()) {
      await();
    }
    if (aborted) {
      throw cancelled();
    }
    if (!unread.hasRemaining()) {
      return -1;
    }
    int count = Math.min(length, unread.remaining());
    unread.get(target, offset, count);
    notifyAll();
    return count;
  }

  @Override
  public synchronized InputStream text(int fields) {
    if (opened) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE, "the rows of COPY cannot be read twice; send them again");
    }
    opened = true;
    return new InputStream() {
      @Override
      public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] target, int offset, int length) {
        return CopyUpload.this.read(target, offset, length);
      }
    };
  }

  @Override
  public BatchCursor binary(List<DataType> types) {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "binary COPY needs the PostgreSQL port; use csv or text");
  }
}
