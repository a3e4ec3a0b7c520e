package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.program.Program;
import io.phenixdb.jdbc.program.RoutineCall;
import io.phenixdb.jdbc.program.Script;
import io.phenixdb.jdbc.remote.RoutingMeta;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.Prepared;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.MemoryArray;
import io.phenixdb.jdbc.value.MemoryBlob;
import io.phenixdb.jdbc.value.MemoryClob;
import io.phenixdb.jdbc.value.MemoryXml;
import io.phenixdb.jdbc.value.MutableValues;
import io.phenixdb.jdbc.value.PgType;
import io.phenixdb.jdbc.value.ReportedTypes;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.value.ValueStyle;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Struct;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.Executor;
import org.apache.calcite.avatica.AvaticaConnection;
import org.apache.calcite.avatica.AvaticaFactory;
import org.apache.calcite.avatica.AvaticaStatement;
import org.apache.calcite.avatica.ConnectionConfig;
import org.apache.calcite.avatica.ConnectionConfigImpl;
import org.apache.calcite.avatica.ConnectionPropertiesImpl;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A connection, embedded or remote. One thread uses it at a time, but for cancelling a statement,
 * {@link #abort} and {@link #isValid}.
 */
public final class PhenixConnection extends AvaticaConnection {

  private final ClientInfo clientInfo = new ClientInfo(this);
  private final Savepoints savepoints = new Savepoints(this);
  private final OpenStatements statements;
  private final @Nullable TimeZone timeZone;
  private final ReportedProduct product;
  private final ConnectionMode mode;
  final PostgresExtensions extensions = new PostgresExtensions(this);
  final MemoryArray.Results results =
      (columns, rows) -> ScrollableResultSet.over(this, columns, rows);
  private @Nullable ConnectionConfig config;
  private Map<String, Class<?>> typeMap = Map.of();
  private int initialIsolation = TRANSACTION_READ_COMMITTED;
  private int networkTimeoutMillis;
  private volatile boolean aborted;
  private volatile boolean inBranch;
  private @Nullable SQLWarning warnings;

  PhenixConnection(PhenixDriver driver, AvaticaFactory factory, String url, Properties info)
      throws SQLException {
    super(driver, factory, url, info);
    this.statements = new OpenStatements(database());
    this.timeZone = ConnectionProperty.TIME_ZONE.zone(info);
    this.product = ReportedProduct.of(info);
    this.mode = ConnectionMode.of(info);
  }

  /** The database behind the connection. */
  DatabaseMeta database() {
    return (DatabaseMeta) meta;
  }

  /** The counts of keyed requests so far. Both are 0 for a connection that does not route. */
  public RoutingCounts routingCounts() {
    return meta instanceof RoutingMeta routing
        ? new RoutingCounts(routing.straightRequests(), routing.relayedRequests())
        : new RoutingCounts(0, 0);
  }

  OpenStatements statements() {
    return statements;
  }

  /** The URL and properties that the connection was opened with, for metadata. */
  Properties properties() {
    return info;
  }

  /** What metadata calls the database. */
  ReportedProduct product() {
    return product;
  }

  /** How metadata names the types of columns. */
  ReportedTypes reportedTypes() {
    return mode.types();
  }

  int initialIsolation() {
    return initialIsolation;
  }

  ConnectionMode mode() {
    return mode;
  }

  /** The zone of the {@code timeZone} property as a calendar, or null for the JVM's zone. */
  @Nullable Calendar foreignCalendar() {
    return timeZone == null ? null : Calendar.getInstance(timeZone, Locale.ROOT);
  }

  @Override
  public TimeZone getTimeZone() {
    return timeZone == null ? TimeZone.getDefault() : timeZone;
  }

  @Override
  public ConnectionConfig config() {
    ConnectionConfig known = config;
    if (known == null) {
      known =
          new ConnectionConfigImpl(info) {
            private final int fetchSize = Integer.parseInt(ConnectionProperty.FETCH_SIZE.in(info));

            @Override
            public int fetchSize() {
              return fetchSize;
            }
          };
      config = known;
    }
    return known;
  }

  @Override
  protected void checkOpen() throws SQLException {
    if (isClosed()) {
      throw SqlErrors.closed("connection");
    }
  }

  private Meta.ConnectionProperties sync(Meta.ConnectionProperties change) throws SQLException {
    checkOpen();
    return Failures.translating(() -> meta.connectionSync(handle, change));
  }

  @Override
  public void setAutoCommit(boolean autoCommit) throws SQLException {
    if (autoCommit) {
      requireNoBranch("setAutoCommit(true)");
    }
    checkOpen();
    Failures.translatingAction(() -> database().setAutoCommit(handle, autoCommit));
  }

  @Override
  public boolean getAutoCommit() throws SQLException {
    checkOpen();
    return Failures.translating(() -> database().autoCommit(handle));
  }

  @Override
  public void setReadOnly(boolean readOnly) throws SQLException {
    sync(new ConnectionPropertiesImpl().setReadOnly(readOnly));
  }

  @Override
  public boolean isReadOnly() throws SQLException {
    return Boolean.TRUE.equals(sync(new ConnectionPropertiesImpl()).isReadOnly());
  }

  @Override
  public void setTransactionIsolation(int level) throws SQLException {
    sync(new ConnectionPropertiesImpl().setTransactionIsolation(level));
  }

  @Override
  public int getTransactionIsolation() throws SQLException {
    Integer level = sync(new ConnectionPropertiesImpl()).getTransactionIsolation();
    return level == null ? TRANSACTION_READ_COMMITTED : level;
  }

  /** There is one catalog a database: setting another has no effect, as JDBC allows. */
  @Override
  public void setCatalog(@Nullable String catalog) throws SQLException {
    checkOpen();
  }

  @Override
  public @Nullable String getCatalog() throws SQLException {
    return sync(new ConnectionPropertiesImpl()).getCatalog();
  }

  @Override
  public void setSchema(String schema) throws SQLException {
    sync(new ConnectionPropertiesImpl().setSchema(schema));
  }

  @Override
  public @Nullable String getSchema() throws SQLException {
    return sync(new ConnectionPropertiesImpl()).getSchema();
  }

  /** Says whether its transaction is an XA branch, which only the transaction manager may end. */
  void setInBranch(boolean value) {
    inBranch = value;
  }

  boolean isInBranch() {
    return inBranch;
  }

  private void requireNoBranch(String what) throws SQLException {
    if (inBranch) {
      throw SqlErrors.of(
          "2D000", what + " is not allowed in a distributed transaction; its manager ends it");
    }
  }

  void requireTransaction(String what) throws SQLException {
    if (getAutoCommit()) {
      throw SqlErrors.of("25000", what + " needs auto-commit to be off");
    }
  }

  @Override
  public void commit() throws SQLException {
    requireNoBranch("commit");
    requireTransaction("commit");
    statements.beforeCommit();
    Failures.translatingAction(() -> meta.commit(handle));
  }

  @Override
  public void rollback() throws SQLException {
    requireNoBranch("rollback");
    requireTransaction("rollback");
    Failures.translatingAction(() -> meta.rollback(handle));
  }

  void run(String sql) throws SQLException {
    try (Statement statement = createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public Savepoint setSavepoint() throws SQLException {
    return savepoints.set(null);
  }

  @Override
  public Savepoint setSavepoint(String name) throws SQLException {
    return savepoints.set(name == null ? "" : name);
  }

  @Override
  public void rollback(Savepoint savepoint) throws SQLException {
    savepoints.rollBackTo(savepoint);
  }

  @Override
  public void releaseSavepoint(Savepoint savepoint) throws SQLException {
    savepoints.release(savepoint);
  }

  @Override
  public AvaticaStatement createStatement(int type, int concurrency, int holdability)
      throws SQLException {
    checkOpen();
    int given = givenType(type, concurrency);
    return Failures.translating(
        () -> factory.newStatement(this, null, given, concurrency, holdability));
  }

  private int givenType(int type, int concurrency) throws SQLException {
    ResultSetKind kind = ResultSetKind.of(type, concurrency);
    warnings = kind.warning() == null ? warnings : kind.warning();
    return kind.type();
  }

  private PreparedStatement prepare(
      String sql, KeyRequest keys, int type, int concurrency, int holdability) throws SQLException {
    checkOpen();
    int given = givenType(type, concurrency);
    if (sql == null) {
      throw SqlErrors.of("22004", "the statement text is null");
    }

    Program script = mode.multiQueries() ? Script.of(sql, keys) : null;
    String text = Script.withReturning(sql, keys, mode.compatibility());
    Prepared prepared =
        script != null
            ? unprepared(script)
            : statements.withRoom(() -> database().prepareStatement(handle, text, keys));
    return new PhenixPreparedStatement(
            this, prepared, prepared.signature(sql), keys.wanted(), given, concurrency, holdability)
        .running(script);
  }

  /** The statements of a program are prepared when they run, so its types are unknown. */
  private Prepared unprepared(Program program) throws SQLException {
    return new Prepared(
        Failures.translating(() -> meta.createStatement(handle)),
        Collections.nCopies(program.parameterCount(), ColumnType.of(ValueKind.NULL)),
        ResultColumns.NONE,
        null);
  }

  private PreparedStatement prepare(String sql, KeyRequest keys) throws SQLException {
    return prepare(
        sql, keys, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY, getHoldability());
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    return prepare(sql, KeyRequest.NONE, type, concurrency, holdability);
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
    return prepare(sql, KeyRequests.of(autoGeneratedKeys));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int[] columnIndexes) throws SQLException {
    return prepare(sql, KeyRequests.of(this, sql, columnIndexes));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, String[] columnNames) throws SQLException {
    return prepare(sql, KeyRequests.of(columnNames));
  }

  @Override
  public CallableStatement prepareCall(String sql) throws SQLException {
    return prepareCall(sql, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
    return prepareCall(sql, type, concurrency, getHoldability());
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    checkOpen();
    if (sql == null) {
      throw SqlErrors.of("22004", "the statement text is null");
    }
    if (mode.encrypted()) {
      throw SqlErrors.unsupported("prepareCall with encrypted columns");
    }
    int given = givenType(type, concurrency);
    RoutineCall call = new RoutineCall(sql);
    Prepared prepared = unprepared(call);
    return CallableAdapter.over(
        new PhenixPreparedStatement(
                this, prepared, prepared.signature(sql), false, given, concurrency, holdability)
            .running(call),
        call);
  }

  /** The text as it is: the database itself reads JDBC's escapes. */
  @Override
  public String nativeSQL(String sql) throws SQLException {
    checkOpen();
    return sql;
  }

  @Override
  public boolean isValid(int timeoutSeconds) throws SQLException {
    if (timeoutSeconds < 0) {
      throw SqlErrors.of("22023", "a timeout of " + timeoutSeconds + " seconds is negative");
    }
    return !isClosed() && database().isAlive(handle, timeoutSeconds);
  }

  /** Also true once a request was not answered in time: the connection ends with it. */
  @Override
  public boolean isClosed() throws SQLException {
    return aborted || super.isClosed() || database().isLost();
  }

  @Override
  public void close() throws SQLException {
    if (isClosed()) {
      return;
    }
    try {
      super.close();
    } catch (SQLException e) {
      throw e.getCause() instanceof RuntimeException cause ? Failures.translate(cause) : e;
    }
    // The database has closed its side of them together with the connection.
    for (AvaticaStatement statement : statements.reachable()) {
      statement.close();
    }
  }

  /** The connection is closed at once; what it runs is cancelled in the executor's thread. */
  @Override
  public void abort(Executor executor) throws SQLException {
    if (executor == null) {
      throw SqlErrors.of("22004", "abort needs an executor");
    }
    if (isClosed()) {
      return;
    }
    aborted = true;
    executor.execute(() -> database().abort(handle));
  }

  @Override
  public void setNetworkTimeout(Executor executor, int millis) throws SQLException {
    checkOpen();
    if (millis < 0) {
      throw SqlErrors.of("22023", "a timeout of " + millis + " milliseconds is negative");
    }
    networkTimeoutMillis = millis;
    database().setNetworkTimeout(millis);
  }

  @Override
  public int getNetworkTimeout() throws SQLException {
    checkOpen();
    return networkTimeoutMillis;
  }

  @Override
  public void setHoldability(int holdability) throws SQLException {
    checkOpen();
    if (holdability != ResultSet.CLOSE_CURSORS_AT_COMMIT
        && holdability != ResultSet.HOLD_CURSORS_OVER_COMMIT) {
      throw SqlErrors.of("22023", holdability + " is no holdability");
    }
    super.setHoldability(holdability);
  }

  @Override
  public Map<String, Class<?>> getTypeMap() throws SQLException {
    checkOpen();
    return typeMap;
  }

  @Override
  public void setTypeMap(@Nullable Map<String, Class<?>> map) throws SQLException {
    checkOpen();
    typeMap = map == null ? Map.of() : Map.copyOf(map);
  }

  @Override
  public Clob createClob() throws SQLException {
    checkOpen();
    return new MemoryClob("");
  }

  @Override
  public NClob createNClob() throws SQLException {
    checkOpen();
    return new MemoryClob("");
  }

  @Override
  public Blob createBlob() throws SQLException {
    checkOpen();
    return new MemoryBlob(new byte[0]);
  }

  @Override
  public SQLXML createSQLXML() throws SQLException {
    checkOpen();
    return new MemoryXml();
  }

  @Override
  public Struct createStruct(String typeName, Object[] attributes) throws SQLException {
    throw SqlErrors.unsupported("STRUCT");
  }

  @Override
  public @Nullable Array createArrayOf(String typeName, Object @Nullable [] elements)
      throws SQLException {
    checkOpen();
    if (elements == null) {
      return null;
    }
    // The elements keep their classes; this style only gives getArray the class of the type.
    ColumnType type =
        ColumnType.of(ValueKind.VARCHAR)
            .as(PgType.named(typeName), ValueStyle.of(Compatibility.POSTGRESQL));
    return new MemoryArray(type, MutableValues.copyAll(elements)).openingWith(results);
  }

  @Override
  public void setClientInfo(String name, @Nullable String value) throws SQLClientInfoException {
    clientInfo.set(name, value);
  }

  @Override
  public void setClientInfo(Properties properties) throws SQLClientInfoException {
    clientInfo.replace(properties);
  }

  @Override
  public @Nullable String getClientInfo(String name) throws SQLException {
    return getClientInfo().getProperty(name);
  }

  @Override
  public Properties getClientInfo() throws SQLException {
    checkOpen();
    return clientInfo.copy();
  }

  void warn(String message) {
    SQLWarning warning = new SQLWarning(message, "01000");
    if (warnings == null) {
      warnings = warning;
    } else {
      warnings.setNextWarning(warning);
    }
  }

  @Override
  public @Nullable SQLWarning getWarnings() throws SQLException {
    checkOpen();
    return warnings;
  }

  @Override
  public void clearWarnings() throws SQLException {
    checkOpen();
    warnings = null;
    // By default, this is the only call that HikariCP makes for each connection that it gets back.
    database().reassign(handle);
  }

  @Override
  public void beginRequest() {
    database().reassign(handle);
  }

  @Override
  public void endRequest() {
    database().reassign(handle);
  }

  @Override
  public <T> T unwrap(Class<T> wanted) throws SQLException {
    T service = database().service(handle, wanted);
    if (service != null) {
      return service;
    }
    return extensions.offers(wanted) ? extensions.as(wanted) : Wrapping.unwrap(this, wanted);
  }

  @Override
  public boolean isWrapperFor(Class<?> wanted) {
    return wanted.isInstance(this)
        || extensions.offers(wanted)
        || database().service(handle, wanted) != null;
  }

  /** Opens the connection in its database: called once by the driver. */
  void open(@Nullable String schema) throws SQLException {
    Failures.translatingAction(() -> openConnection());
    if (mode.isolation() != null) {
      setTransactionIsolation(mode.isolation());
      initialIsolation = mode.isolation();
    } else {
      initialIsolation = getTransactionIsolation();
    }
    if (schema != null && !schema.isEmpty()) {
      setSchema(schema);
    }
    String path = ConnectionProperty.CURRENT_SCHEMA.in(info);
    if (!path.isEmpty()) {
      query("SELECT set_config('search_path', '" + path.replace("'", "''") + "', false)");
    }
    networkTimeoutMillis = ConnectionProperty.SOCKET_TIMEOUT.number(info, 0, Integer.MAX_VALUE);
    database().setNetworkTimeout(networkTimeoutMillis);
  }

  /** Rows that a query of the driver's own returns. */
  List<@Nullable Object[]> query(String sql) throws SQLException {
    try (Statement statement = createStatement()) {
      statement.setFetchSize(ExecutionOptions.DEFAULT_FETCH_SIZE);
      PhenixResultSet rows = (PhenixResultSet) statement.executeQuery(sql);
      return rows.drain();
    }
  }

  /** Whether the connection's isolation level constant is one that the database has. */
  static boolean knowsIsolation(int level) {
    return level == Connection.TRANSACTION_READ_COMMITTED
        || level == Connection.TRANSACTION_REPEATABLE_READ
        || level == Connection.TRANSACTION_SERIALIZABLE;
  }
}
