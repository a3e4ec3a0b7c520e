package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the points of one request. Confined to the session.
 *
 * <ol>
 *   <li>The reader converts the values to the types that the columns have now.
 *   <li>If tables or columns are missing, they are created and the request is read again, because
 *       another request may have created them first, with other types.
 *   <li>All rows are written in one transaction, those of each table by one COPY. If that fails,
 *       because a point exists or is refused, the table is written row by row.
 * </ol>
 */
public final class Ingestion {
  private static final int MAX_ROUNDS = 10;
  private static final long MEMORY_BYTES = 2 * HeapLimits.REQUEST_BYTES;

  private final Session session;
  private final SessionTables tables;
  private boolean inBulk = true;

  /**
   * What has been committed.
   *
   * @param written the points that were inserted or changed
   * @param unchanged the points that existed and were left as they were
   * @param omissions the kinds of attachments that were left out of stored points
   */
  public record Outcome(long written, long unchanged, Refusals refusals, List<String> omissions) {}

  /** An ingestion through a new session, whose settings it changes. */
  public Ingestion(Database database, Session session) {
    this.session = session;
    this.tables = new SessionTables(database, session);
    session.setIsolation(IsolationLevel.READ_COMMITTED);
    // Senders forget a batch when it is acknowledged, whatever the database's commit mode is.
    session.setOption("synchronous_commit", "on");
  }

  /**
   * Stores what can be stored, and returns when it is durable.
   *
   * @throws DatabaseException if no point was stored, or if the outcome of the commit is unknown
   */
  public Outcome store(Points.Reader reader) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      try {
        if (tryToStore(reader) instanceof Outcome outcome) {
          return outcome;
        }
      } catch (DatabaseException failure) {
        boolean racedForKey = inBulk && failure.state() == SqlState.UNIQUE_VIOLATION;
        if (!racedForKey && !failure.code().startsWith("40")) {
          throw failure;
        }
        inBulk &= !racedForKey;
      }
    }
    throw new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "other transactions keep changing the tables of this request; send it again");
  }

  /** Returns null if the request has to be read again. */
  private @Nullable Outcome tryToStore(Points.Reader reader) {
    Points points = new Points(tables, new MemoryBudget(MEMORY_BYTES));
    reader.read(points);
    boolean changed = false;
    for (TableRows rows : points.tables()) {
      changed |= tables.createMissing(rows);
    }
    if (changed) {
      tables.awaitChanges();
      return null;
    }
    session.setAutoCommit(false);
    try {
      return write(points);
    } finally {
      if (session.isOpen()) {
        session.rollback();
        session.setAutoCommit(true);
      }
    }
  }

  private @Nullable Outcome write(Points points) {
    Refusals refusals = points.refusals();
    long written = 0;
    long unchanged = 0;
    for (TableRows rows : points.tables()) {
      if (loadInBulk(rows, refusals)) {
        written += rows.size();
        continue;
      }
      int refusedBefore = refusals.count();
      RowByRowLoad load = new RowByRowLoad(session, tables.qualified(rows.name()), rows, refusals);
      load.run();
      if (refusals.count() > refusedBefore && tables.hasChanged(rows)) {
        return null;
      }
      if (rows.shape().holdsPoints()) {
        written += load.written();
        unchanged += load.unchanged();
      }
    }
    session.commit();
    return new Outcome(written, unchanged, refusals, points.omissions());
  }

  /** Rows that describe points mostly exist, so COPY would fail for them. */
  private boolean loadInBulk(TableRows rows, Refusals refusals) {
    if (!inBulk
        || !rows.shape().holdsPoints()
        || !BulkLoad.suits(rows)
        || IntStream.range(0, rows.size()).map(rows::part).anyMatch(refusals::contains)) {
      return false;
    }
    try {
      BulkLoad.run(session, tables.qualified(rows.name()), rows);
      return true;
    } catch (DatabaseException failure) {
      // The statement has been undone, and the transaction continues.
      Failures.ofPoints(failure);
      return false;
    }
  }
}
