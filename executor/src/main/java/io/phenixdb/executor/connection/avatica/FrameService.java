package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.wire.ColumnsCodec;
import io.phenixdb.jdbc.wire.DriverFormat;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.ParameterCodec;
import io.phenixdb.jdbc.wire.RouteRequest;
import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.jdbc.wire.SettingsCodec;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.jdbc.wire.WireOutput;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.avatica.Meta.ConnectionHandle;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.jspecify.annotations.Nullable;

/**
 * Answers the messages of {@link FrameProtocol} from a {@link PhenixMeta}. Thread-safe; a request
 * waits for its connection's lock, but for cancel, progress and ping.
 */
public final class FrameService {
  /** Rows in one response end when they take this many bytes. */
  static final int FRAME_BYTES = 4 << 20;

  private static final long NO_COUNT = -1;

  private final PhenixMeta meta;
  private final CombinedRequests combined;

  /** Answers for a database. */
  public FrameService(PhenixMeta meta) {
    this.meta = meta;
    this.combined = new CombinedRequests(meta);
  }

  /** The response to a request; errors are responses too. */
  public byte[] answer(byte[] request) {
    return respond(new WireInput(request, 2 * HeapLimits.VALUES), false);
  }

  private byte[] respond(WireInput request, boolean wrapped) {
    try {
      return answer(request, wrapped);
    } catch (SQLException e) {
      return FrameProtocol.error(e);
    } catch (RuntimeException e) {
      return FrameProtocol.error(SqlFailures.sql(e));
    }
  }

  private byte[] answer(WireInput request, boolean wrapped) throws SQLException {
    FrameProtocol.Operation operation = FrameProtocol.readOperation(request);
    String connectionId = request.getText();
    return switch (operation) {
      case ROUTED -> {
        if (wrapped) {
          throw WireInput.malformed("nested routing envelopes");
        }
        yield routed(connectionId, request);
      }
      case AFTER_CHANGES -> {
        if (wrapped) {
          throw WireInput.malformed("nested envelopes");
        }
        yield combined.afterChanges(connectionId, request, () -> respond(request, true));
      }
      case PREPARE -> prepare(connectionId, request);
      case EXECUTE -> execute(handle(connectionId, request), request);
      case EXECUTE_TEXT -> executeText(handle(connectionId, request), request);
      case COPY -> copy(handle(connectionId, request), request);
      case FETCH -> fetch(handle(connectionId, request), request.getInt());
      case BATCH -> batch(handle(connectionId, request), request);
      case BATCH_TEXT -> batchText(handle(connectionId, request), request);
      case PREPARE_AS -> combined.prepare(handle(connectionId, request), request);
      case PREPARE_AND_EXECUTE ->
          combined.prepareAndExecute(handle(connectionId, request), request);
      case BATCH_WITH_ROWS -> combined.batch(handle(connectionId, request), request);
      case CANCEL -> {
        meta.cancelStatement(handle(connectionId, request));
        yield ok().toByteArray();
      }
      case PROGRESS -> {
        RowProgress progress = meta.progress(handle(connectionId, request));
        yield ok().putLong(progress.done()).putLong(progress.total()).toByteArray();
      }
      case PING -> {
        MetaConnection connection = meta.requireConnection(connectionId);
        if (!connection.session().isOpen()) {
          throw SqlErrors.of("08003", "the session was ended; open another connection");
        }
        yield ok().toByteArray();
      }
      case OPEN -> open(connectionId, request);
      case CLOSE -> {
        meta.closeConnection(new ConnectionHandle(connectionId));
        yield ok().toByteArray();
      }
      case SETTINGS -> settings(connectionId, request);
      case COMMIT -> {
        meta.commit(new ConnectionHandle(connectionId));
        yield ok().toByteArray();
      }
      case ROLLBACK -> {
        meta.rollback(new ConnectionHandle(connectionId));
        yield ok().toByteArray();
      }
      case CLOSE_STATEMENT -> {
        meta.closeStatement(handle(connectionId, request));
        yield ok().toByteArray();
      }
    };
  }

  private byte[] open(String connectionId, WireInput request) throws SQLException {
    Map<String, String> properties = SettingsCodec.readProperties(request);
    int kinds = FrameProtocol.readFlags(request);
    int flags = FrameProtocol.readFlags(request);
    if (kinds == 0 || flags == 0) {
      throw SqlErrors.of(
          "08004",
          "the JDBC driver is older than release 0.5.0; replace it with this release's phenix-jdbc");
    }
    meta.openConnection(
        new ConnectionHandle(connectionId),
        properties,
        (flags & FrameProtocol.CURRENT_FORMAT) != 0);
    int granted =
        RoutedCall.mayRoute(meta.requireConnection(connectionId))
            ? 0
            : flags & FrameProtocol.COMBINED_REQUESTS;
    WireOutput response = ok().putByte(FrameProtocol.SIZED_INTEGERS | granted);
    if (meta.requireConnection(connectionId).forms().format() == DriverFormat.TEXTS) {
      response.putByte(FrameProtocol.POSTGRESQL);
    }
    return response.toByteArray();
  }

  private byte[] routed(String connectionId, WireInput request) throws SQLException {
    RouteRequest route = RouteRequest.read(request);
    RoutedCall call;
    try {
      call = RoutedCall.on(meta.requireConnection(connectionId));
      if (call == null) {
        throw SqlErrors.unsupported("routing without shards in a cluster");
      }
      call.admit(route);
    } catch (SQLException e) {
      return refusal(e);
    } catch (RuntimeException e) {
      return refusal(SqlFailures.sql(e));
    }
    byte[] answer = respond(request, true);
    WireOutput response = ok().putBoolean(true);
    call.report(route).write(response);
    return response.putRaw(answer, 0, answer.length).toByteArray();
  }

  /** Tells the driver that its request has not run, so that it may try another node. */
  private static byte[] refusal(SQLException reason) {
    byte[] error = FrameProtocol.error(reason);
    return ok().putBoolean(false).putRaw(error, 0, error.length).toByteArray();
  }

  private static StatementHandle handle(String connectionId, WireInput request)
      throws SQLException {
    return new StatementHandle(connectionId, request.getInt(), null);
  }

  static WireOutput ok() {
    return new WireOutput(2048).putByte(FrameProtocol.OK);
  }

  private byte[] settings(String connectionId, WireInput request) throws SQLException {
    WireOutput response = ok();
    SettingsCodec.write(
        response,
        meta.connectionSync(new ConnectionHandle(connectionId), SettingsCodec.read(request)));
    if (request.remaining() > 0 && request.getBoolean()) {
      response.putBoolean(meta.commitsEachStatement(new ConnectionHandle(connectionId)));
    }
    return response.toByteArray();
  }

  private byte[] prepare(String connectionId, WireInput request) throws SQLException {
    String sql = request.getText();
    KeyRequest keys = FrameProtocol.readKeys(request);
    MetaStatement statement = meta.prepareOn(new ConnectionHandle(connectionId), sql, keys);
    WireOutput response = describe(statement, ok().putInt(statement.id()));
    if (RoutedCall.on(statement.connection()) != null) {
      RoutingKey.write(response, statement.routingKey());
    }
    return response.toByteArray();
  }

  /** Appends the parameter types and the columns of a prepared statement. */
  static WireOutput describe(MetaStatement statement, WireOutput output) {
    DriverFormat format = statement.connection().forms().format();
    ColumnsCodec.writeTypes(output, statement.parameters(), format);
    ColumnsCodec.write(output, statement.preparedColumns(), format);
    return output;
  }

  private byte[] execute(StatementHandle handle, WireInput request) throws SQLException {
    ExecutionOptions options = FrameProtocol.readOptions(request);
    List<@Nullable Object> values = ParameterCodec.readAll(request);
    readReassignment(meta, handle, request);
    return execute(meta.requireStatement(handle), values, options);
  }

  /** The response to one execution of a prepared statement. */
  static byte[] execute(
      MetaStatement statement, List<@Nullable Object> values, ExecutionOptions options)
      throws SQLException {
    MetaStatement.Lookup lookup = statement.lookUp(values, options);
    if (lookup == null) {
      return execution(statement, statement.execute(values, options), options.fetchSize());
    }
    WireOutput response =
        head(
            statement,
            new MetaStatement.Outcome(NO_COUNT, null, lookup.columns(), false, List.of()),
            true);
    response.putBoolean(true).putInt(lookup.rows().size());
    lookup.rows().forEach(row -> BlockWriter.write(response, row, 0, 1));
    return response.toByteArray();
  }

  static void readReassignment(PhenixMeta meta, StatementHandle handle, WireInput request)
      throws SQLException {
    if (request.remaining() > 0 && request.getBoolean()) {
      meta.reassign(new ConnectionHandle(handle.connectionId));
    }
  }

  private byte[] executeText(StatementHandle handle, WireInput request) throws SQLException {
    ExecutionOptions options = FrameProtocol.readOptions(request);
    String sql = request.getText();
    KeyRequest keys = FrameProtocol.readKeys(request);
    readReassignment(meta, handle, request);
    MetaStatement statement = meta.textStatement(handle);
    try {
      MetaStatement.Outcome outcome = statement.execute(sql, keys, options);
      return execution(statement, outcome, options.fetchSize());
    } finally {
      forgetFinished(statement);
    }
  }

  private byte[] copy(StatementHandle handle, WireInput request) throws SQLException {
    CopyPart part =
        new CopyPart(request.getNullableText(), request.getBytes(), request.getBoolean());
    MetaStatement statement = meta.textStatement(handle);
    return head(statement, statement.copy(part), false).toByteArray();
  }

  /**
   * A statement that was not prepared is forgotten with its result: the client need not close it.
   */
  private static void forgetFinished(MetaStatement statement) {
    OpenResult open = statement.open();
    if (statement.isText() && (open == null || open.isClosed())) {
      statement.connection().closeStatement(statement.id());
    }
  }

  /** The response to an execution, with at most a number of its rows. */
  static byte[] execution(MetaStatement statement, MetaStatement.Outcome outcome, int maxRows)
      throws SQLException {
    OpenResult open = outcome.open();
    WireOutput response = head(statement, outcome, open != null);
    if (open != null) {
      open.writeFrame(response, maxRows);
    }
    return response.toByteArray();
  }

  /** The answer to an execution, up to its rows. */
  private static WireOutput head(
      MetaStatement statement, MetaStatement.Outcome outcome, boolean hasRows) {
    boolean newColumns = hasRows && !outcome.columns().equals(statement.preparedColumns());
    int flags =
        (hasRows ? FrameProtocol.HAS_ROWS : 0)
            | (newColumns ? FrameProtocol.HAS_COLUMNS : 0)
            | (outcome.keys() ? FrameProtocol.ROWS_ARE_KEYS : 0);
    WireOutput response = ok().putLong(outcome.updateCount()).putByte(flags);
    response.putInt(outcome.warnings().size());
    for (String warning : outcome.warnings()) {
      response.putText(warning);
    }
    if (newColumns) {
      ColumnsCodec.write(response, outcome.columns(), statement.connection().forms().format());
    }
    return response;
  }

  private byte[] fetch(StatementHandle handle, int rows) throws SQLException {
    MetaStatement statement = meta.requireStatement(handle);
    OpenResult open = statement.open();
    if (open == null) {
      throw SqlErrors.of(SqlErrors.INVALID_STATE, "statement " + handle.id + " has no open result");
    }
    WireOutput response = ok();
    try {
      if (rows <= 0) {
        open.close();
        response.putBoolean(true).putInt(0);
      } else {
        open.writeFrame(response, rows);
      }
    } finally {
      forgetFinished(statement);
    }
    return response.toByteArray();
  }

  private byte[] batch(StatementHandle handle, WireInput request) throws SQLException {
    return counts(meta.executePreparedBatch(handle, readLists(request)));
  }

  static List<List<@Nullable Object>> readLists(WireInput request) throws SQLException {
    int count = request.getCount(4);
    List<List<@Nullable Object>> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(ParameterCodec.readAll(request));
    }
    return values;
  }

  private byte[] batchText(StatementHandle handle, WireInput request) throws SQLException {
    int count = request.getCount(4);
    List<String> texts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      texts.add(request.getText());
    }
    return counts(meta.executeTextBatch(handle, texts));
  }

  private static byte[] counts(long[] counts) {
    return ok().putInt(counts.length).putLongs(counts, 0, counts.length).toByteArray();
  }
}
