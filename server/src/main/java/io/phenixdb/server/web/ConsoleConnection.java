package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.servlet.http.HttpServletResponse;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A session of a console's page, with its results and its upload. The page numbers its requests,
 * and a result has the number of the request that ran it. Thread-safe: requests run one at a time,
 * and can be cancelled meanwhile.
 */
final class ConsoleConnection {
  private static final int MAX_PAGE_ROWS = 10_000;
  private static final int MAX_RESULTS = 500;

  /** A statement that has rows left keeps its memory and old versions of rows. */
  private static final int MAX_UNFINISHED_RESULTS = 30;

  private final PhenixMeta meta;
  private final Meta.ConnectionHandle handle;
  private final Database database;
  private final TransactionalSession session;
  private final LastAnswer last = new LastAnswer();
  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<Integer, KeptResult> results = new LinkedHashMap<>();
  private volatile @Nullable Upload upload;
  private volatile long exportedBytes = -1;

  ConsoleConnection(PhenixMeta meta, String id, Identity identity, Database database)
      throws SQLException {
    this.meta = meta;
    this.handle = new Meta.ConnectionHandle(id);
    this.database = database;
    this.session = (TransactionalSession) meta.openChecked(handle, identity, database);
    session.setOption("application_name", "web console");
  }

  LastAnswer last() {
    return last;
  }

  boolean isOpen() {
    return session.isOpen();
  }

  boolean isIdleIn(String name) {
    return database.name().equals(name) && !session.transaction().state().isBlock();
  }

  /** Writes what every answer tells: the state of the transaction and the catalog's version. */
  void writeState(ObjectNode out) {
    TransactionState state = session.transaction().state();
    if (!isOpen()) {
      out.put("transaction", "ended");
      return;
    }
    out.put("transaction", state.isAborted() ? "failed" : state.isBlock() ? "open" : "none");
    out.put("catalog", database.engine().catalog().version());
  }

  private Meta.StatementHandle statement(int request) {
    return new Meta.StatementHandle(handle.id, request, null);
  }

  private <T> T inSession(int request, Supplier<T> work) throws SQLException {
    lock.lock();
    try {
      return meta.withSession(statement(request), work);
    } finally {
      lock.unlock();
    }
  }

  /** Runs some work that writes an answer. */
  ObjectNode answer(int request, Consumer<ObjectNode> work) throws SQLException {
    return inSession(
        request,
        () -> {
          ObjectNode out = JsonNodeFactory.instance.objectNode();
          work.accept(out);
          return out;
        });
  }

  /**
   * Runs a statement, and writes its outcome with the first rows. Called within {@link #answer}.
   */
  void run(int request, String sql, int rows, ObjectNode out) {
    requirePageSize(rows);
    long start = System.nanoTime();
    long timeoutMillis = meta.limits().statementMillis();
    PreparedStatement statement = session.prepare(sql, Preparation.once(timeoutMillis));
    Result result;
    try {
      result = statement.execute(List.of(), 0, timeoutMillis);
    } catch (RuntimeException e) {
      statement.close();
      throw e;
    }
    out.put("tag", statement.tag()).put("updateCount", result.updateCount());
    if (result.columns().isEmpty()) {
      try (statement) {
        result.close();
      }
    } else {
      KeptResult kept = keep(request, new KeptResult(statement, result, session));
      ResultJson.writeColumns(kept.columns(), out.putArray("columns"));
      kept.writePage(0, rows, out);
    }
    ArrayNode warnings = out.putArray("warnings");
    result.warnings().forEach(warnings::add);
    out.put("micros", (System.nanoTime() - start) / 1000);
  }

  /** Adds a result, and closes the oldest ones that exceed the limits. */
  private KeptResult keep(int request, KeptResult result) {
    closeResults(List.of(request));
    List<Integer> unfinished =
        results.keySet().stream().filter(number -> !result(number).isComplete()).toList();
    if (unfinished.size() >= MAX_UNFINISHED_RESULTS) {
      closeResults(unfinished.subList(0, 1));
    } else if (results.size() >= MAX_RESULTS) {
      closeResults(List.of(results.firstEntry().getKey()));
    }
    results.put(request, result);
    return result;
  }

  /** The result of a request; 24000 if it is closed. Called within {@link #answer}. */
  KeptResult result(int request) {
    if (results.get(request) instanceof KeptResult result) {
      return result;
    }
    throw new DatabaseException(
        SqlState.INVALID_CURSOR_STATE, "the result is closed: run the statement again");
  }

  /** Closes results; one that is not open is no error. Called within {@link #answer}. */
  void closeResults(List<Integer> requests) {
    for (int request : requests) {
      if (results.remove(request) instanceof KeptResult result) {
        result.close();
      }
    }
  }

  static void requirePageSize(int rows) {
    if (rows < 1 || rows > MAX_PAGE_ROWS) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "a page has 1 to " + MAX_PAGE_ROWS + " rows, not " + rows);
    }
  }

  /** Sends all rows of a result. Other requests can run between its batches. */
  void export(int request, ExportFormat format, HttpServletResponse response)
      throws SQLException, IOException {
    exportedBytes = -1;
    KeptResult result = inSession(request, () -> result(request));
    try (BatchCursor rows = inSession(request, result::readAll)) {
      response.setContentType(format.contentType() + "; charset=utf-8");
      response.setHeader("Content-Disposition", "attachment");
      exportedBytes =
          format.write(
              result.columns(),
              result.zone(),
              () -> inSession(request, () -> Optional.ofNullable(rows.next())),
              response.getOutputStream());
    }
  }

  /** Replaces the upload by an empty one. Called within {@link #answer}. */
  Upload beginUpload(String name, long sizeBytes) {
    endUpload();
    Upload begun = new Upload(name, sizeBytes, session, meta.limits().statementMillis());
    upload = begun;
    return begun;
  }

  /** The current upload; 55000 if there is none. Called within {@link #answer}. */
  Upload upload() {
    if (upload instanceof Upload current) {
      return current;
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "no file has been sent; choose it again");
  }

  /** Deletes the uploaded file, if there is one. Called within {@link #answer}. */
  void endUpload() {
    try (Upload _ = upload) {
      upload = null;
    }
  }

  /**
   * Writes how many rows a running request has processed and expects, and the length of the last
   * export if that was complete.
   */
  void writeProgress(int request, ObjectNode out) throws SQLException {
    RowProgress progress = meta.progress(statement(request));
    long loaded = upload instanceof Upload file ? file.expectedRows() : -1;
    out.put("done", progress.done())
        .put("total", loaded < 0 ? progress.total() : Math.max(loaded, progress.done()))
        .put("exportedBytes", exportedBytes);
  }

  /** Cancels a request, if it is running. */
  void cancel(int request) throws SQLException {
    meta.cancelStatement(statement(request));
  }

  /** Cancels what runs, rolls the transaction back, and deletes the temporary files. */
  void close() {
    meta.abort(handle);
    lock.lock();
    try {
      closeResults(List.copyOf(results.keySet()));
      endUpload();
    } finally {
      lock.unlock();
    }
  }
}
