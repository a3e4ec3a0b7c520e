package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.planner.command.StatementTag;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Transactions as PostgreSQL's clients expect them. Here an error undoes a statement alone; there
 * the whole transaction has failed, and takes nothing but its end. Statements that come together
 * without BEGIN are one transaction, too. Confined to the session.
 */
final class TransactionBlock {
  private enum State {
    /** Each statement commits by itself. */
    NONE,
    /** Several statements, which the client has sent together. */
    IMPLICIT,
    /** Until COMMIT or ROLLBACK. */
    OPEN,
    /** One of its statements has failed. */
    FAILED
  }

  /**
   * Statements that open no implicit transaction. All but BEGIN cannot run in one, and a client may
   * send its Sync late.
   */
  private static final Set<String> WITHOUT_BLOCK =
      Set.of(
          StatementTag.BEGIN,
          StatementTag.DISCARD,
          "ALTER SYSTEM",
          "CREATE DATABASE",
          "DROP DATABASE");

  private final Session session;
  private @Nullable PreparedStatement begin;
  private State state = State.NONE;
  private boolean committing;

  TransactionBlock(Session session) {
    this.session = session;
  }

  /**
   * A statement is about to run.
   *
   * @param alone whether the client has sent no other together with it
   * @throws DatabaseException 25P02 when the transaction has failed and the statement does not end
   *     it
   */
  void enter(String tag, boolean alone) {
    boolean ends =
        tag.equals(StatementTag.COMMIT)
            || tag.equals(StatementTag.ROLLBACK)
            || tag.equals(StatementTag.ROLLBACK_TO);
    if (state == State.FAILED && !ends) {
      throw new DatabaseException(
          SqlState.IN_FAILED_TRANSACTION,
          "current transaction is aborted, commands ignored until end of transaction block");
    }
    committing = tag.equals(StatementTag.COMMIT);
    if (state == State.NONE && !alone && !ends && !WITHOUT_BLOCK.contains(tag)) {
      beginImplicit();
    }
  }

  private void beginImplicit() {
    PreparedStatement statement = begin == null ? session.prepare("BEGIN") : begin;
    begin = statement;
    statement.execute(List.of(), 0, 0).close();
    state = State.IMPLICIT;
  }

  /** Whether the statement would commit what has failed: it is rolled back instead. */
  boolean rollsBack(String tag, String sql) {
    if (state != State.FAILED || !tag.equals(StatementTag.COMMIT)) {
      return false;
    }
    if (new TokenCursor(sql).skipPast("AND", "CHAIN")) {
      try (PreparedStatement chain = session.prepare("ROLLBACK AND CHAIN")) {
        chain.execute(List.of(), 0, 0).close();
      }
      state = State.OPEN;
      return true;
    }
    session.rollback();
    state = State.NONE;
    return true;
  }

  /** A statement has succeeded. */
  void succeeded(String tag) {
    if (!session.inTransaction()) {
      state = State.NONE;
    } else if (state != State.IMPLICIT || tag.equals(StatementTag.BEGIN)) {
      state = State.OPEN;
    }
  }

  /** Something has failed. */
  void failed() {
    if (state == State.IMPLICIT) {
      session.rollback();
      state = State.NONE;
    } else if (committing && !session.inTransaction()) {
      state = State.NONE; // A COMMIT that fails has ended its transaction.
    } else if (state == State.OPEN || session.inTransaction()) {
      state = State.FAILED;
    }
  }

  /** What the client has sent together has ended: commits it unless BEGIN was among it. */
  void end() {
    if (state == State.IMPLICIT) {
      state = State.NONE;
      session.commit();
    }
  }

  /** Whether what follows belongs to the same transaction. */
  boolean isOpen() {
    return state == State.OPEN || state == State.FAILED;
  }

  /** The letter for ReadyForQuery. */
  char status() {
    return switch (state) {
      case NONE, IMPLICIT -> 'I';
      case OPEN -> 'T';
      case FAILED -> 'E';
    };
  }
}
