package io.phenixdb.server.spi;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Executes GraphQL requests. Thread-safe. */
public interface GraphQlService {
  /**
   * A request as the GraphQL specification describes it.
   *
   * @param operationName which operation of the document runs, or null for the only one
   * @param timeoutMillis the longest time for all its statements, 0 for the session's timeout
   */
  record Request(
      String query,
      @Nullable String operationName,
      Map<String, @Nullable Object> variables,
      long timeoutMillis) {}

  /** Whether the operation that a request selects is a mutation; false if it is malformed. */
  boolean isMutation(Request request);

  /**
   * Runs a request as one transaction of a new session, which the caller closes.
   *
   * @return the response with {@code data} and {@code errors}, ready for Jackson
   */
  Map<String, @Nullable Object> execute(Request request, Database database, Session session);
}
