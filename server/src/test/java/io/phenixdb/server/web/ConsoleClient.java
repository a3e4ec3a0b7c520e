package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Calls the console's interface as its page does, cookie included. */
final class ConsoleClient implements AutoCloseable {
  private final ObjectMapper mapper = new ObjectMapper();
  private final HttpClient client;
  private final String url;
  private String connection = "";
  private volatile int statement;

  ConsoleClient(int port) {
    this("http://127.0.0.1:" + port, HttpClient.newBuilder());
  }

  ConsoleClient(String server, HttpClient.Builder browser) {
    client = browser.cookieHandler(new CookieManager()).build();
    url = server + "/console/api/";
  }

  /** A request that a test may change before it is sent. */
  HttpRequest.Builder request(String call, Object message) throws Exception {
    return HttpRequest.newBuilder(URI.create(url + call))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(mapper.writeValueAsString(message)));
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  JsonNode call(String call, Map<String, ?> message) throws Exception {
    return mapper.readTree(send(request(call, message)).body());
  }

  void connect() throws Exception {
    connection = call("connect", Map.of()).path("connection").asText();
  }

  String connection() {
    return connection;
  }

  JsonNode run(String sql) throws Exception {
    return run(sql, 100);
  }

  JsonNode run(String sql, int rows) throws Exception {
    statement++;
    return onConnection("run", Map.of("sql", sql, "maxRows", rows));
  }

  JsonNode fetch(int offset, int rows) throws Exception {
    return onConnection("fetch", Map.of("offset", offset, "maxRows", rows));
  }

  /** Makes a call about the last statement. */
  JsonNode onConnection(String call, Map<String, ?> message) throws Exception {
    return call(call, about(message));
  }

  private Map<String, Object> about(Map<String, ?> message) {
    Map<String, Object> all =
        new HashMap<>(Map.of("connection", connection, "statement", statement));
    all.putAll(message);
    return all;
  }

  /** The file of the last result, which the caller closes. */
  InputStream export(String format) throws Exception {
    HttpRequest request = request("export", about(Map.of("format", format))).build();
    return client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body();
  }

  /** Sends a file in parts. */
  void upload(Path file) throws Exception {
    Map<String, ?> head = Map.of("name", file.getFileName().toString(), "size", Files.size(file));
    int partBytes = onConnection("begin-upload", head).path("partBytes").asInt();
    try (InputStream bytes = Files.newInputStream(file)) {
      for (long offset = 0; offset < Files.size(file); offset += partBytes) {
        String message = mapper.writeValueAsString(about(Map.of("offset", offset)));
        String answer =
            send(request("upload?message=" + URLEncoder.encode(message, StandardCharsets.UTF_8), "")
                    .setHeader("Content-Type", "application/octet-stream")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(bytes.readNBytes(partBytes))))
                .body();
        assertEquals("", state(mapper.readTree(answer)), answer);
      }
    }
  }

  /** Loads all columns of the uploaded file into those of the same names, as the page does. */
  JsonNode load(String format, String table, boolean create) throws Exception {
    Map<String, Object> message =
        new HashMap<>(Map.of("format", format, "table", table, "create", create));
    message.put("options", format.equals("csv") ? Map.of("escape_formulas", true) : Map.of());
    JsonNode preview = onConnection("preview", message);
    if (preview.has("error")) {
      return preview;
    }
    for (int i = 0; i < preview.path("columns").size(); i++) {
      ((ObjectNode) preview.path("columns").get(i)).put("field", i);
    }
    message.put("columns", preview.path("columns"));
    statement++;
    return onConnection("load", message);
  }

  /** The SQLSTATE of an answer, empty for none. */
  static String state(JsonNode answer) {
    return answer.at("/error/state").asText();
  }

  @Override
  public void close() {
    client.close();
  }
}
