package io.phenixdb.jdbc;

import io.phenixdb.jdbc.spi.BatchPart;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.value.BufferedRows;
import io.phenixdb.jdbc.value.ResultColumns;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * One run of a batch whose statements return rows, such as generated keys. In auto-commit mode it
 * is one transaction. Confined to a thread.
 */
final class BatchWithRows {
  private final PhenixConnection connection;
  private final Meta.StatementHandle statement;
  private final List<List<@Nullable Object>> lists;
  private final ExecutionOptions options;
  private final long[] counts;
  private int done;

  /** Whether the database has inserted all lists so far in groups. */
  private boolean together = true;

  private @Nullable ResultColumns columns;
  private @Nullable BufferedRows rows;

  BatchWithRows(
      PhenixConnection connection,
      Meta.StatementHandle statement,
      List<List<@Nullable Object>> lists,
      ExecutionOptions options) {
    this.connection = connection;
    this.statement = statement;
    this.lists = lists;
    this.options = options;
    this.counts = new long[lists.size()];
  }

  /** Runs the statement for each list of values, and returns the update counts. */
  long[] run() throws SQLException {
    DatabaseMeta database = connection.database();
    boolean inParts = database.runsBatchParts();
    boolean ownsTransaction = !inParts && database.commitsEachStatement(connection.handle);
    if (ownsTransaction) {
      connection.setAutoCommit(false);
    }
    try {
      while (done < counts.length) {
        BatchPart part =
            inParts
                ? database.executeBatchPart(statement, lists.subList(done, counts.length), options)
                : executeNext();
        ownsTransaction |= part.leftOpen();
        take(part);
      }
      if (ownsTransaction) {
        connection.commit();
      }
      return counts;
    } catch (SQLException | RuntimeException e) {
      if (ownsTransaction) {
        connection.rollback();
      }
      throw e;
    } finally {
      if (ownsTransaction) {
        connection.setAutoCommit(true);
      }
    }
  }

  private BatchPart executeNext() {
    DatabaseMeta database = connection.database();
    try {
      Execution group =
          together
              ? database.insertTogether(statement, lists.subList(done, counts.length), options)
              : null;
      together = group != null;
      return new BatchPart(
          group == null
              ? List.of(database.executePrepared(statement, lists.get(done), options))
              : BatchPart.ofEach(group),
          null,
          false);
    } catch (SQLException e) {
      return new BatchPart(List.of(), e, false);
    }
  }

  private void take(BatchPart part) throws BatchUpdateException {
    try {
      for (Execution execution : part.executions()) {
        Execution.Rows returned = execution.rows();
        if (returned != null) {
          columns = returned.columns();
          if (rows == null) {
            rows = new BufferedRows(columns.types());
          }
          rows.addAll(returned.cursor());
        }
        counts[done++] = Math.max(0, execution.updateCount());
      }
      if (part.failure() != null) {
        throw part.failure();
      }
    } catch (SQLException e) {
      throw new BatchUpdateException(
          e.getMessage(), e.getSQLState(), e.getErrorCode(), Arrays.copyOf(counts, done), e);
    }
  }

  /** Hands the rows of all executions over as generated keys, if there were any. */
  void offerKeys(StatementOutcome outcome) {
    if (columns != null && rows != null) {
      outcome.acceptKeys(columns, rows);
    }
  }
}
