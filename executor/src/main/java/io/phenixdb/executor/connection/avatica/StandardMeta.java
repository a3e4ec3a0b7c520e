package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.jdbc.metadata.SystemCatalog;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.ExecutionOptions.Expected;
import io.phenixdb.jdbc.spi.KeyRequest;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.avatica.ColumnMetaData.Rep;
import org.apache.calcite.avatica.MetaImpl;
import org.apache.calcite.avatica.QueryState;
import org.apache.calcite.avatica.proto.Requests;
import org.apache.calcite.avatica.remote.ProtobufMeta;
import org.apache.calcite.avatica.remote.TypedValue;
import org.apache.calcite.avatica.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code Meta} that stock Avatica clients use: prepare, execute and fetch with rows of
 * objects, one result a statement. Subclassed by {@link PhenixMeta}, which has the connections.
 */
abstract class StandardMeta extends MetaImpl implements ProtobufMeta {
  private final ValueConversion values;
  private final StandardRows rows;

  StandardMeta(ValueConversion values) {
    super(null);
    this.values = values;
    this.rows = new StandardRows(values);
  }

  abstract MetaConnection requireConnection(String id) throws SQLException;

  abstract MetaStatement requireStatement(StatementHandle handle) throws SQLException;

  abstract MetaStatement textStatement(StatementHandle handle) throws SQLException;

  abstract MetaStatement prepareOn(ConnectionHandle handle, String sql, KeyRequest keys)
      throws SQLException;

  public abstract long[] executePreparedBatch(
      StatementHandle handle, List<? extends List<? extends @Nullable Object>> values)
      throws SQLException;

  public abstract long[] executeTextBatch(StatementHandle handle, List<String> texts)
      throws SQLException;

  private static ExecutionOptions options(long maxRows) {
    return new ExecutionOptions(
        Math.max(0, maxRows), 0, ExecutionOptions.DEFAULT_FETCH_SIZE, Expected.ANY);
  }

  private ExecuteResult result(
      StatementHandle handle, MetaStatement.Outcome outcome, int firstFrameRows)
      throws SQLException {
    OpenResult open = outcome.open();
    if (open == null) {
      long count = Math.max(0, outcome.updateCount());
      return new ExecuteResult(List.of(MetaResultSet.count(handle.connectionId, handle.id, count)));
    }
    return new ExecuteResult(
        List.of(
            MetaResultSet.create(
                handle.connectionId,
                handle.id,
                false,
                StandardColumns.signature("", outcome.columns(), List.of()),
                rows.frame(open, 0, firstFrameRows))));
  }

  @Override
  public StatementHandle prepare(ConnectionHandle connection, String sql, long maxRowCount) {
    try {
      MetaStatement statement = prepareOn(connection, sql, KeyRequest.NONE);
      return new StatementHandle(
          connection.id,
          statement.id(),
          StandardColumns.signature(sql, statement.preparedColumns(), statement.parameters()));
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  @Deprecated
  public ExecuteResult prepareAndExecute(
      StatementHandle handle, String sql, long maxRowCount, PrepareCallback callback) {
    return prepareAndExecute(handle, sql, maxRowCount, 0, callback);
  }

  @Override
  public ExecuteResult prepareAndExecute(
      StatementHandle handle,
      String sql,
      long maxRowCount,
      int firstFrameRows,
      PrepareCallback callback) {
    try {
      MetaStatement.Outcome outcome =
          textStatement(handle).execute(sql, KeyRequest.NONE, options(maxRowCount));
      return result(handle, outcome, firstFrameRows);
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  @Deprecated
  public ExecuteResult execute(StatementHandle handle, List<TypedValue> values, long maxRowCount) {
    return execute(handle, values, 0);
  }

  @Override
  public ExecuteResult execute(
      StatementHandle handle, List<TypedValue> values, int firstFrameRows) {
    try {
      MetaStatement.Outcome outcome = requireStatement(handle).execute(objects(values), options(0));
      return result(handle, outcome, firstFrameRows);
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  private static List<@Nullable Object> objects(@Nullable List<TypedValue> values) {
    List<@Nullable Object> objects = new ArrayList<>();
    if (values != null) {
      for (@Nullable TypedValue value : values) {
        if (value == null) {
          throw SqlFailures.avatica(
              new SQLException("parameter " + (objects.size() + 1) + " has no value", "07001"));
        }
        objects.add(object(value.type, value.componentType, value.value));
      }
    }
    return objects;
  }

  /** Converts Avatica's serial form. Its JDBC form would shift dates before the year 1582. */
  private static @Nullable Object object(
      Rep type, @Nullable Rep component, @Nullable Object serial) {
    if (serial == null) {
      return null;
    }
    if (serial instanceof TypedValue nested) {
      return object(nested.type, nested.componentType, nested.value);
    }
    return switch (type) {
      case JAVA_SQL_DATE -> LocalDate.ofEpochDay(((Number) serial).longValue());
      case JAVA_SQL_TIME -> local(serial).toLocalTime();
      case JAVA_SQL_TIMESTAMP, JAVA_UTIL_DATE -> local(serial);
      case ARRAY ->
          ((List<?>) serial)
              .stream()
                  .map(element ->
                      object(Objects.requireNonNullElse(component, Rep.OBJECT), null, element))
                  .toArray();
      case BYTE_STRING -> serial instanceof String base64 ? ByteString.parseBase64(base64) : serial;
      default -> TypedValue.create(type.name(), serial).toLocal();
    };
  }

  private static LocalDateTime local(Object millis) {
    return LocalDateTime.ofInstant(
        Instant.ofEpochMilli(((Number) millis).longValue()), ZoneOffset.UTC);
  }

  @Override
  public ExecuteBatchResult prepareAndExecuteBatch(StatementHandle handle, List<String> texts) {
    try {
      return new ExecuteBatchResult(executeTextBatch(handle, texts));
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  public ExecuteBatchResult executeBatch(
      StatementHandle handle, List<List<TypedValue>> valueLists) {
    List<List<@Nullable Object>> lists = new ArrayList<>();
    for (List<TypedValue> values : valueLists) {
      lists.add(objects(values));
    }
    try {
      return new ExecuteBatchResult(executePreparedBatch(handle, lists));
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  public ExecuteBatchResult executeBatchProtobuf(
      StatementHandle handle, List<Requests.UpdateBatch> batches) {
    List<List<TypedValue>> valueLists = new ArrayList<>();
    for (Requests.UpdateBatch batch : batches) {
      valueLists.add(batch.getParameterValuesList().stream().map(TypedValue::fromProto).toList());
    }
    return executeBatch(handle, valueLists);
  }

  private MetaResultSet ask(ConnectionHandle handle, StandardCatalog.Question question) {
    try {
      return new StandardCatalog(handle.id, requireConnection(handle.id), values).ask(question);
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  @Override
  public MetaResultSet getCatalogs(ConnectionHandle handle) {
    return ask(handle, SystemCatalog::catalogs);
  }

  @Override
  public MetaResultSet getSchemas(ConnectionHandle handle, @Nullable String catalog, Pat schema) {
    return ask(handle, all -> all.schemas(catalog, schema.s));
  }

  @Override
  public MetaResultSet getTableTypes(ConnectionHandle handle) {
    return ask(handle, SystemCatalog::tableTypes);
  }

  @Override
  public MetaResultSet getTypeInfo(ConnectionHandle handle) {
    return ask(handle, SystemCatalog::typeInfo);
  }

  @Override
  public MetaResultSet getTables(
      ConnectionHandle handle,
      @Nullable String catalog,
      Pat schema,
      Pat table,
      @Nullable List<String> types) {
    String @Nullable [] wanted = types == null ? null : types.toArray(String[]::new);
    return ask(handle, all -> all.tables(catalog, schema.s, table.s, wanted));
  }

  @Override
  public MetaResultSet getColumns(
      ConnectionHandle handle, @Nullable String catalog, Pat schema, Pat table, Pat column) {
    return ask(handle, all -> all.columns(catalog, schema.s, table.s, column.s));
  }

  @Override
  public Frame fetch(StatementHandle handle, long offset, int maxRows) {
    try {
      OpenResult open = requireStatement(handle).open();
      return open == null ? Frame.EMPTY : rows.frame(open, offset, maxRows);
    } catch (SQLException e) {
      throw SqlFailures.avatica(e);
    }
  }

  /** Results cannot be resumed: a client that lost one runs its statement again. */
  @Override
  public boolean syncResults(StatementHandle handle, QueryState state, long offset) {
    return false;
  }
}
