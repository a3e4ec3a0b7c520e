package io.phenixdb.server.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.spi.GraphQlService;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.spi.OptionalModules;
import io.phenixdb.server.spi.SessionHeaders;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.StreamSupport;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * {@code /graphql} runs one GraphQL request in a session of its own. Source: the specification
 * "GraphQL over HTTP". Thread-safe.
 */
public final class GraphQlEndpoint extends AbstractHandler {
  /** The path of the endpoint. */
  public static final String PATH = "/graphql";

  private static final String RESPONSE_TYPE = "application/graphql-response+json";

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
        answer = run(service, request, response);
      } catch (DatabaseException e) {
        ErrorAnswer.setStatus(e, response);
        answer = failure(String.valueOf(e.getMessage()), e.code());
      }
    }
    boolean strict =
        String.valueOf(request.getHeader("Accept"))
            .toLowerCase(Locale.ROOT)
            .contains(RESPONSE_TYPE);
    if (strict
        && response.getStatus() == HttpServletResponse.SC_OK
        && !answer.containsKey("data")) {
      response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
    }
    response.setContentType((strict ? RESPONSE_TYPE : JsonBody.MEDIA_TYPE) + "; charset=utf-8");
    JsonBody.MAPPER.writeValue(response.getOutputStream(), answer);
  }

  private Map<String, @Nullable Object> run(
      GraphQlService graphQl, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    HeaderLogin.Client client = login.authenticate(SessionHeaders.of(request::getHeader));
    boolean get = request.getMethod().equals("GET");
    GraphQlService.Request wanted = read(get ? parameters(request) : body(request));
    if (get && graphQl.isMutation(wanted)) {
      response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
      response.setHeader("Allow", "POST");
      return failure("send a mutation with POST", SqlState.READ_ONLY_TRANSACTION.code());
    }
    try (Session session = client.connect()) {
      if (get) { // Any site can make a browser send a GET, and a view can call a function.
        session.setOption("enable_side_effects", "off");
      }
      return graphQl.execute(wanted, client.database(), session);
    }
  }

  /** The parameters of a URL in the form of a body. */
  private static JsonNode parameters(HttpServletRequest request) throws IOException {
    ObjectNode body =
        JsonBody.MAPPER.createObjectNode().put("query", request.getParameter("query"));
    if (request.getParameter("operationName") instanceof String name && !name.isEmpty()) {
      body.put("operationName", name);
    }
    if (request.getParameter("variables") instanceof String json && !json.isEmpty()) {
      body.set("variables", JsonBody.parse(json.getBytes(StandardCharsets.UTF_8)));
    }
    return body;
  }

  private static JsonNode body(HttpServletRequest request) throws IOException {
    // A form on another site can send plain text, but not this media type.
    if (!JsonBody.mediaType(request).equals(JsonBody.MEDIA_TYPE)) {
      throw JsonBody.malformed(
          "send the request as application/json, not " + request.getContentType());
    }
    return JsonBody.parse(request.getInputStream().readAllBytes());
  }

  private GraphQlService.Request read(JsonNode body) {
    JsonNode operation = body.path("operationName");
    JsonNode variables = body.path("variables");
    if (!body.path("query").isTextual()
        || (body.hasNonNull("operationName") && !operation.isTextual())
        || (body.hasNonNull("variables") && !variables.isObject())) {
      throw JsonBody.malformed(
          "a request is {\"query\": \"...\", \"variables\": {...}, \"operationName\": \"...\"}");
    }
    return new GraphQlService.Request(
        body.path("query").textValue(),
        operation.textValue(),
        members(variables),
        timeoutMillis.getAsLong());
  }

  private static Map<String, @Nullable Object> failure(String message, String state) {
    return Map.of(
        "errors", List.of(Map.of("message", message, "extensions", Map.of("state", state))));
  }

  private static Map<String, @Nullable Object> members(JsonNode object) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    object.properties().forEach(member -> members.put(member.getKey(), value(member.getValue())));
    return members;
  }

  /** Jackson's own conversion loses the sign of a zero. */
  private static @Nullable Object value(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT -> members(node);
      case ARRAY ->
          StreamSupport.stream(node.spliterator(), false).map(GraphQlEndpoint::value).toList();
      case NUMBER -> node.numberValue();
      case BOOLEAN -> node.booleanValue();
      case STRING, NULL, BINARY, MISSING, POJO -> node.textValue();
    };
  }
}
