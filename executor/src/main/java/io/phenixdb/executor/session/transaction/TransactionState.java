package io.phenixdb.executor.session.transaction;

/** The states of a session's transaction, and all transitions between them. */
public enum TransactionState {
  /** No transaction is open. In auto-commit mode, each statement runs in its own. */
  IDLE,
  /** The statements of one request share a transaction, which ends with the request. */
  IMPLICIT,
  /** The transaction lasts until COMMIT or ROLLBACK. */
  OPEN,
  /** An error has aborted the transaction. It accepts only its end, or ROLLBACK TO SAVEPOINT. */
  FAILED,
  /** A conflict has rolled the transaction back, savepoints included. It accepts only its end. */
  ROLLED_BACK;

  /** What happens to a transaction. */
  enum Event {
    /** BEGIN, or the first statement without auto-commit. */
    BEGIN,
    /** The transaction was begun for a request, and not by the client. */
    MAKE_IMPLICIT,
    /** An error under PostgreSQL's rules. Over JDBC, an error undoes only its statement. */
    ABORT,
    /** A serialization failure or a deadlock. */
    CONFLICT,
    ROLLBACK_TO_SAVEPOINT,
    /** A commit, whether or not it succeeds, or a rollback. */
    END
  }

  /** The transition table. An event that does not apply to a state leaves it unchanged. */
  TransactionState after(Event event) {
    return switch (this) {
      case IDLE ->
          switch (event) {
            case BEGIN -> OPEN;
            case MAKE_IMPLICIT, ABORT, CONFLICT, ROLLBACK_TO_SAVEPOINT, END -> IDLE;
          };
      case IMPLICIT ->
          switch (event) {
            case BEGIN -> OPEN;
            case MAKE_IMPLICIT, ROLLBACK_TO_SAVEPOINT -> IMPLICIT;
            case ABORT, CONFLICT, END -> IDLE;
          };
      case OPEN ->
          switch (event) {
            case BEGIN, ROLLBACK_TO_SAVEPOINT -> OPEN;
            case MAKE_IMPLICIT -> IMPLICIT;
            case ABORT -> FAILED;
            case CONFLICT -> ROLLED_BACK;
            case END -> IDLE;
          };
      case FAILED ->
          switch (event) {
            case BEGIN, MAKE_IMPLICIT, ABORT -> FAILED;
            case CONFLICT -> ROLLED_BACK;
            case ROLLBACK_TO_SAVEPOINT -> OPEN;
            case END -> IDLE;
          };
      case ROLLED_BACK -> event == Event.END ? IDLE : ROLLED_BACK;
    };
  }

  /** Whether the client has to end the transaction. */
  public boolean isBlock() {
    return this != IDLE && this != IMPLICIT;
  }

  /** Whether the transaction refuses statements and cannot commit. */
  public boolean isAborted() {
    return this == FAILED || this == ROLLED_BACK;
  }
}
