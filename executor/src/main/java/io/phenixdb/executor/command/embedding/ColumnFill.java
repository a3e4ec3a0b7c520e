package io.phenixdb.executor.command.embedding;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills one column, each row in a transaction of its own, so that a writer waits for no more than a
 * commit. One thread works; {@link #status} is for any.
 *
 * <p>A row that fails is skipped, and delays no other. After {@link #FAILURES_IN_A_ROW} the model
 * is taken to be away, and nothing is tried for a while. That pause, and the one before skipped
 * rows are retried, doubles from a second to a minute.
 */
final class ColumnFill {
  private static final Logger LOGGER = LoggerFactory.getLogger(ColumnFill.class);

  /** Rows after which another column has its turn. */
  private static final int ROWS_A_TURN = 1_000;

  private static final int FAILURES_IN_A_ROW = 3;
  private static final long FIRST_DELAY_MILLIS = 1_000;
  private static final long LAST_DELAY_MILLIS = 60_000;

  private final long tableId;
  private final String column;
  private final InstantSource clock;
  private final Runnable onFailure;

  /** The version of the table in which nothing was left to do. */
  private long doneVersion = TableReader.NO_VERSION;

  /** Waiting rows that were skipped; they come before those that were not tried. */
  private long passed;

  private boolean paused;
  private long delayMillis = FIRST_DELAY_MILLIS;
  private long retryMillis;
  private long waiting;
  private long filled;
  private long failures;
  private @Nullable String problem;
  private volatile FillStatus status;

  ColumnFill(long tableId, String column, InstantSource clock, Runnable onFailure) {
    this.onFailure = onFailure;
    this.tableId = tableId;
    this.column = column;
    this.clock = clock;
    this.status = new FillStatus(tableId, column, 0, 0, 0, 0, null);
  }

  FillStatus status() {
    return status;
  }

  /** Whether there may be something to do in a version of the table. */
  boolean isDue(long version) {
    boolean changed = version == TableReader.NO_VERSION || version != doneVersion;
    return isRetryDue() || (changed && !paused);
  }

  private boolean isRetryDue() {
    return retryMillis != 0 && clock.millis() >= retryMillis;
  }

  /**
   * Fills some rows, unless the thread is interrupted.
   *
   * @param version of the table before
   * @return whether any was tried
   */
  boolean turn(Session session, WaitingRows rows, long version) {
    if (isRetryDue()) {
      passed = paused ? passed : 0;
      paused = false;
      retryMillis = 0;
    }
    doneVersion = TableReader.NO_VERSION;
    List<List<Object>> keys = List.of();
    try {
      waiting = rows.count(session);
      keys = rows.keys(session, passed, ROWS_A_TURN);
      if (keys.isEmpty()) {
        ended(version);
      } else {
        fill(session, rows, keys);
      }
    } catch (DatabaseException e) {
      failed(e);
      pause();
    }
    publish();
    return !keys.isEmpty();
  }

  private void fill(Session session, WaitingRows rows, List<List<Object>> keys) {
    int inARow = 0;
    try (PreparedStatement filling = rows.filling(session)) {
      for (int i = 0; i < keys.size() && !paused && !Thread.currentThread().isInterrupted(); i++) {
        try (Result result = filling.execute(keys.get(i), 0, 0)) {
          filled += result.updateCount();
          waiting -= result.updateCount();
          passed += 1 - result.updateCount(); // gone, or a trigger keeps it as it is
          inARow = 0;
        } catch (DatabaseException e) {
          failed(e);
          passed++;
          if (++inARow == FAILURES_IN_A_ROW) {
            pause();
          }
        }
        publish();
      }
    }
  }

  /** Every row has been tried. */
  private void ended(long version) {
    doneVersion = version;
    if (waiting == 0) {
      passed = 0;
      retryMillis = 0;
      delayMillis = FIRST_DELAY_MILLIS;
      problem = null;
    } else if (retryMillis == 0) {
      retryLater();
    }
  }

  private void failed(DatabaseException failure) {
    if (problem == null && !Thread.currentThread().isInterrupted()) {
      LOGGER.warn("vectors of column {} will be tried again: {}", column, failure.getMessage());
    }
    failures++;
    onFailure.run();
    problem = Objects.toString(failure.getMessage());
  }

  private void pause() {
    paused = true;
    retryLater();
  }

  private void retryLater() {
    retryMillis = clock.millis() + delayMillis;
    delayMillis = Math.min(LAST_DELAY_MILLIS, 2 * delayMillis);
  }

  private void publish() {
    status =
        new FillStatus(
            tableId, column, Math.max(0, waiting), filled, failures, retryMillis, problem);
  }
}
