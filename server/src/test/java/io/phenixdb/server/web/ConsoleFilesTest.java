package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The console's files as a browser gets them. */
class ConsoleFilesTest {
  private static final Pattern USED =
      Pattern.compile("(?:src|href)=\"([^\"]+)\"|from '([^']+)'|src: '([^']+)'");

  private static Database database;
  private static PhenixServer server;

  @BeforeAll
  static void start() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
  }

  @AfterAll
  static void stop() {
    server.close();
    database.close();
  }

  private static HttpResponse<String> get(String path, String... headers) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
      if (headers.length > 0) {
        request.headers(headers);
      }
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void everyFileThatThePageUsesIsServedFromHere() throws Exception {
    assertEquals("/console/", get("/").headers().firstValue("Location").orElse(""));
    Set<String> seen = new HashSet<>(List.of(""));
    Deque<String> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      String name = open.pop();
      HttpResponse<String> file = get("/console/" + name);
      assertEquals(200, file.statusCode(), name);
      String policy = file.headers().firstValue("Content-Security-Policy").orElse("");
      assertTrue(policy.startsWith("default-src 'none'; script-src 'self';"), policy);
      assertFalse(policy.contains("unsafe"), policy);
      USED.matcher(name.startsWith("ace/") ? "" : file.body())
          .results()
          .map(match -> match.group().replaceAll(".*['\"]([^'\"]+)['\"]$", "$1"))
          .map(path -> path.replaceFirst("^\\./", ""))
          .filter(seen::add)
          .forEach(open::push);
    }
    assertTrue(seen.size() > 15, seen.toString());
  }

  @Test
  void aFileThatABrowserHasIsNotSentAgain() throws Exception {
    String tag = get("/console/main.js").headers().firstValue("ETag").orElse("");
    assertEquals(304, get("/console/main.js", "If-None-Match", tag).statusCode());
  }

  @Test
  void nothingElseOfTheJarIsServed() throws Exception {
    for (String path :
        List.of(
            "/console/ConsoleFiles.class",
            "/console/../http/PhenixServer.class",
            "/console/%2e%2e/demo/papers.csv",
            "/console/none.js",
            "/console/..%2f..%2fMETA-INF/MANIFEST.MF")) {
      assertTrue(get(path).statusCode() >= 400, path);
    }
  }
}
