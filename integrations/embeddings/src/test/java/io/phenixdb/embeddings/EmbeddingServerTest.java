package io.phenixdb.embeddings;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class EmbeddingServerTest {
  private final AtomicReference<String> asked = new AtomicReference<>("");
  private volatile int status = 200;
  private volatile String answer = "{\"data\": [{\"embedding\": [0.5, -1, 2e-1]}]}";
  private final List<Duration> waits = new ArrayList<>();
  private final List<JsonNode> requests = new CopyOnWriteArrayList<>();

  /** The reply to a request; null for {@link #status} and {@link #answer}. */
  private volatile Function<JsonNode, Reply> replies = request -> null;

  private volatile String upgrade;
  private HttpServer server;
  private EmbeddingServer embedder;

  private record Reply(int status, String body, String retryAfter) {}

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/embeddings",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          asked.set(exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
          upgrade = exchange.getRequestHeaders().getFirst("Upgrade");
          requests.add(new ObjectMapper().readTree(body));
          Reply reply =
              Objects.requireNonNullElse(
                  replies.apply(requests.getLast()), new Reply(status, answer, ""));
          if (!reply.retryAfter().isEmpty()) {
            exchange.getResponseHeaders().add("Retry-After", reply.retryAfter());
          }
          byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(reply.status(), bytes.length);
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
                "PHENIX_EMBEDDINGS_KEY", "secret"),
            waits::add);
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
  void noUpgradeToHttp2IsOffered() {
    embedder.embed("x");
    assertNull(upgrade);
  }

  @Test
  void aBusyServerIsAskedAgainWhenItSays() {
    Queue<Reply> busy =
        new ConcurrentLinkedQueue<>(
            List.of(
                new Reply(429, "busy", "7"),
                new Reply(503, "loading", "soon"),
                new Reply(429, "busy", "Wed, 21 Oct 2015 07:28:00 GMT")));
    replies = request -> busy.poll();
    assertEquals(3, embedder.embed("x").length);
    assertEquals(List.of(Duration.ofSeconds(7), Duration.ofSeconds(1), Duration.ZERO), waits);
  }

  @Test
  void waitingIsBounded() {
    replies = request -> new Reply(429, "Request too large for this minute", "20");
    assertTrue(refused().contains("429"));
    assertEquals(List.of(Duration.ofSeconds(20)), waits);
    requests.clear();
    replies = request -> new Reply(429, "busy", "0");
    refused();
    assertEquals(5, requests.size());
  }

  @Test
  void aTextBeyondTheTokenLimitIsCut() {
    String text = "a" + "😀".repeat(5_000);
    for (Reply tooLong :
        List.of(
            new Reply(400, "This model's maximum context length is 8192 tokens", ""),
            new Reply(413, "no", ""),
            new Reply(500, "input is too large to process", ""))) {
      replies = request -> request.path("input").asText().length() > 1_000 ? tooLong : null;
      assertEquals(3, embedder.embed(text).length);
      String read = requests.getLast().path("input").asText();
      assertTrue(text.startsWith(read) && read.length() > 700 && read.endsWith("😀"), read);
    }
    replies = request -> new Reply(413, "no", "");
    assertThrows(DatabaseException.class, () -> embedder.embed(text));
    requests.clear();
    replies = request -> new Reply(400, "no such model", "");
    assertThrows(DatabaseException.class, () -> embedder.embed(text));
    assertEquals(1, requests.size());
  }

  @Test
  void theDimensionIsAskedForWhenVectorsAreLonger() {
    embedder.embed("x");
    Reply longer = new Reply(200, "{\"data\": [{\"embedding\": [1, 2, 3, 4]}]}", "");
    replies = request -> request.has("dimensions") ? new Reply(400, "unsupported", "") : longer;
    assertTrue(refused().contains("4 components"));
    replies = request -> request.has("dimensions") ? null : longer;
    embedder.embed("y");
    embedder.embed("z");
    assertEquals(
        List.of(0, 0, 3, 0, 3, 3),
        requests.stream().map(request -> request.path("dimensions").asInt()).toList());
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
