package io.phenixdb.executor.udf;

import java.util.Optional;

/** The statement that calls a function. The database implements it, and may add methods. */
public interface CallContext {
  /**
   * Throws an unchecked exception if the statement was cancelled or has exceeded {@code
   * statement_timeout}. The database checks between calls. A function that takes long calls this
   * regularly, and lets the exception pass.
   */
  void checkCancelled();

  /**
   * The value of a session setting as SHOW prints it; empty if it is not set.
   *
   * @throws IllegalStateException in an immutable function
   */
  Optional<String> setting(String name);
}
