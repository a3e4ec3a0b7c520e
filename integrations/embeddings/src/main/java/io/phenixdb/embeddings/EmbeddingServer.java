package io.phenixdb.embeddings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.planner.embedding.TextEmbedder;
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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A server that speaks OpenAI's format: {@code POST URL/embeddings}. */
final class EmbeddingServer implements TextEmbedder {
  private static final String MODEL = "PHENIX_EMBEDDINGS_MODEL";
  private static final String DIMENSION = "PHENIX_EMBEDDINGS_DIMENSION";
  private static final String KEY = "PHENIX_EMBEDDINGS_KEY";

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int MOST_SHOWN = 200;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Its connections are kept for all texts. */
  private static final class Shared {
    static final HttpClient CLIENT = HttpClient.newBuilder().connectTimeout(LIMIT).build();
  }

  private final URI address;
  private final String model;
  private final String key;
  private final int dimension;

  private EmbeddingServer(URI address, String model, String key, int dimension) {
    this.address = address;
    this.model = model;
    this.key = key;
    this.dimension = dimension;
  }

  /**
   * The server at an address, which ends in {@code /v1} mostly.
   *
   * @param environment names the model, its dimension, and the key where one is needed
   * @throws DatabaseException 22023 when one of them is missing, or the address is none
   */
  static EmbeddingServer of(String url, Map<String, String> environment) {
    String model = environment.get(MODEL);
    String dimension = environment.getOrDefault(DIMENSION, "");
    if (model == null || !dimension.matches("[1-9][0-9]{0,4}")) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "with PHENIX_EMBEDDINGS_URL the environment must name " + MODEL + " and " + DIMENSION);
    }
    return new EmbeddingServer(
        address(url), model, environment.getOrDefault(KEY, ""), Integer.parseInt(dimension));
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
      HttpRequest.Builder request =
          HttpRequest.newBuilder(address)
              .timeout(LIMIT)
              .header("Content-Type", "application/json")
              .POST(
                  BodyPublishers.ofString(
                      JSON.writeValueAsString(Map.of("model", model, "input", text))));
      if (!key.isEmpty()) {
        request.header("Authorization", "Bearer " + key);
      }
      return vector(Shared.CLIENT.send(request.build(), BodyHandlers.ofString()));
    } catch (IOException e) {
      throw failed(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed("interrupted", e);
    }
  }

  private float[] vector(HttpResponse<String> answer) throws IOException {
    String body = answer.body();
    if (answer.statusCode() != 200) {
      String shown = body.substring(0, Math.min(MOST_SHOWN, body.length()));
      throw failed("it answers " + answer.statusCode() + " " + shown, null);
    }
    JsonNode embedding = JSON.readTree(body).at("/data/0/embedding");
    if (embedding.size() != dimension) {
      throw failed(
          "its vectors have " + embedding.size() + " components, " + DIMENSION + " is " + dimension,
          null);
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
