package io.phenixdb.embeddings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmbeddingServerTest {
  private final AtomicReference<String> asked = new AtomicReference<>("");
  private volatile int status = 200;
  private volatile String answer = "{\"data\": [{\"embedding\": [0.5, -1, 2e-1]}]}";
  private HttpServer server;
  private EmbeddingServer embedder;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/embeddings",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          asked.set(exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
          byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    embedder =
        EmbeddingServer.of(
            "http://127.0.0.1:" + server.getAddress().getPort() + "/v1/",
            Map.of(
                "PHENIX_EMBEDDINGS_MODEL", "tiny",
                "PHENIX_EMBEDDINGS_DIMENSION", "3",
                "PHENIX_EMBEDDINGS_KEY", "secret"));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private String refused() {
    DatabaseException e = assertThrows(DatabaseException.class, () -> embedder.embed("x"));
    assertEquals(SqlState.IO_ERROR, e.state());
    return String.valueOf(e.getMessage());
  }

  @Test
  void aTextIsSentAndItsVectorRead() {
    assertArrayEquals(new float[] {0.5f, -1, 0.2f}, embedder.embed("say \"hi\""));
    assertTrue(asked.get().startsWith("Bearer secret {"), asked.get());
    assertTrue(asked.get().contains("\"input\":\"say \\\"hi\\\"\""), asked.get());
    assertTrue(asked.get().contains("\"model\":\"tiny\""), asked.get());
  }

  @Test
  void whatGoesWrongIsSaid() {
    answer = "{\"data\": [{\"embedding\": [1]}]}";
    assertTrue(refused().contains("1 components"));
    answer = "{\"data\": [{\"embedding\": [1, null, 3]}]}";
    assertTrue(refused().contains("component 2"));
    answer = "no JSON";
    refused();
    status = 429;
    answer = "slow down";
    assertTrue(refused().contains("429 slow down"));
    server.stop(0);
    refused();
  }

  @Test
  void anAddressNeedsItsProtocol() {
    Map<String, String> environment =
        Map.of("PHENIX_EMBEDDINGS_MODEL", "m", "PHENIX_EMBEDDINGS_DIMENSION", "3");
    DatabaseException e =
        assertThrows(DatabaseException.class, () -> EmbeddingServer.of("localhost:1", environment));
    assertEquals(SqlState.INVALID_ARGUMENT, e.state());
  }

  @Test
  void aServerNeedsItsModelAndDimension() {
    for (Map<String, String> environment :
        List.of(
            Map.<String, String>of(),
            Map.of("PHENIX_EMBEDDINGS_MODEL", "m"),
            Map.of("PHENIX_EMBEDDINGS_MODEL", "m", "PHENIX_EMBEDDINGS_DIMENSION", "0"))) {
      DatabaseException e =
          assertThrows(
              DatabaseException.class, () -> EmbeddingServer.of("http://127.0.0.1", environment));
      assertEquals(SqlState.INVALID_ARGUMENT, e.state());
    }
  }
}
