package io.phenixdb.executor.connection.avatica;

/**
 * The resource limits for the clients of a {@link PhenixMeta}.
 *
 * @param connections open at a time
 * @param statements prepared at a time, each connection
 * @param statementMillis longest a statement may run, 0 for any time
 */
public record ConnectionLimits(int connections, int statements, long statementMillis) {
  /** None that a program in the same process would meet. */
  public static final ConnectionLimits NONE =
      new ConnectionLimits(Integer.MAX_VALUE, Integer.MAX_VALUE, 0);
}
