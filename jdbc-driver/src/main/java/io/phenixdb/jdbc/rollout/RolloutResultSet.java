package io.phenixdb.jdbc.rollout;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The application's {@link ResultSet}. If the result is to be compared, each row enters a digest
 * when the application leaves it, so the comparison never consumes a value before the application.
 */
final class RolloutResultSet implements InvocationHandler {
  private static final Set<String> JUMPS =
      Set.of("previous", "first", "last", "absolute", "relative", "beforeFirst", "afterLast");

  private final RolloutStatement statement;
  private final ResultSet rows;
  private final ResultSet proxy;
  private @Nullable ResultCheck check;
  private @Nullable ResultDigest digest;
  private boolean onRow;
  private boolean closed;

  RolloutResultSet(RolloutStatement statement, ResultSet rows, @Nullable ResultCheck check) {
    this.statement = statement;
    this.rows = rows;
    this.check = check;
    this.proxy = Call.proxy(ResultSet.class, this);
  }

  ResultSet proxy() {
    return proxy;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] args)
      throws SQLException {
    // The most frequent methods avoid reflection.
    if (args != null && args.length == 1 && args[0] instanceof Integer column) {
      return switch (method.getName()) {
        case "getString" -> rows.getString(column);
        case "getInt" -> (Object) rows.getInt(column);
        case "getLong" -> (Object) rows.getLong(column);
        case "getDouble" -> (Object) rows.getDouble(column);
        case "getObject" -> rows.getObject(column);
        default -> other(new Call(method, args));
      };
    }
    return switch (method.getName()) {
      case "next" -> check == null ? rows.next() : nextWithDigest();
      case "getStatement" -> statement.proxy();
      case "close" -> {
        close();
        statement.resultClosed();
        yield null;
      }
      default -> other(new Call(method, args));
    };
  }

  private @Nullable Object other(Call call) throws SQLException {
    if (check != null && JUMPS.contains(call.name())) {
      deliver(null);
    }
    return call.concerns(proxy) ? call.onProxy(proxy) : call.on(rows);
  }

  private boolean nextWithDigest() throws SQLException {
    try {
      if (digest == null) {
        digest = new ResultDigest(rows.getMetaData());
      }
      if (onRow) {
        digest.addRow(rows);
      }
    } catch (SQLException | RuntimeException e) {
      deliver(null);
      return rows.next();
    }
    onRow = false;
    onRow = digest.fetch(rows);
    if (!onRow) {
      deliver(digest);
    }
    return onRow;
  }

  /** Completes the digest if the application has stopped at the last row, or gives it up. */
  void finishComparison() {
    try {
      if (check != null && nextWithDigest()) {
        deliver(null);
      }
    } catch (SQLException | RuntimeException e) {
      deliver(null);
    }
  }

  private void deliver(@Nullable ResultDigest complete) {
    ResultCheck receiver = check;
    check = null;
    if (receiver != null) {
      receiver.accept(complete);
    }
  }

  void close() throws SQLException {
    if (!closed) {
      closed = true;
      finishComparison();
      rows.close();
    }
  }
}
