package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.column.batch.Batch;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A database in memory with a server that telemetry is sent to. */
record Receiver(Database database, PhenixServer server, HttpClient client)
    implements AutoCloseable {

  static Receiver start() {
    return start(ServerOptions.onLoopback(0));
  }

  static Receiver start(ServerOptions options) {
    Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    return new Receiver(
        database,
        PhenixServer.start(database, options),
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  HttpRequest.Builder request(String path, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.httpUrl() + path));
    return headers.length == 0 ? request : request.headers(headers);
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> post(String path, byte[] body, String... headers)
      throws IOException, InterruptedException {
    return send(request(path, headers).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
  }

  HttpResponse<String> write(String lines, String... headers)
      throws IOException, InterruptedException {
    return post("/api/v2/write", lines.getBytes(StandardCharsets.UTF_8), headers);
  }

  /** Writes lines, all of which must be stored. */
  void store(String lines, String... headers) throws IOException, InterruptedException {
    HttpResponse<String> answer = write(lines, headers);
    assertEquals(204, answer.statusCode(), answer.body());
  }

  /** Runs statements as the owner, and returns the rows of the last as "a, b | c, d". */
  String run(String... statements) {
    List<String> rows = new ArrayList<>();
    try (Session session = database.connect("")) {
      session.setOption("timezone", "UTC");
      for (String sql : statements) {
        rows.clear();
        try (Result result = session.prepare(sql).execute(List.of(), 0, 0)) {
          while (result.next() instanceof Batch batch) {
            for (int row = 0; row < batch.size(); row++) {
              rows.add(text(batch, row));
            }
          }
        }
      }
    }
    return String.join(" | ", rows);
  }

  private String text(Batch batch, int row) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < batch.width(); i++) {
      values.add(
          Objects.requireNonNullElse(database.values().toText(batch.column(i), row), "NULL"));
    }
    return String.join(", ", values);
  }

  @Override
  public void close() {
    client.shutdownNow();
    server.close();
    database.close();
  }
}
