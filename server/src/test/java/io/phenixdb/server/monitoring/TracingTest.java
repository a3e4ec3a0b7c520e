package io.phenixdb.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PastStatement;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.error.DatabaseException;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A collector gets spans of requests and of statements that fail. */
@Tag("long")
class TracingTest {
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

  @Test
  void theEnvironmentGivesTheHeadersForTheCollector() throws Exception {
    CompletableFuture<String> received = new CompletableFuture<>();
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          received.complete(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    URI endpoint = URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "/");
    String variable = "OTEL_EXPORTER_OTLP_HEADERS";
    try (Tracing tracing =
        new Tracing(endpoint, Map.of(variable, "a=b, authorization=Basic%20x+y=="))) {
      tracing.statement(new PastStatement(1, "ann", "SELECT 1", 0, 1, null, null, null));
    } finally {
      collector.stop(0);
    }
    assertEquals("Basic x+y==", received.getNow("none"));
    assertThrows(DatabaseException.class, () -> new Tracing(endpoint, Map.of(variable, "a=%0A")));
  }

  @Test
  void spansOfRequestsAndFailedStatementsReachTheCollector() throws Exception {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          synchronized (received) {
            received.writeBytes(exchange.getRequestBody().readAllBytes());
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    URI endpoint =
        URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "/v1/traces");
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withTraces(endpoint));
        HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest health =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/health"))
              .header("traceparent", "00-" + TRACE + "-b7ad6b7169203331-01")
              .build();
      assertEquals(200, client.send(health, HttpResponse.BodyHandlers.ofString()).statusCode());
      HttpRequest odd =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/odd-path"))
              .build();
      assertEquals(404, client.send(odd, HttpResponse.BodyHandlers.ofString()).statusCode());
      try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
          Statement statement = connection.createStatement()) {
        assertThrows(SQLException.class, () -> statement.execute("SELECT 1 FROM nowhere_at_all"));
      }
    } finally {
      collector.stop(0);
    }
    byte[] spans = received.toByteArray();
    String text = new String(spans, StandardCharsets.ISO_8859_1);
    for (String wanted : new String[] {"GET /health", "POST /frames", "nowhere_at_all", "42P01"}) {
      assertTrue(text.contains(wanted), wanted);
    }
    assertFalse(text.contains("GET /odd-path"), "a name is one of few");
    byte[] trace = HexFormat.of().parseHex(TRACE);
    assertTrue(
        text.contains(new String(trace, StandardCharsets.ISO_8859_1)), "the client's trace id");
  }
}
