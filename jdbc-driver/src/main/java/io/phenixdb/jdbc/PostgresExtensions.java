package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * pgjdbc's {@code PGConnection} for a connection. It is a proxy, because the driver does not depend
 * on pgjdbc. Confined to the connection's thread.
 */
final class PostgresExtensions {
  private final PhenixConnection connection;
  private final Map<String, Class<?>> dataTypes = new HashMap<>();
  private @Nullable Object largeObjects;

  PostgresExtensions(PhenixConnection connection) {
    this.connection = connection;
  }

  boolean offers(Class<?> wanted) {
    return wanted.getName().equals("org.postgresql.PGConnection");
  }

  <T> T as(Class<T> wanted) {
    return proxy(wanted, this::extension);
  }

  /** The class that {@code addDataType} has registered for a type, or null. */
  @Nullable Class<?> dataType(String name) {
    return dataTypes.get(name);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> proxy == arguments[0];
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "toString" -> type.getName();
                  default -> handler.invoke(proxy, method, arguments);
                }));
  }

  private @Nullable Object extension(Object proxy, Method method, Object[] arguments)
      throws SQLException, ReflectiveOperationException {
    return switch (method.getName()) {
      case "addDataType" ->
          dataTypes.put(
              (String) arguments[0],
              arguments[1] instanceof Class<?> type ? type : Class.forName((String) arguments[1]));
      case "getBackendPID" ->
          connection.query("SELECT CAST(pg_backend_pid() AS INTEGER)").get(0)[0];
      case "escapeLiteral" -> ((String) arguments[0]).replace("'", "''");
      case "escapeIdentifier" -> '"' + ((String) arguments[0]).replace("\"", "\"\"") + '"';
      case "getLargeObjectAPI" -> largeObjects(method.getReturnType());
      default -> throw SqlErrors.unsupported("PGConnection." + method.getName());
    };
  }

  /** Jdbi asks every connection for this manager, so only its use is refused. */
  private Object largeObjects(Class<?> manager) throws ReflectiveOperationException {
    if (largeObjects == null) {
      Class<?> base =
          Class.forName("org.postgresql.core.BaseConnection", false, manager.getClassLoader());
      largeObjects =
          manager
              .getConstructor(base)
              .newInstance(
                  proxy(
                      base,
                      (proxy, method, arguments) ->
                          switch (method.getName()) {
                            case "getFastpathAPI" ->
                                method.getReturnType().getConstructor(base).newInstance(proxy);
                            case "getQueryExecutor" -> null;
                            case "getLogger" -> Logger.getAnonymousLogger();
                            case "getMetaData" -> connection.getMetaData();
                            case "createStatement" -> connection.createStatement();
                            default -> throw SqlErrors.unsupported("LargeObjectManager");
                          }));
    }
    return largeObjects;
  }
}
