package io.phenixdb.storage.error;

/**
 * Logs internal errors (XX000) with their stacks. Every failure passes through here on its way to a
 * client, often several times, and is logged the first time. Thread-safe.
 */
public final class InternalErrors {

  private static final System.Logger LOG = System.getLogger(InternalErrors.class.getName());

  private InternalErrors() {}

  /** The error that a client gets for a failure: itself, or XX000 if it has no SQLSTATE. */
  public static DatabaseException reported(Throwable failure) {
    DatabaseException error =
        failure instanceof DatabaseException known
            ? known
            : new DatabaseException(
                SqlState.INTERNAL_ERROR,
                "internal error, please report it with the statement: " + failure,
                failure);
    if (error.state() == SqlState.INTERNAL_ERROR && error.markLogged()) {
      LOG.log(System.Logger.Level.ERROR, "internal error (SQLSTATE XX000)", error);
    }
    return error;
  }
}
