package io.phenixdb.server.rest;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.spi.GraphQlService;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.spi.OptionalModules;
import io.phenixdb.server.spi.SessionHeaders;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/** {@code POST /graphql} runs one GraphQL request in a session of its own. Thread-safe. */
public final class GraphQlEndpoint extends AbstractHandler {
  private static final String PATH = "/graphql";

  private final @Nullable GraphQlService service;
  private final HeaderLogin login;
  private final LongSupplier timeoutMillis;

  /**
   * The endpoint of a server.
   *
   * @param enabled false for an endpoint that answers 404
   * @param timeoutMillis how long a request may run at most, 0 for any time
   * @throws DatabaseException 0A000 if it is enabled and its module is absent
   */
  public GraphQlEndpoint(boolean enabled, HeaderLogin login, LongSupplier timeoutMillis) {
    this.service =
        enabled ? OptionalModules.load(GraphQlService.class, "--graphql", "phenix-graphql") : null;
    this.login = login;
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.equals(PATH)) {
      return;
    }
    base.setHandled(true);
    response.setHeader("Cache-Control", "no-store");
    Map<String, @Nullable Object> answer;
    if (service == null) {
      response.setStatus(HttpServletResponse.SC_NOT_FOUND);
      answer =
          failure(
              "GraphQL is off; start the server with --graphql",
              SqlState.FEATURE_NOT_SUPPORTED.code());
    } else {
      try {
        answer = run(service, request);
      } catch (DatabaseException e) {
        ErrorAnswer.setStatus(e, response);
        answer = failure(String.valueOf(e.getMessage()), e.code());
      }
    }
    response.setContentType("application/json; charset=utf-8");
    JsonBody.MAPPER.writeValue(response.getOutputStream(), answer);
  }

  private Map<String, @Nullable Object> run(GraphQlService graphQl, HttpServletRequest request)
      throws IOException {
    HeaderLogin.Client client = login.authenticate(SessionHeaders.of(request::getHeader));
    GraphQlService.Request wanted = read(request);
    try (Session session = client.connect()) {
      return graphQl.execute(wanted, client.database(), session);
    }
  }

  private GraphQlService.Request read(HttpServletRequest request) throws IOException {
    // A form on another site can send plain text, but not this media type.
    if (!JsonBody.mediaType(request).equals(JsonBody.MEDIA_TYPE)) {
      throw JsonBody.malformed(
          "send the request as application/json, not " + request.getContentType());
    }
    JsonNode body = JsonBody.parse(request.getInputStream().readAllBytes());
    JsonNode operation = body.path("operationName");
    JsonNode variables = body.path("variables");
    if (!body.path("query").isTextual()
        || (body.hasNonNull("operationName") && !operation.isTextual())
        || (body.hasNonNull("variables") && !variables.isObject())) {
      throw JsonBody.malformed(
          "the body is {\"query\": \"...\", \"variables\": {...}, \"operationName\": \"...\"}");
    }
    return new GraphQlService.Request(
        body.path("query").textValue(),
        operation.textValue(),
        variables.isObject()
            ? JsonBody.MAPPER.convertValue(
                variables, new TypeReference<Map<String, @Nullable Object>>() {})
            : Map.of(),
        timeoutMillis.getAsLong());
  }

  private static Map<String, @Nullable Object> failure(String message, String state) {
    return Map.of(
        "errors", List.of(Map.of("message", message, "extensions", Map.of("state", state))));
  }
}
