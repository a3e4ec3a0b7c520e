package io.phenixdb.embeddings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A server that speaks OpenAI's format: {@code POST URL/embeddings}. */
final class EmbeddingServer implements TextEmbedder {
  private static final String MODEL = "PHENIX_EMBEDDINGS_MODEL";
  private static final String DIMENSION = "PHENIX_EMBEDDINGS_DIMENSION";
  private static final String KEY = "PHENIX_EMBEDDINGS_KEY";

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration FIRST_WAIT = Duration.ofMillis(500);
  private static final int MOST_RETRIES = 4;

  /** A text that is refused as too long is cut to three quarters, within these bounds. */
  private static final int SHORTEST_CUT_CHARACTERS = 64;

  private static final int LONGEST_CUT_CHARACTERS = 128 << 10;

  private static final int MOST_SHOWN = 200;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Waits between two requests. */
  interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  /**
   * Its connections are kept for all texts. Java's default is to offer an upgrade to HTTP/2, at
   * which some servers drop the body of the request.
   */
  private static final class Shared {
    static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(LIMIT).build();
  }

  private final URI address;
  private final String model;
  private final String key;
  private final int dimension;
  private final Sleeper sleeper;

  /** Whether requests name the dimension. Models that cannot shorten vectors refuse that. */
  private volatile boolean asksForDimension;

  private EmbeddingServer(URI address, String model, String key, int dimension, Sleeper sleeper) {
    this.address = address;
    this.model = model;
    this.key = key;
    this.dimension = dimension;
    this.sleeper = sleeper;
  }

  /**
   * The server at an address, which ends in {@code /v1} mostly.
   *
   * @param environment names the model, its dimension, and the key where one is needed
   * @throws DatabaseException 22023 when one of them is missing, or the address is none
   */
  static EmbeddingServer of(String url, Map<String, String> environment) {
    return of(url, environment, Thread::sleep);
  }

  static EmbeddingServer of(String url, Map<String, String> environment, Sleeper sleeper) {
    String model = environment.get(MODEL);
    String dimension = environment.getOrDefault(DIMENSION, "");
    if (model == null || !dimension.matches("[1-9][0-9]{0,4}")) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "with PHENIX_EMBEDDINGS_URL the environment must name " + MODEL + " and " + DIMENSION);
    }
    return new EmbeddingServer(
        address(url),
        model,
        environment.getOrDefault(KEY, ""),
        Integer.parseInt(dimension),
        sleeper);
  }

  private static URI address(String url) {
    try {
      URI address = URI.create(url.replaceFirst("/$", "") + "/embeddings");
      return HttpRequest.newBuilder(address).build().uri();
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "PHENIX_EMBEDDINGS_URL must be an address that begins with http:// or https://",
          e);
    }
  }

  @Override
  public int dimension() {
    return dimension;
  }

  @Override
  public float[] embed(String text) {
    try {
      boolean withDimension = asksForDimension;
      JsonNode embedding = embedding(text, withDimension);
      if (!withDimension && embedding.size() > dimension) {
        embedding = shortened(text, embedding);
      }
      return vector(embedding);
    } catch (IOException e) {
      throw failed(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed("interrupted", e);
    }
  }

  /** Asks for the configured dimension in place of a longer vector. */
  private JsonNode shortened(String text, JsonNode full) throws IOException, InterruptedException {
    try {
      JsonNode embedding = embedding(text, true);
      asksForDimension = embedding.size() == dimension;
      return embedding;
    } catch (DatabaseException e) {
      throw failed(otherDimension(full) + "; asked for fewer: " + e.getMessage(), e);
    }
  }

  /** The embedding of a text, or of as much of its beginning as the model accepts. */
  private JsonNode embedding(String text, boolean withDimension)
      throws IOException, InterruptedException {
    String input = text;
    HttpResponse<String> answer = send(request(input, withDimension));
    while (Refusals.isTooLong(answer) && input.length() > SHORTEST_CUT_CHARACTERS) {
      input = Texts.beginning(input, Math.min(LONGEST_CUT_CHARACTERS, input.length() / 4 * 3));
      answer = send(request(input, withDimension));
    }
    String body = answer.body();
    if (answer.statusCode() != 200) {
      throw failed(
          "it answers " + answer.statusCode() + " " + Texts.beginning(body, MOST_SHOWN), null);
    }
    return JSON.readTree(body).at("/data/0/embedding");
  }

  private HttpRequest request(String input, boolean withDimension) throws IOException {
    ObjectNode body = JSON.createObjectNode().put("model", model).put("input", input);
    if (withDimension) {
      body.put("dimensions", dimension);
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address)
            .timeout(LIMIT)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(JSON.writeValueAsString(body)));
    if (!key.isEmpty()) {
      request.header("Authorization", "Bearer " + key);
    }
    return request.build();
  }

  /** Sends a request, and repeats it while the server is busy; the waits total at most LIMIT. */
  private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
    Duration waited = Duration.ZERO;
    for (int retries = 0; ; retries++) {
      HttpResponse<String> answer = Shared.CLIENT.send(request, BodyHandlers.ofString());
      if (!Refusals.isBusy(answer) || retries == MOST_RETRIES) {
        return answer;
      }
      Duration wait =
          Refusals.retryAfter(answer, Instant.now()).orElse(FIRST_WAIT.multipliedBy(1L << retries));
      waited = waited.plus(wait);
      if (waited.compareTo(LIMIT) > 0) {
        return answer;
      }
      sleeper.sleep(wait);
    }
  }

  private String otherDimension(JsonNode embedding) {
    return "its vectors have "
        + embedding.size()
        + " components, "
        + DIMENSION
        + " is "
        + dimension;
  }

  private float[] vector(JsonNode embedding) {
    if (embedding.size() != dimension) {
      throw failed(otherDimension(embedding), null);
    }
    float[] vector = new float[dimension];
    for (int i = 0; i < dimension; i++) {
      JsonNode component = embedding.path(i);
      vector[i] = component.floatValue();
      if (!component.isNumber() || !Float.isFinite(vector[i])) {
        throw failed("component " + (i + 1) + " of its vector is no number", null);
      }
    }
    return vector;
  }

  private DatabaseException failed(String why, @Nullable Throwable cause) {
    return new DatabaseException(
        SqlState.IO_ERROR, "no embedding from " + address + ": " + why, cause);
  }
}
