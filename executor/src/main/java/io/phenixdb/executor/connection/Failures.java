package io.phenixdb.executor.connection;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import io.phenixdb.storage.error.SqlState;

/** Turns whatever a statement dies of into the one exception that clients see. */
final class Failures {
  private Failures() {}

  static DatabaseException translate(Throwable failure) {
    return switch (failure) {
      case DatabaseException known -> InternalErrors.reported(known);
      case OutOfMemoryError memory ->
          new DatabaseException(
              SqlState.OUT_OF_MEMORY,
              "the process ran out of memory in this statement; give the JVM more heap (-Xmx) or"
                  + " narrow the statement",
              memory);
      // The JVM wraps one that strikes in a class initializer, or twice in a try with resources.
      case Throwable wrapper when wrapper.getCause() instanceof OutOfMemoryError memory ->
          translate(memory);
      case StackOverflowError depth ->
          new DatabaseException(
              SqlState.STATEMENT_TOO_COMPLEX,
              "the statement is nested too deeply to be processed; split it",
              depth);
      default -> InternalErrors.reported(failure);
    };
  }
}
