package io.phenixdb.server.web;

import com.fasterxml.jackson.core.JsonGenerator;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.RowProgress;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.avatica.Meta;

/**
 * A connection of a console's page. The page numbers its statements; each has at most one open
 * result, which is read in pages. Thread-safe: statements run one at a time, cancelling is possible
 * meanwhile.
 */
final class ConsoleConnection {
  private static final int MAX_PAGE_ROWS = 10_000;

  private final PhenixMeta meta;
  private final Meta.ConnectionHandle handle;
  private final Map<Integer, ResultPages> results = new ConcurrentHashMap<>();

  private ConsoleConnection(PhenixMeta meta, Meta.ConnectionHandle handle) {
    this.meta = meta;
    this.handle = handle;
  }

  static ConsoleConnection open(PhenixMeta meta, String id, Identity identity) throws SQLException {
    Meta.ConnectionHandle handle = new Meta.ConnectionHandle(id);
    meta.openChecked(handle, identity);
    ConsoleConnection connection = new ConsoleConnection(meta, handle);
    connection.execute(0, "SET application_name = 'web console'", 1);
    return connection;
  }

  private Execution execute(int statement, String sql, int rows) throws SQLException {
    return meta.executeText(
        statement(statement),
        sql,
        KeyRequest.NONE,
        new ExecutionOptions(0, 0, rows, ExecutionOptions.Expected.ANY));
  }

  private Meta.StatementHandle statement(int number) {
    return new Meta.StatementHandle(handle.id, number, null);
  }

  /** Runs a statement and writes its outcome, with the first rows when there are any. */
  void run(int statement, String sql, int rows, JsonGenerator out)
      throws SQLException, IOException {
    int pageRows = checkedRows(rows);
    results.remove(statement);
    long start = System.nanoTime();
    Execution execution = execute(statement, sql, pageRows);
    Execution.Rows found = execution.rows();
    if (found != null) {
      ResultPages pages = new ResultPages(found);
      results.put(statement, pages);
      pages.writeColumns(out);
      writePage(statement, pages, pageRows, out);
    } else {
      closeStatement(statement);
    }
    if (execution.updateCount() >= 0) {
      out.writeNumberField("updateCount", execution.updateCount());
    }
    out.writeArrayFieldStart("warnings");
    for (String warning : execution.warnings()) {
      out.writeString(warning);
    }
    out.writeEndArray();
    out.writeNumberField("micros", (System.nanoTime() - start) / 1000);
  }

  /** Writes the next rows of a statement's result. */
  void fetch(int statement, int rows, JsonGenerator out) throws SQLException, IOException {
    int pageRows = checkedRows(rows);
    ResultPages pages = results.get(statement);
    if (pages == null) {
      throw SqlErrors.of("24000", "the result is closed: run the statement again");
    }
    writePage(statement, pages, pageRows, out);
  }

  private void writePage(int statement, ResultPages pages, int rows, JsonGenerator out)
      throws SQLException, IOException {
    boolean more = false;
    try {
      more = pages.writeRows(rows, out);
    } finally {
      // After an error, the cursor would look as if it had reached its end.
      if (!more) {
        closeStatement(statement);
      }
    }
  }

  private static int checkedRows(int rows) throws SQLException {
    if (rows < 1 || rows > MAX_PAGE_ROWS) {
      throw SqlErrors.of("22023", rows + " rows a page are not between 1 and " + MAX_PAGE_ROWS);
    }
    return rows;
  }

  /** Closes a statement and its result; one that is not open is no error. */
  void closeStatement(int statement) {
    results.remove(statement);
    meta.closeStatement(statement(statement));
  }

  /** Writes how many rows a running statement has processed, and how many it expects. */
  void writeProgress(int statement, JsonGenerator out) throws SQLException, IOException {
    RowProgress progress = meta.progress(statement(statement));
    out.writeNumberField("done", progress.done());
    out.writeNumberField("total", progress.total());
  }

  /** Cancels what a statement is running, if anything. */
  void cancel(int statement) throws SQLException {
    meta.cancelStatement(statement(statement));
  }

  /** Cancels what runs and closes the connection. */
  void close() {
    results.clear();
    meta.abort(handle);
  }
}
