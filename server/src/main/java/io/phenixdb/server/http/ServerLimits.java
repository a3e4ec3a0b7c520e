package io.phenixdb.server.http;

/**
 * The resource limits for all clients of a server.
 *
 * @param connections open at a time
 * @param statements prepared at a time, each connection
 * @param requests handled at a time; further ones queue
 * @param clientRequestsPerSecond of one client address, 0 for any number
 * @param statementMillis longest a statement may run, 0 for any time
 */
public record ServerLimits(
    int connections,
    int statements,
    int requests,
    int clientRequestsPerSecond,
    long statementMillis) {
  /** Limits unless told otherwise. */
  public static final ServerLimits DEFAULT = new ServerLimits(5_000, 10_000, 200, 0, 0);

  public ServerLimits {
    if (connections < 1 || statements < 1 || requests < 1) {
      throw new IllegalArgumentException(
          "limits of connections, statements and requests must be at least 1: "
              + connections
              + ", "
              + statements
              + ", "
              + requests);
    }
    if (clientRequestsPerSecond < 0 || statementMillis < 0) {
      throw new IllegalArgumentException(
          "limits must not be negative: " + clientRequestsPerSecond + ", " + statementMillis);
    }
  }

  ServerLimits withConnections(int wanted) {
    return new ServerLimits(wanted, statements, requests, clientRequestsPerSecond, statementMillis);
  }

  ServerLimits withStatements(int wanted) {
    return new ServerLimits(
        connections, wanted, requests, clientRequestsPerSecond, statementMillis);
  }

  ServerLimits withRequests(int wanted) {
    return new ServerLimits(
        connections, statements, wanted, clientRequestsPerSecond, statementMillis);
  }

  ServerLimits withClientRequestsPerSecond(int wanted) {
    return new ServerLimits(connections, statements, requests, wanted, statementMillis);
  }

  ServerLimits withStatementMillis(long wanted) {
    return new ServerLimits(connections, statements, requests, clientRequestsPerSecond, wanted);
  }
}
