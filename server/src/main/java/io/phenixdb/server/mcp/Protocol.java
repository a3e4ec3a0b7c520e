package io.phenixdb.server.mcp;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests of the Model Context Protocol that a server with tools answers. It keeps no state,
 * so it serves both the revisions that begin with {@code initialize} and those whose requests name
 * their revision. Thread-safe.
 */
final class Protocol {
  static final int PARSE_ERROR = -32_700;
  static final int INVALID_REQUEST = -32_600;
  private static final int METHOD_NOT_FOUND = -32_601;
  private static final int INVALID_PARAMS = -32_602;
  private static final int INTERNAL_ERROR = -32_603;
  private static final int UNSUPPORTED_VERSION = -32_022;

  private static final Logger LOGGER = LoggerFactory.getLogger(Protocol.class);
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String META = "io.modelcontextprotocol/";
  private static final List<String> VERSIONS = List.of("2026-07-28");
  private static final List<String> HANDSHAKE_VERSIONS =
      List.of("2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05");
  private static final Map<String, Object> CAPABILITIES = Map.of("tools", Map.of());
  private static final long CACHE_MILLIS = 3_600_000;

  private static final String INSTRUCTIONS =
      "PhenixDB speaks SQL much as PostgreSQL does. Look at the tables before you query them. MATCH"
          + " (column) AGAINST ('words') finds texts, ORDER BY embedding <=> ? LIMIT k finds what is"
          + " near.";

  private final Map<String, String> serverInfo;
  private final List<Tools.Tool> tools;

  Protocol(String productVersion, List<Tools.Tool> tools) {
    this.serverInfo = Map.of("name", "phenixdb", "version", productVersion);
    this.tools = List.copyOf(tools);
  }

  /** The response to a request, which is an error response if it fails. */
  JsonNode respond(JsonNode request) {
    JsonNode id = request.path("id");
    JsonNode meta = request.at("/params/_meta");
    JsonNode version = meta.path(META + "protocolVersion");
    if (version.isTextual() && !VERSIONS.contains(version.asText())) {
      ObjectNode refusal = error(id, UNSUPPORTED_VERSION, "unsupported protocol version");
      refusal
          .withObject("/error")
          .set("data", MAPPER.valueToTree(Map.of("supported", VERSIONS, "requested", version)));
      return refusal;
    }
    if (version.isTextual() && !meta.path(META + "clientCapabilities").isObject()) {
      return error(id, INVALID_PARAMS, "_meta lacks " + META + "clientCapabilities");
    }
    try {
      return respond(id, request.path("method").asText(), request.path("params"));
    } catch (RuntimeException e) {
      LOGGER.warn("a call failed", e);
      return error(id, INTERNAL_ERROR, e.toString());
    }
  }

  private JsonNode respond(JsonNode id, String method, JsonNode parameters) {
    return switch (method) {
      case "ping" -> response(id).set("result", MAPPER.createObjectNode());
      case "initialize" -> initialize(id, parameters.path("protocolVersion").asText());
      case "server/discover" ->
          cacheable(
              result(
                  id,
                  Map.of(
                      "supportedVersions", VERSIONS,
                      "capabilities", CAPABILITIES,
                      "instructions", INSTRUCTIONS)));
      case "tools/list" ->
          cacheable(
              result(id, Map.of("tools", tools.stream().map(Tools.Tool::definition).toList())));
      case "tools/call" -> call(id, parameters.path("name").asText(), parameters.path("arguments"));
      default -> error(id, METHOD_NOT_FOUND, "there is no method " + method);
    };
  }

  private JsonNode initialize(JsonNode id, String wanted) {
    String version = HANDSHAKE_VERSIONS.contains(wanted) ? wanted : HANDSHAKE_VERSIONS.getFirst();
    return result(
        id,
        Map.of(
            "protocolVersion", version,
            "capabilities", CAPABILITIES,
            "serverInfo", serverInfo,
            "instructions", INSTRUCTIONS));
  }

  private JsonNode call(JsonNode id, String name, JsonNode arguments) {
    Tools.Tool tool =
        tools.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
    if (tool == null) {
      return error(id, INVALID_PARAMS, "there is no tool " + name);
    }
    if (!arguments.isObject() && !arguments.isMissingNode() && !arguments.isNull()) {
      return error(id, INVALID_PARAMS, "the arguments of a tool are an object");
    }
    Map<String, Object> values =
        arguments.isObject() ? MAPPER.convertValue(arguments, new TypeReference<>() {}) : Map.of();
    try {
      return content(id, tool.action().run(new Arguments(values)), false);
    } catch (SQLException e) {
      return content(id, e.getSQLState() + ": " + e.getMessage(), true);
    }
  }

  private JsonNode content(JsonNode id, String text, boolean failed) {
    ObjectNode response =
        result(
            id,
            Map.of("content", List.of(Map.of("type", "text", "text", AnswerText.bounded(text)))));
    response.withObject("/result").put("isError", failed);
    return response;
  }

  /** Earlier revisions allow the members that the current one requires. */
  private ObjectNode result(JsonNode id, Map<String, Object> members) {
    ObjectNode result = MAPPER.valueToTree(members);
    result.put("resultType", "complete");
    result.set("_meta", MAPPER.valueToTree(Map.of(META + "serverInfo", serverInfo)));
    return response(id).set("result", result);
  }

  private static JsonNode cacheable(ObjectNode response) {
    response.withObject("/result").put("ttlMs", CACHE_MILLIS).put("cacheScope", "private");
    return response;
  }

  static ObjectNode error(JsonNode id, int code, String message) {
    ObjectNode response = response(id);
    response.putObject("error").put("code", code).put("message", message);
    return response;
  }

  private static ObjectNode response(JsonNode id) {
    return MAPPER.createObjectNode().put("jsonrpc", "2.0").set("id", id);
  }
}
