package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.BatchPart;
import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.NotPreparedException;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.url.ConnectionUrl;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.wire.ColumnsCodec;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.FrameProtocol.Operation;
import io.phenixdb.jdbc.wire.ParameterCodec;
import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.jdbc.wire.SettingsCodec;
import io.phenixdb.jdbc.wire.WireCursor;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.jdbc.wire.WireOutput;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.apache.calcite.avatica.ConnectionPropertiesImpl;
import org.jspecify.annotations.Nullable;

/** The client of a remote database over the {@link FrameProtocol}. Each connection has one. */
public final class RemoteMeta extends FrameMeta {
  /** Ids of unprepared statements begin here, above those that the server gives. */
  private static final int FIRST_TEXT_STATEMENT = 1 << 30;

  /** Longest wait for the answer to what the server does at once. */
  private static final int PROMPT_MILLIS = 10_000;

  /** Longest wait for each of the last messages on a connection that was given up. */
  private static final int FAREWELL_MILLIS = 1_000;

  /** Relative to the server's root. */
  private static final String PATH = FrameProtocol.PATH.substring(1);

  private final HttpTransport transport;
  private final Supplier<HttpTransport> newTransport;
  private volatile boolean reassigned;
  private volatile String connectionId = "";
  private volatile int running;
  private volatile boolean closed;
  private volatile boolean lost;

  private final AtomicInteger nextStatement = new AtomicInteger(FIRST_TEXT_STATEMENT);
  private final Map<Integer, ResultColumns> preparedColumns = new ConcurrentHashMap<>();
  private final Map<Integer, Boolean> openOnServer = new ConcurrentHashMap<>();

  private volatile @Nullable Envelope envelope;
  private volatile boolean combinesRequests;
  private final Descriptions descriptions = new Descriptions();
  private final DeferredChanges deferred = new DeferredChanges();

  /** The statements whose types are assumed, by their ids. */
  private final Map<Integer, Descriptions.Description> assumed = new ConcurrentHashMap<>();

  /** Wraps the requests that use the session, and unwraps their responses. */
  interface Envelope {
    WireOutput wrap(WireOutput request);

    /** Reads a response up to the status of the wrapped one. */
    void unwrap(WireInput response) throws SQLException;

    /** The request has certainly not reached the database. */
    void undelivered();
  }

  /** A prepared statement, and its key if it can be routed. */
  record Keyed(Prepared prepared, @Nullable RoutingKey key) {}

  /** A client of the server that a URL names; nothing is sent yet. */
  public RemoteMeta(ConnectionUrl.Server url, Properties properties) throws SQLException {

    int connectMillis = ConnectionProperty.CONNECT_TIMEOUT.number(properties, 0, Integer.MAX_VALUE);
    int socketMillis = ConnectionProperty.SOCKET_TIMEOUT.number(properties, 0, Integer.MAX_VALUE);
    boolean ssl = ConnectionProperty.SSL.flag(properties);
    @Nullable SSLSocketFactory tls = ClientTls.sockets(properties);
    // Until the connection is open it is one that is waited for.
    int openMillis = HttpTransport.shorter(connectMillis, socketMillis);
    transport = new HttpTransport(url.endpoint(ssl), tls, connectMillis, openMillis);
    newTransport =
        () -> new HttpTransport(url.endpoint(ssl), tls, FAREWELL_MILLIS, FAREWELL_MILLIS);
  }

  void setEnvelope(@Nullable Envelope next) {
    envelope = next;
  }

  /** The answer to a request that uses the session. */
  private WireInput call(WireOutput request) throws SQLException {
    Envelope around = envelope;
    if (around == null) {
      return send(request);
    }
    WireInput response;
    try {
      response = deliver(around.wrap(request));
    } catch (SQLException e) {
      // The transport reports every request that may have arrived as unanswered.
      if (!(e instanceof UnansweredException)) {
        around.undelivered();
      }
      throw e;
    }
    FrameProtocol.check(response);
    around.unwrap(response);
    FrameProtocol.check(response);
    return response;
  }

  /** Sends a request that does nothing, for the sake of its envelope. */
  void greet() throws SQLException {
    call(FrameProtocol.request(Operation.PING, connectionId));
  }

  private WireInput send(WireOutput request) throws SQLException {
    WireInput response = deliver(request);
    FrameProtocol.check(response);
    return response;
  }

  /** The response to a request. The connection ends with the first that gets none. */
  private WireInput deliver(WireOutput request) throws SQLException {
    if (lost) {
      throw SqlErrors.of(
          "08003", "the connection is closed since the server did not answer; open another");
    }
    boolean wraps = combinesRequests;
    try {
      byte[] message = (wraps ? deferred.wrap(connectionId, request) : request).toByteArray();
      byte[] response = transport.post(PATH, message);
      if (wraps) {
        deferred.unwrap(response);
      }
      return new WireInput(response);
    } catch (UnansweredException e) {
      giveUp();
      throw e;
    }
  }

  private WireInput run(StatementHandle statement, WireOutput request) throws SQLException {
    running = statement.id;
    return call(request);
  }

  private WireInput ask(WireOutput request, int limitMillis) throws SQLException {
    WireInput response = new WireInput(transport.post(PATH, request.toByteArray(), limitMillis));
    FrameProtocol.check(response);
    return response;
  }

  /** Ends the connection without waiting for anything; the server is told if it listens. */
  private void giveUp() {
    lost = true;
    transport.abort();
    Thread farewell = new Thread(this::sayFarewell, "phenix-farewell");
    farewell.setDaemon(true);
    farewell.start();
  }

  private void sayFarewell() {
    try (HttpTransport last = newTransport.get()) {
      tell(last, FrameProtocol.request(Operation.CANCEL, connectionId).putInt(running));
      tell(last, FrameProtocol.request(Operation.CLOSE, connectionId));
    }
  }

  /** An unreachable server detects the lost client by itself. */
  private static void tell(HttpTransport server, WireOutput request) {
    try {
      server.post(PATH, request.toByteArray());
    } catch (SQLException e) {
      return;
    }
  }

  /** For methods of {@code Meta}, which report errors unchecked; the driver unwraps them. */
  private void tell(WireOutput request) {
    try {
      call(request);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void openConnection(ConnectionHandle connection, Map<String, String> info) {
    Map<String, String> sent = new HashMap<>();
    for (String name :
        List.of(
            ConnectionProperty.USER.propertyName(),
            ConnectionProperty.PASSWORD.propertyName(),
            ConnectionProperty.DATABASE.propertyName(),
            ConnectionProperty.COMPATIBILITY.propertyName(),
            ConnectionProperty.CLIENT_ZONE,
            ConnectionProperty.SESSION_ZONE)) {
      String value = info.get(name);
      if (value != null) {
        sent.put(name, value);
      }
    }
    connectionId = connection.id;
    WireOutput request = FrameProtocol.request(Operation.OPEN, connection.id);
    SettingsCodec.writeProperties(request, sent);
    request
        .putByte(ValueKind.values().length)
        .putByte(
            FrameProtocol.SIZED_INTEGERS
                | FrameProtocol.CURRENT_FORMAT
                | FrameProtocol.COMBINED_REQUESTS);
    try {
      int flags = FrameProtocol.readFlags(call(request));
      combinesRequests = (flags & FrameProtocol.COMBINED_REQUESTS) != 0;
      if (flags == 0) {
        throw SqlErrors.of(
            "08004", "the server is older than release 0.5.0; upgrade it before the driver");
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A server that cannot be reached ends the connection by itself: that is no failure. */
  @Override
  public void closeConnection(ConnectionHandle connection) {
    if (lost || closed) {
      return;
    }
    closed = true;
    try {
      ask(FrameProtocol.request(Operation.CLOSE, connection.id), promptMillis());
    } catch (UnansweredException e) {
      giveUp();
    } catch (SQLException e) {
      if (!String.valueOf(e.getSQLState()).startsWith("08")) {
        throw new IllegalStateException(e);
      }
    } finally {
      transport.close();
    }
  }

  private int promptMillis() {
    return HttpTransport.shorter(PROMPT_MILLIS, transport.timeoutMillis());
  }

  @Override
  public void abort(ConnectionHandle connection) {
    if (!lost) {
      giveUp();
    }
  }

  @Override
  public boolean isLost() {
    return lost;
  }

  @Override
  public ConnectionProperties connectionSync(
      ConnectionHandle connection, ConnectionProperties change) {
    WireOutput request = FrameProtocol.request(Operation.SETTINGS, connection.id);
    SettingsCodec.write(request, change);
    try {
      return SettingsCodec.read(call(request));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public boolean autoCommit(ConnectionHandle connection) {
    Boolean known = deferred.autoCommit();
    return known == null ? super.autoCommit(connection) : known;
  }

  @Override
  public void setAutoCommit(ConnectionHandle connection, boolean on) {
    if (!deferred.trySetAutoCommit(on)) {
      super.setAutoCommit(connection, on);
    }
  }

  @Override
  public boolean commitsEachStatement(ConnectionHandle connection) throws SQLException {
    WireOutput request = FrameProtocol.request(Operation.SETTINGS, connection.id);
    SettingsCodec.write(request, new ConnectionPropertiesImpl());
    WireInput response = call(request.putBoolean(true));
    SettingsCodec.read(response);
    return response.getBoolean();
  }

  @Override
  public void commit(ConnectionHandle connection) {
    tell(FrameProtocol.request(Operation.COMMIT, connection.id));
  }

  @Override
  public void rollback(ConnectionHandle connection) {
    tell(FrameProtocol.request(Operation.ROLLBACK, connection.id));
  }

  /** Takes an id; the server learns of the statement when it runs. */
  @Override
  public StatementHandle createStatement(ConnectionHandle connection) {
    return new StatementHandle(connection.id, nextStatement.getAndIncrement(), null);
  }

  @Override
  public void closeStatement(StatementHandle statement) {
    assumed.remove(statement.id);
    boolean prepared = preparedColumns.remove(statement.id) != null;
    boolean hasResult = openOnServer.remove(statement.id) != null;
    if (prepared && !hasResult && combinesRequests) {
      deferred.close(statement.id);
    } else if ((prepared || hasResult) && !closed && !lost) {
      try {
        send(
            FrameProtocol.request(Operation.CLOSE_STATEMENT, statement.connectionId)
                .putInt(statement.id));
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public Prepared prepareStatement(ConnectionHandle connection, String sql, KeyRequest keys)
      throws SQLException {
    return prepareKeyed(connection, sql, keys).prepared();
  }

  Keyed prepareKeyed(ConnectionHandle connection, String sql, KeyRequest keys) throws SQLException {
    if (combinesRequests) {
      return new Keyed(
          prepareOrAssume(createStatement(connection), new RoutedStatement.Text(sql, keys)), null);
    }
    WireOutput request = FrameProtocol.request(Operation.PREPARE, connection.id).putText(sql);
    FrameProtocol.write(request, keys);
    WireInput response = call(request);
    int id = response.getInt();
    List<ColumnType> parameters = ColumnsCodec.readTypes(response);
    ResultColumns columns = ColumnsCodec.read(response);
    preparedColumns.put(id, columns);
    return new Keyed(
        new Prepared(new StatementHandle(connection.id, id, null), parameters, columns, null),
        response.remaining() > 0 ? RoutingKey.read(response) : null);
  }

  private Prepared prepareOrAssume(StatementHandle statement, RoutedStatement.Text text)
      throws SQLException {
    Descriptions.Description known = descriptions.find(text);
    if (known == null || lost) {
      return prepareAs(statement, text);
    }
    assumed.put(statement.id, known);
    return new Prepared(statement, known.parameters(), known.columns(), null, true);
  }

  @Override
  public Prepared describe(StatementHandle statement) throws SQLException {
    Prepared prepared =
        prepareAs(statement, Objects.requireNonNull(assumed.get(statement.id)).text());
    assumed.remove(statement.id);
    return prepared;
  }

  private Prepared prepareAs(StatementHandle statement, RoutedStatement.Text text)
      throws SQLException {
    Descriptions.Description description =
        descriptions.read(text, call(preparation(Operation.PREPARE_AS, statement, text)));
    preparedColumns.put(statement.id, description.columns());
    return new Prepared(statement, description.parameters(), description.columns(), null);
  }

  private static WireOutput preparation(
      Operation operation, StatementHandle statement, RoutedStatement.Text text) {
    WireOutput request =
        FrameProtocol.request(operation, statement.connectionId)
            .putInt(statement.id)
            .putText(text.sql());
    FrameProtocol.write(request, text.keys());
    return request;
  }

  @Override
  public Execution executePrepared(
      StatementHandle statement, List<? extends @Nullable Object> values, ExecutionOptions options)
      throws SQLException {
    Descriptions.Description expected = assumed.get(statement.id);
    WireOutput request =
        expected == null
            ? FrameProtocol.request(Operation.EXECUTE, statement.connectionId).putInt(statement.id)
            : preparation(Operation.PREPARE_AND_EXECUTE, statement, expected.text())
                .putBytes(expected.bytes());
    FrameProtocol.write(request, options);
    ParameterCodec.writeAll(request, values);
    WireInput response = run(statement, withReassignment(request));
    if (expected != null && !response.getBoolean()) {
      throw new NotPreparedException();
    }
    return execution(statement, response, options);
  }

  @Override
  public boolean runsBatchParts() {
    return combinesRequests;
  }

  @Override
  public BatchPart executeBatchPart(
      StatementHandle statement,
      List<? extends List<? extends @Nullable Object>> values,
      ExecutionOptions options)
      throws SQLException {
    WireOutput request =
        FrameProtocol.request(Operation.BATCH_WITH_ROWS, statement.connectionId)
            .putInt(statement.id);
    FrameProtocol.write(request, options);
    WireInput response = run(statement, withReassignment(withLists(request, values)));
    List<Execution> executions = new ArrayList<>();
    SQLException failure = null;
    while (response.getBoolean()) {
      boolean together = response.getBoolean();
      WireInput one = new WireInput(response.getBytes());
      try {
        FrameProtocol.check(one);
        Execution execution = execution(statement, one, options);
        if (together && execution.updateCount() > values.size()) {
          throw WireInput.malformed("count " + execution.updateCount());
        }
        executions.addAll(together ? BatchPart.ofEach(execution) : List.of(execution));
      } catch (SQLException e) {
        failure = e;
      }
    }
    return new BatchPart(executions, failure, response.getBoolean());
  }

  private static WireOutput withLists(
      WireOutput request, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException {
    request.putInt(values.size());
    for (List<? extends @Nullable Object> list : values) {
      ParameterCodec.writeAll(request, list);
    }
    return request;
  }

  @Override
  public Execution executeText(
      StatementHandle statement, String sql, KeyRequest keys, ExecutionOptions options)
      throws SQLException {
    WireOutput request =
        FrameProtocol.request(Operation.EXECUTE_TEXT, statement.connectionId).putInt(statement.id);
    FrameProtocol.write(request, options);
    request.putText(sql);
    FrameProtocol.write(request, keys);
    return execution(statement, run(statement, withReassignment(request)), options);
  }

  @Override
  public void reassign(ConnectionHandle connection) {
    reassigned = true;
  }

  /** The first execution after {@link #reassign} ends with a byte, which older servers ignore. */
  private WireOutput withReassignment(WireOutput request) {
    boolean first = reassigned;
    reassigned = false;
    return first ? request.putBoolean(true) : request;
  }

  @Override
  public Execution copy(StatementHandle statement, CopyPart part) throws SQLException {
    WireOutput request =
        FrameProtocol.request(Operation.COPY, statement.connectionId).putInt(statement.id);
    request.putText(part.sql()).putBytes(part.rows()).putBoolean(part.last());
    // Closing the statement has to reach the server, where it ends an unfinished COPY.
    openOnServer.put(statement.id, true);
    return execution(statement, run(statement, request), ExecutionOptions.COUNT);
  }

  private Execution execution(
      StatementHandle statement, WireInput response, ExecutionOptions options) throws SQLException {
    long updateCount = response.getLong();
    int flags = response.getByte();
    List<String> warnings = new ArrayList<>();
    int count = response.getCount(4);
    for (int i = 0; i < count; i++) {
      warnings.add(response.getText());
    }
    if ((flags & FrameProtocol.HAS_ROWS) == 0) {
      return new Execution(updateCount, null, false, warnings);
    }
    ResultColumns columns =
        (flags & FrameProtocol.HAS_COLUMNS) != 0
            ? ColumnsCodec.read(response)
            : knownColumns(statement);
    WireCursor cursor =
        new WireCursor(columns.types(), response, new Frames(statement, options.fetchSize()));
    if (cursor.hasMoreFrames()) {
      openOnServer.put(statement.id, true);
    }
    return new Execution(
        updateCount,
        new Execution.Rows(columns, cursor),
        (flags & FrameProtocol.ROWS_ARE_KEYS) != 0,
        warnings);
  }

  private ResultColumns knownColumns(StatementHandle statement) {
    Descriptions.Description expected = assumed.get(statement.id);
    return expected != null
        ? expected.columns()
        : preparedColumns.getOrDefault(statement.id, ResultColumns.NONE);
  }

  boolean mayHaveOpenResult(StatementHandle statement) {
    return openOnServer.containsKey(statement.id);
  }

  /** The frames of one result. */
  private final class Frames implements WireCursor.Frames {
    private final StatementHandle statement;
    private final int fetchSize;

    Frames(StatementHandle statement, int fetchSize) {
      this.statement = statement;
      this.fetchSize = fetchSize;
    }

    @Override
    public WireInput next() throws SQLException {
      running = statement.id;
      return send(
          FrameProtocol.request(Operation.FETCH, statement.connectionId)
              .putInt(statement.id)
              .putInt(fetchSize));
    }

    /** A fetch of no rows gives the rest up. */
    @Override
    public void abandon() {
      if (closed || lost) {
        return;
      }
      try {
        send(
            FrameProtocol.request(Operation.FETCH, statement.connectionId)
                .putInt(statement.id)
                .putInt(0));
      } catch (SQLException e) {
        // The result ends with its statement or connection at the latest.
        return;
      }
    }
  }

  @Override
  public long[] executePreparedBatch(
      StatementHandle statement, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException {
    WireOutput request =
        FrameProtocol.request(Operation.BATCH, statement.connectionId).putInt(statement.id);
    return counts(run(statement, withLists(request, values)));
  }

  @Override
  public long[] executeTextBatch(StatementHandle statement, List<String> sql) throws SQLException {
    WireOutput request =
        FrameProtocol.request(Operation.BATCH_TEXT, statement.connectionId)
            .putInt(statement.id)
            .putInt(sql.size());
    for (String text : sql) {
      request.putText(text);
    }
    return counts(run(statement, request));
  }

  private static long[] counts(WireInput response) throws SQLException {
    return response.getLongs(response.getCount(8));
  }

  @Override
  public void cancelStatement(StatementHandle statement) throws SQLException {
    ask(
        FrameProtocol.request(Operation.CANCEL, statement.connectionId).putInt(statement.id),
        promptMillis());
  }

  @Override
  public RowProgress progress(StatementHandle statement) throws SQLException {
    WireInput answer =
        ask(
            FrameProtocol.request(Operation.PROGRESS, statement.connectionId).putInt(statement.id),
            promptMillis());
    return new RowProgress(answer.getLong(), answer.getLong());
  }

  @Override
  public boolean isAlive(ConnectionHandle connection, int timeoutSeconds) {
    if (lost) {
      return false;
    }
    int limitMillis = (int) Math.min(Integer.MAX_VALUE, timeoutSeconds * 1000L);
    try {
      ask(
          FrameProtocol.request(Operation.PING, connection.id),
          HttpTransport.shorter(limitMillis, transport.timeoutMillis()));
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  @Override
  public void setNetworkTimeout(int millis) {
    transport.setTimeoutMillis(millis);
  }
}
