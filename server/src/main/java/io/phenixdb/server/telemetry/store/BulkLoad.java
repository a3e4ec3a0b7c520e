package io.phenixdb.server.telemetry.store;

import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Inserts the rows of a table as column batches, by one COPY. Confined to the session. */
final class BulkLoad implements CopySource, BatchCursor {
  private final TableRows rows;
  private int next;

  private BulkLoad(TableRows rows) {
    this.rows = rows;
  }

  /** Whether COPY gives the rows what single inserts would. It writes NULL and not a default. */
  static boolean suits(TableRows rows) {
    return rows.filledColumns().stream()
        .noneMatch(column -> column.hasDefault() && column.values().size() < rows.size());
  }

  /** Inserts all rows, or fails. */
  static void run(Session session, QualifiedName table, TableRows rows) {
    session.setCopySource(new BulkLoad(rows));
    try (PreparedStatement copy = session.prepare(Statements.copy(table, rows.filledColumns()));
        Result _ = copy.execute(List.of(), 0, 0)) {
      // The rows are inserted when the statement returns.
    } finally {
      session.setCopySource(null);
    }
  }

  @Override
  public InputStream text(int fields) {
    throw new IllegalStateException("the statement asks for binary rows");
  }

  @Override
  public BatchCursor binary(List<DataType> types) {
    if (!types.equals(rows.filledColumns().stream().map(ColumnValues::type).toList())) {
      throw new DatabaseException(SqlState.DATATYPE_MISMATCH, "COPY expects other types");
    }
    return this;
  }

  @Override
  public @Nullable Batch next() {
    int from = next;
    next = Math.min(rows.size(), from + Batch.TARGET_ROWS);
    return from == next ? null : rows.batch(from, next, true);
  }
}
