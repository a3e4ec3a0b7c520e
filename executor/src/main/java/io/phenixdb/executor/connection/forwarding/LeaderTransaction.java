package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.transaction.TransactionMachine;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.plan.command.StatementTag;
import java.util.function.Supplier;

/**
 * Reports to the session's {@link TransactionMachine} what calls on the leader have done to the
 * transaction there. The leader undoes writes and settings; the state and the cursors are on this
 * node. Confined to the session.
 */
final class LeaderTransaction {
  private final TransactionMachine machine;
  private final Route route;

  /** A call on the leader. */
  interface Call<T> {
    T run() throws Route.NoLeader;
  }

  LeaderTransaction(TransactionMachine machine, Route route) {
    this.machine = machine;
    this.route = route;
  }

  /** Runs a statement on the leader. */
  <T> T execute(PreparedStatement statement, Call<T> call) throws Route.NoLeader {
    return run(statement.tag(), () -> lastName(statement.sql()), call);
  }

  /** Calls a method of the session on the leader. */
  <T> T control(Request.Control control, Call<T> call) throws Route.NoLeader {
    String tag =
        switch (control.operation()) {
          case COMMIT -> StatementTag.COMMIT;
          case ROLLBACK -> StatementTag.ROLLBACK;
          case SAVEPOINT -> StatementTag.SAVEPOINT;
          case ROLLBACK_TO_SAVEPOINT -> StatementTag.ROLLBACK_TO;
          case RELEASE_SAVEPOINT -> StatementTag.RELEASE;
          default -> StatementTag.SET;
        };
    return run(tag, control.arguments()::getFirst, call);
  }

  private <T> T run(String tag, Supplier<String> name, Call<T> call) throws Route.NoLeader {
    if (StatementTag.commits(tag)) {
      machine.cursors().closeUnlessHeld();
    }
    T result;
    try {
      result = call.run();
    } catch (RuntimeException failure) {
      machine.locked(() -> followStatus(false));
      throw failure;
    }
    machine.locked(() -> succeeded(tag, name));
    return result;
  }

  private void succeeded(String tag, Supplier<String> name) {
    switch (tag) {
      case StatementTag.BEGIN -> machine.begin();
      case StatementTag.COMMIT, StatementTag.PREPARE_TRANSACTION -> machine.end(true);
      case StatementTag.ROLLBACK -> machine.end(false);
      case StatementTag.SAVEPOINT -> machine.savepoint(name.get(), 0, 0);
      case StatementTag.ROLLBACK_TO -> machine.rollbackTo(name.get());
      case StatementTag.RELEASE -> machine.release(name.get());
      case StatementTag.DISCARD -> {
        if (name.get().equals("all")) {
          machine.cursors().closeAll();
        }
      }
      default -> {}
    }
    followStatus(true);
  }

  /** Covers AND CHAIN, a failed commit, and what begins or ends with the auto-commit mode. */
  private void followStatus(boolean succeeded) {
    boolean open = route.held() instanceof Reply.Status status && status.inTransaction();
    boolean idle = machine.state() == TransactionState.IDLE;
    if (open && idle) {
      machine.begin();
    } else if (!open && !idle) {
      machine.end(succeeded);
    }
  }

  /** The last word of a statement that the leader has accepted. */
  private static String lastName(String sql) {
    String name = "";
    for (TokenCursor cursor = new TokenCursor(sql); cursor.seesAnyName(); ) {
      name = cursor.name();
    }
    return name;
  }
}
