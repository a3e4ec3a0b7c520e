package io.phenixdb.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A collector gets spans of requests and of statements that fail. */
@Tag("long")
class TracingTest {
  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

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
