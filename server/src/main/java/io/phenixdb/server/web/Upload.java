package io.phenixdb.server.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileNames;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.file.copy.FileFormats;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.spill.SpillBytes;
import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A file that a browser sends in parts, to be previewed and loaded. The readers of {@code read_csv}
 * and the like read it, and its rows enter through COPY FROM STDIN, which needs only the rights on
 * the table. Confined to the session.
 */
final class Upload implements AutoCloseable {
  private static final int PREVIEW_ROWS = 20;
  private static final String SAVEPOINT = "console_load";

  private final TransactionalSession session;
  private final long timeoutMillis;
  private final long sizeBytes;
  private final SourceFile file;
  private final StatementResources resources;
  private final SpillBytes bytes;

  /** The file as the last request has opened it. Detecting its types reads megabytes. */
  private final Map<FileRequest, ReadableFile> detected = new HashMap<>();

  private volatile long expectedRows = -1;

  /**
   * An upload without bytes.
   *
   * @param timeoutMillis the server's limit for a statement, or 0
   */
  Upload(String name, long sizeBytes, TransactionalSession session, long timeoutMillis) {
    Path path = FileNames.path(name.replaceAll("[/\\\\]", "_"));
    this.session = session;
    this.timeoutMillis = timeoutMillis;
    this.sizeBytes = sizeBytes;
    this.resources = session.workspace().newResources();
    this.bytes = new SpillBytes(resources.files());
    this.file = new SourceFile(path, bytes);
  }

  /** The format that the file's name tells, or else CSV. */
  String format() {
    return FileFormats.ofCopy("", file).name();
  }

  /** An estimate of the rows while they are loaded, or else -1. Callable from any thread. */
  long expectedRows() {
    return expectedRows;
  }

  /** Adds a part. One that has arrived before is ignored, so that it can be sent again. */
  void append(long offsetBytes, byte[] part) {
    long end = offsetBytes + part.length;
    if (end <= bytes.sizeBytes()) {
      return;
    }
    if (offsetBytes != bytes.sizeBytes() || end > sizeBytes) {
      throw incomplete();
    }
    bytes.append(part);
  }

  private DatabaseException incomplete() {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "%s of the %s bytes of %s have arrived; send the file again"
            .formatted(bytes.sizeBytes(), sizeBytes, file.name()));
  }

  /** The columns that the file has by itself. */
  List<FileColumn> columns(LoadRequest request) {
    return detect(request).columns();
  }

  /** Writes the first rows, with the values that loading would store. */
  void writeFirstRows(LoadRequest request, ArrayNode rows) {
    List<DataType> types;
    try (PreparedStatement typed = session.prepare(request.typedStatement())) {
      types = typed.parameters();
    }
    try (BatchCursor cursor = read(request, types)) {
      while (rows.size() < PREVIEW_ROWS && cursor.next() instanceof Batch batch) {
        for (int row = 0; row < batch.size() && rows.size() < PREVIEW_ROWS; row++) {
          ResultJson.writeRow(batch, row, session.zone(), rows);
        }
      }
    }
  }

  private ReadableFile detect(LoadRequest request) {
    if (bytes.sizeBytes() != sizeBytes) {
      throw incomplete();
    }
    FileRequest plain = fileRequest(request, List.of());
    detected.keySet().retainAll(Set.of(plain));
    return detected.computeIfAbsent(plain, this::open);
  }

  private FileRequest fileRequest(LoadRequest request, List<FileColumn> types) {
    return new FileRequest(List.of(file.name()), request.format(), request.options(), types);
  }

  private ReadableFile open(FileRequest request) {
    FileFormat format = FileFormats.named(request.format());
    request.options().requireOnly(format.options(), "a " + format.name() + " file");
    return format.open(List.of(file), request);
  }

  /** A column whose type is the detected one keeps its detected notation too. */
  private BatchCursor read(LoadRequest request, List<DataType> types) {
    ReadableFile found = detect(request);
    int[] fields = request.columns().stream().mapToInt(LoadRequest.Column::field).toArray();
    List<FileColumn> changed = new ArrayList<>();
    for (int i = 0; i < fields.length; i++) {
      if (fields[i] < 0 || fields[i] >= found.columns().size()) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT, file.name() + " has no column " + fields[i]);
      }
      FileColumn column = found.columns().get(fields[i]);
      if (!column.type().equals(types.get(i))) {
        changed.add(new FileColumn(column.name(), types.get(i)));
      }
    }
    ReadableFile typed = changed.isEmpty() ? found : open(fileRequest(request, changed));
    return typed.read(fields, session.zone());
  }

  /** Loads all rows or none, and returns their number. A new table comes and goes with them. */
  long load(LoadRequest request) {
    if (!request.create()) {
      return copy(request);
    }
    boolean own = session.autoCommit() && !session.transaction().state().isBlock();
    execute(own ? "BEGIN" : "SAVEPOINT " + SAVEPOINT);
    try {
      execute(request.createStatement());
      long rows = copy(request);
      execute(own ? "COMMIT" : "RELEASE " + SAVEPOINT);
      return rows;
    } catch (RuntimeException failure) {
      if (own) {
        session.rollback();
      } else if (session.transaction().state() == TransactionState.OPEN) {
        session.rollbackToSavepoint(SAVEPOINT);
        session.releaseSavepoint(SAVEPOINT);
      }
      throw failure;
    }
  }

  private long copy(LoadRequest request) {
    expectedRows = (long) detect(request).rows();
    session.setCopySource(
        new CopySource() {
          @Override
          public InputStream text(int fields) {
            throw new IllegalStateException("the statement asks for binary rows");
          }

          @Override
          public BatchCursor binary(List<DataType> types) {
            return read(request, types);
          }
        });
    try {
      return execute(request.copyStatement());
    } finally {
      session.setCopySource(null);
      expectedRows = -1;
    }
  }

  private long execute(String sql) {
    try (PreparedStatement statement = session.prepareOnce(sql);
        Result result = statement.execute(List.of(), 0, timeoutMillis)) {
      return result.updateCount();
    }
  }

  @Override
  public void close() {
    resources.close();
  }
}
