package io.phenixdb.torture.storage;

import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.campaign.Tally;
import java.util.List;
import java.util.Set;

/** A partly read result, whose rows are compared as they come. Used by one thread at a time. */
final class OpenCursor {
  /** Cancelled, shutting down, and a closed session or result. */
  private static final Set<String> STATES_OF_CLOSING = Set.of("57014", "57P01", "08003", "24000");

  private final Session session;
  private final CursorTable.Query query;
  private final Tally tally;
  private final Result result;
  private boolean exhausted;

  OpenCursor(Session session, CursorTable.Query query, Tally tally) {
    this.session = session;
    this.query = query;
    this.tally = tally;
    this.result = session.prepare(query.sql()).execute(List.of(), 0, 0);
  }

  void readBatch() {
    if (exhausted || !(result.next() instanceof Batch batch)) {
      exhausted = true;
      return;
    }
    for (String row : SessionRows.of(batch)) {
      if (!query.rows().remove(row)) {
        tally.fail("WRONG", query.sql() + " returns " + row);
      }
    }
  }

  /** Reads the remaining rows and closes the session. */
  void finish() {
    try (session;
        result) {
      while (!exhausted) {
        readBatch();
      }
    }
    if (query.rows().isEmpty()) {
      tally.count("read to the end");
    } else {
      tally.fail("WRONG", query.sql() + " ends without " + query.rows().size() + " of its rows");
    }
  }

  void finishWhileClosing() {
    try {
      finish();
    } catch (DatabaseException e) {
      if (STATES_OF_CLOSING.contains(e.state().code())) {
        tally.count("ended by the close");
      } else {
        tally.fail("WRONG", query.sql() + " fails with " + e.state().code() + ": " + e);
      }
    }
  }
}
