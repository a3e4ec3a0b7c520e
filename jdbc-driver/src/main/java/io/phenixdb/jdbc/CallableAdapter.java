package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.program.RoutineCall;
import io.phenixdb.jdbc.value.TargetTypes;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.Types;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the methods of {@link CallableStatement} to a prepared statement. Each getter of an OUT
 * parameter is the getter of {@link ResultSet} with the same signature. Confined to a thread.
 */
final class CallableAdapter implements InvocationHandler {
  private final PhenixPreparedStatement statement;
  private final RoutineCall call;

  /** The registered types of the OUT parameters. */
  private final Map<Integer, Integer> types = new HashMap<>();

  /** The cursors of the last execution that were asked for. */
  private final Map<Integer, @Nullable ResultSet> cursors = new HashMap<>();

  private CallableAdapter(PhenixPreparedStatement statement, RoutineCall call) {
    this.statement = statement;
    this.call = call;
  }

  static CallableStatement over(PhenixPreparedStatement statement, RoutineCall call) {
    return (CallableStatement)
        Proxy.newProxyInstance(
            CallableAdapter.class.getClassLoader(),
            new Class<?>[] {CallableStatement.class},
            new CallableAdapter(statement, call));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
      throws Throwable {
    Object[] arguments = given == null ? new Object[0] : given;
    String name = method.getName();
    if (name.equals("equals")) {
      return proxy == arguments[0];
    }
    if (method.getDeclaringClass() == java.sql.Wrapper.class
        && arguments[0] instanceof Class<?> wanted
        && wanted.isInstance(proxy)) {
      return name.equals("unwrap") ? proxy : true;
    }
    if (name.startsWith("execute") || name.equals("close")) {
      // Programs may read a cursor after its statement, and close it themselves.
      cursors.clear();
    }
    if (name.equals("addBatch") && call.hasOutParameters()) {
      throw SqlErrors.unsupported("a batch of calls with OUT parameters");
    }
    try {
      if (method.getDeclaringClass() == CallableStatement.class) {
        return invokeOwn(method, arguments);
      }
      Object result = method.invoke(statement, arguments);
      if (name.startsWith("execute") && !statement.owner.getAutoCommit()) {
        fetchCursors();
      }
      return result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private @Nullable Object invokeOwn(Method method, Object[] arguments)
      throws SQLException, ReflectiveOperationException {
    statement.checkOpen();
    if (method.getName().equals("wasNull")) {
      return call.outRow().cursor().wasNull();
    }
    int index =
        arguments[0] instanceof Integer position
            ? position
            : call.indexOf((String) arguments[0], statement.owner);
    Class<?>[] signature = method.getParameterTypes();
    signature[0] = int.class;
    if (method.getName().startsWith("set")) {
      arguments[0] = index;
      return PreparedStatement.class
          .getMethod(method.getName(), signature)
          .invoke(statement, arguments);
    }
    if (method.getName().equals("registerOutParameter")) {
      int type =
          arguments[1] instanceof Integer number
              ? number
              : TargetTypes.number((SQLType) arguments[1]);

      call.register(index);
      types.put(index, type);
      return null;
    }
    int column = call.column(index);
    ResultSet row = outRow();
    if (method.getName().equals("getObject")
        && isCursor(index, row, column)
        && (arguments.length == 1 || ResultSet.class.equals(arguments[1]))) {
      if (!cursors.containsKey(index)) {
        cursors.put(index, RefCursors.fetch(statement.owner, row.getString(column)));
      }
      return cursors.get(index);
    }
    if (method.getName().equals("getObject") && arguments.length == 1) {
      return asRegistered(row, column, types.getOrDefault(index, Types.OTHER));
    }
    arguments[0] = column;
    return ResultSet.class.getMethod(method.getName(), signature).invoke(row, arguments);
  }

  private boolean isCursor(int index, ResultSet row, int column) throws SQLException {
    int registered = types.getOrDefault(index, Types.OTHER);
    return registered == Types.REF_CURSOR
        || (registered == Types.OTHER
            && row.getMetaData().getColumnType(column) == Types.REF_CURSOR);
  }

  private static @Nullable Object asRegistered(ResultSet row, int column, int type)
      throws SQLException {
    return switch (type) {
      case Types.TINYINT, Types.SMALLINT, Types.INTEGER -> row.getObject(column, Integer.class);
      case Types.BIGINT -> row.getObject(column, Long.class);
      case Types.REAL -> row.getObject(column, Float.class);
      case Types.FLOAT, Types.DOUBLE -> row.getObject(column, Double.class);
      case Types.DECIMAL, Types.NUMERIC -> row.getBigDecimal(column);
      case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR -> row.getString(column);
      case Types.DATE -> row.getDate(column);
      case Types.TIME -> row.getTime(column);
      case Types.TIMESTAMP -> row.getTimestamp(column);
      default -> row.getObject(column);
    };
  }

  /** Reads the cursors among the OUT parameters, so that their rows outlast the transaction. */
  private void fetchCursors() throws SQLException {
    for (Map.Entry<Integer, Integer> parameter : types.entrySet()) {
      if (parameter.getValue() == Types.REF_CURSOR) {
        String name = outRow().getString(call.column(parameter.getKey()));
        cursors.put(parameter.getKey(), RefCursors.fetch(statement.owner, name));
      }
    }
  }

  private ResultSet outRow() throws SQLException {
    return PhenixResultSet.of(statement.owner, call.outRow().columns(), call.outRow().cursor());
  }
}
