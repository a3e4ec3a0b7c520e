package io.phenixdb.jdbc.rollout;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The statements of the two drivers behind one statement of the application. Each is created on
 * first use, and again after a reconnect. Confined to one thread, except for {@link #cancel}.
 */
final class StatementPair {
  /** The statement on one database. */
  private static final class Side {
    @Nullable Connection connection;
    @Nullable Statement statement;
  }

  private final Router router;
  private final Recipe recipe;
  private final Side oldSide = new Side();
  private final Side newSide = new Side();
  private final AtomicReference<@Nullable Statement> executing = new AtomicReference<>();
  private volatile boolean cancelled;
  private @Nullable Side answering;
  private int timeoutSeconds;

  StatementPair(Router router, Recipe recipe) {
    this.router = router;
    this.recipe = recipe;
  }

  Recipe recipe() {
    return recipe;
  }

  /** The statement that has the current result, or the primary's before the first execution. */
  Statement answering() throws SQLException {
    if (answering != null && answering.statement != null) {
      return answering.statement;
    }
    router.refresh();
    return on(primarySide(), router.primaryConnection());
  }

  private Side primarySide() {
    return router.isNewPrimary() ? newSide : oldSide;
  }

  @SuppressWarnings("ReferenceEquality")
  private Statement on(Side side, Connection connection) throws SQLException {
    if (side.statement == null || side.connection != connection) {
      side.statement = recipe.create(connection);
      side.connection = connection;
    }
    return side.statement;
  }

  /** Forgets a cancellation that came after the previous execution. */
  void begin() {
    if (cancelled) {
      cancelled = false;
    }
  }

  @Nullable Object answerFromPrimary(Call execution) throws SQLException {
    answering = primarySide();
    return execute(on(answering, router.primaryConnection()), execution, true);
  }

  @Nullable Object answerFromSecondary(Connection secondary, Call execution) throws SQLException {
    answering = newSide;
    return execute(on(newSide, secondary), execution, false);
  }

  /** The statement for a second write. */
  Statement secondary(Connection connection) throws SQLException {
    return on(newSide, connection);
  }

  /** Executes a second write, within the rollout's timeout if the application has set none. */
  @Nullable Object repeat(Statement second, Call execution) throws SQLException {
    second.setQueryTimeout(
        timeoutSeconds > 0 ? timeoutSeconds : router.secondary().timeoutSeconds());
    try {
      return execute(second, execution, false);
    } finally {
      if (!second.isClosed()) {
        second.setQueryTimeout(timeoutSeconds);
      }
    }
  }

  private @Nullable Object execute(Statement statement, Call execution, boolean primary)
      throws SQLException {
    executing.lazySet(statement);
    try {
      return recipe.execute(statement, execution, primary);
    } finally {
      executing.lazySet(null);
    }
  }

  boolean isExecuting() {
    return executing.get() != null;
  }

  /** Whether the application caused a failure, by a cancellation or by its query timeout. */
  boolean wasInterrupted(Exception failure) {
    boolean timedOut =
        failure instanceof SQLTimeoutException || Link.stateOf(failure).equals("57014");
    return cancelled || (timedOut && timeoutSeconds > 0);
  }

  void cancel() throws SQLException {
    cancelled = true;
    Statement running = executing.get();
    Side side = answering;
    Statement target = running != null || side == null ? running : side.statement;
    if (target != null) {
      target.cancel();
    }
  }

  /** Sets an option. The primary's driver validates it. */
  void setOption(Call option) throws SQLException {
    router.refresh();
    Side primary = primarySide();
    option.on(on(primary, router.primaryConnection()));
    recipe.setOption(option);
    if (option.name().equals("setQueryTimeout")) {
      timeoutSeconds = option.argument(0, Integer.class);
    }
    Side other = router.isNewPrimary() ? oldSide : newSide;
    try {
      if (other.statement != null) {
        option.on(other.statement);
      }
    } catch (SQLException e) {
      discard(other);
    }
  }

  void clearParameters() {
    recipe.clearParameters();
    for (Side side : List.of(oldSide, newSide)) {
      try {
        if (side.statement instanceof PreparedStatement statement) {
          statement.clearParameters();
        }
      } catch (SQLException e) {
        discard(side);
      }
    }
  }

  /** Closes a statement whose errors do not concern the application. */
  @SuppressWarnings("EmptyCatch")
  private static void discard(Side side) {
    Statement statement = side.statement;
    side.statement = null;
    try {
      if (statement != null) {
        statement.close();
      }
    } catch (SQLException e) {
      // Its connection is broken, and the next use of that connection reports it.
    }
  }

  void close() throws SQLException {
    discard(router.isNewPrimary() ? oldSide : newSide);
    Statement primary = primarySide().statement;
    if (primary != null) {
      primary.close();
    }
  }
}
