package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The application's {@link Statement}, {@link PreparedStatement} or {@link CallableStatement}. It
 * records options and parameters in a {@link Recipe}, and leaves executions to a {@link
 * StatementRunner}. Other methods go to the statement that produced the current result.
 */
final class RolloutStatement implements InvocationHandler {
  private final RolloutConnection connection;
  private final Rollout rollout;
  private final Recipe recipe;
  private final StatementPair statements;
  private final StatementRunner runner;
  private final @Nullable SqlTraits prepared;
  private final Statement proxy;
  private volatile boolean closed;
  private boolean closesOnCompletion;
  private @Nullable RolloutResultSet result;

  RolloutStatement(RolloutConnection connection, Rollout rollout, Router router, Call creation)
      throws SQLException {
    Class<? extends Statement> type = creation.method().getReturnType().asSubclass(Statement.class);
    int concurrency = type == Statement.class ? 1 : 2;
    boolean updatable =
        creation.argumentCount() > concurrency
            && creation.argument(concurrency, Integer.class) == ResultSet.CONCUR_UPDATABLE;
    this.connection = connection;
    this.rollout = rollout;
    this.recipe = new Recipe(creation);
    this.statements = new StatementPair(router, recipe);
    this.runner = new StatementRunner(rollout, router, statements, updatable);
    this.prepared =
        type == Statement.class ? null : rollout.traitsOf(creation.argument(0, String.class));
    this.proxy = Call.proxy(type, this);
  }

  Statement proxy() {
    return proxy;
  }

  @Override
  public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] args)
      throws SQLException {
    Call call = new Call(method, args);
    if (closed || connection.isClosed()) {
      return whileClosed(call);
    }
    if (call.argumentCount() > 1 && call.name().startsWith("set")) {
      recipe.setParameter(call);
      return null;
    }
    return call.name().startsWith("execute") ? execute(call) : other(call);
  }

  private @Nullable Object whileClosed(Call call) throws SQLException {
    if (call.concerns(proxy)) {
      return call.onProxy(proxy);
    }
    return switch (call.name()) {
      case "close" -> null;
      case "isClosed" -> true;
      default -> throw SqlErrors.closed("statement");
    };
  }

  private @Nullable Object other(Call call) throws SQLException {
    switch (call.name()) {
      case "close" -> close();
      case "cancel" -> statements.cancel();
      case "closeOnCompletion" -> closesOnCompletion = true;
      case "clearBatch" -> recipe.clearBatch();
      case "clearParameters" -> statements.clearParameters();
      case "addBatch" -> addBatch(call);
      default -> {
        if (!call.name().startsWith("set") && !call.name().equals("registerOutParameter")) {
          return inspect(call);
        }
        statements.setOption(call);
      }
    }
    return null;
  }

  private void addBatch(Call call) throws SQLException {
    if (call.argumentCount() == 0) {
      recipe.addBatch();
    } else if (prepared == null) {
      recipe.addBatch(call.argument(0, String.class));
    } else {
      throw SqlErrors.of("42809", "addBatch(String) cannot be called on a prepared statement");
    }
  }

  private @Nullable Object inspect(Call call) throws SQLException {
    return switch (call.name()) {
      case "isClosed" -> false;
      case "isCloseOnCompletion" -> closesOnCompletion;
      case "getConnection" -> connection.proxy();
      case "getResultSet" -> current(statements.answering().getResultSet());
      case "getGeneratedKeys" -> {
        ResultSet keys = statements.answering().getGeneratedKeys();
        yield keys == null ? null : new RolloutResultSet(this, keys, runner.takeKeyCheck()).proxy();
      }
      case "getMoreResults" -> {
        if (result != null) {
          result.finishComparison();
        }
        result = null;
        yield call.on(statements.answering());
      }
      default -> call.concerns(proxy) ? call.onProxy(proxy) : call.on(statements.answering());
    };
  }

  private @Nullable Object execute(Call call) throws SQLException {
    closeResult();
    Object outcome;
    if (Recipe.isBatch(call)) {
      try {
        outcome = runner.run(call, traitsOfBatch());
      } finally {
        recipe.clearBatch();
      }
    } else if (prepared != null && call.argumentCount() == 0) {
      outcome = runner.run(call, prepared);
    } else {
      outcome = runner.run(call, rollout.traitsOf(call.argument(0, String.class)));
    }
    return call.name().equals("executeQuery") ? current((ResultSet) outcome) : outcome;
  }

  private SqlTraits traitsOfBatch() {
    SqlTraits traits =
        prepared != null
            ? prepared
            : recipe.batchedSql().stream()
                .map(rollout::traitsOf)
                .reduce(SqlTraits::then)
                .orElse(SqlTraits.write(""));
    return traits.then(SqlTraits.write(""));
  }

  private @Nullable ResultSet current(@Nullable ResultSet rows) {
    if (rows == null) {
      return null;
    }
    if (result == null) {
      result = new RolloutResultSet(this, rows, runner.takeResultCheck());
    }
    return result.proxy();
  }

  /** Notes that the application has closed a result set of this statement. */
  void resultClosed() throws SQLException {
    if (closesOnCompletion && result != null && result.isClosed()) {
      close();
    }
  }

  private void closeResult() throws SQLException {
    RolloutResultSet open = result;
    result = null;
    if (open != null) {
      open.close();
    }
  }

  private void close() throws SQLException {
    closed = true;
    try {
      if (!statements.isExecuting()) {
        closeResult();
      }
    } finally {
      statements.close();
    }
  }
}
