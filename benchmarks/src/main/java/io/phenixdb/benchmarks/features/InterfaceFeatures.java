package io.phenixdb.benchmarks.features;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.benchmarks.analytics.Answer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;

/**
 * Times the interfaces that PostgreSQL lacks: HTTP, Flight SQL and the calls of the web console.
 * Each fetches a table and looks up rows by key, and must receive the right number of rows. The
 * server is in this process. Confined to one thread.
 */
final class InterfaceFeatures implements AutoCloseable {
  private static final String JSON = "application/json";
  private static final String TABLE =
      """
      CREATE TABLE t%1$s (id integer PRIMARY KEY, name text, amount numeric(12, 2), seen timestamp);
      INSERT INTO t%1$s SELECT n, 'Customer ' || n, n * 0.07, TIMESTAMP '2024-01-01' + n * INTERVAL '613 seconds'
        FROM generate_series(1, %1$s) n
      """;

  /** A way to run a query, which returns the number of rows that it received. */
  @FunctionalInterface
  private interface Client {
    long rows(InterfaceFeatures on, String query) throws Exception;
  }

  private record Way(Group group, String name, Client client) {}

  private static final List<Way> WAYS =
      List.of(
          new Way(
              Group.HTTP,
              "JSON",
              (on, query) -> on.mapper.readTree(on.sql(query, JSON)).path("rows").size()),
          new Way(
              Group.HTTP, "NDJSON", (on, query) -> lines(on.sql(query, "application/x-ndjson"))),
          new Way(Group.HTTP, "CSV", (on, query) -> lines(on.sql(query, "text/csv")) - 1),
          new Way(Group.HTTP, "Arrow", InterfaceFeatures::arrow),
          new Way(Group.FLIGHT, "Flight SQL", InterfaceFeatures::flight),
          new Way(Group.CONSOLE, "console", InterfaceFeatures::console));

  private final ObjectMapper mapper = new ObjectMapper();
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final PhenixServer server =
      PhenixServer.start(
          database, ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .cookieHandler(new CookieManager())
          .build();
  private final BufferAllocator allocator = new RootAllocator();
  private final FlightSqlClient flight =
      new FlightSqlClient(
          FlightClient.builder(
                  allocator, Location.forGrpcInsecure("127.0.0.1", server.flightPort()))
              .build());
  private String consoleConnection = "";
  private int consoleRequest;

  private InterfaceFeatures() {}

  static void run(Contest contest) throws Exception {
    Contest.Settings settings = contest.settings();
    List<Way> selected =
        WAYS.stream()
            .filter(way ->
                settings.selects(way.group, "fetch, " + way.name)
                    || settings.selects(way.group, "lookups, " + way.name))
            .toList();
    if (selected.isEmpty()) {
      return;
    }
    try (InterfaceFeatures features = new InterfaceFeatures()) {
      features.prepare(settings.sizes());
      for (Way way : selected) {
        contest.run(
            way.group, settings.sizes().stream().map(rows -> features.cycle(way, rows)).toList());
      }
    }
  }

  private void prepare(List<Integer> sizes) throws Exception {
    for (int rows : sizes) {
      Servers.execute(server.jdbcUrl(), List.of(TABLE.formatted(rows).split(";", -1)));
    }
    call("state", Map.of());
    consoleConnection =
        call("connect", Map.of("database", database.name())).path("connection").asText();
  }

  private Cycle cycle(Way way, int rows) {
    String all = "SELECT * FROM t" + rows;
    return new Cycle(
        List.of(
            new Step(
                "fetch, " + way.name,
                Step.Role.TIMED,
                () -> expect(rows, way.client.rows(this, all))),
            new Step(
                "lookups, " + way.name,
                Step.Role.TIMED,
                () -> {
                  for (int key = 1; key <= rows; key += 100) {
                    expect(1, way.client.rows(this, all + " WHERE id = " + key));
                  }
                  return Step.NO_ANSWER;
                })));
  }

  private static Answer expect(long expected, long rows) throws IOException {
    if (rows != expected) {
      throw new IOException(rows + " rows, expected " + expected);
    }
    return Step.NO_ANSWER;
  }

  private static long lines(byte[] body) {
    return new String(body, StandardCharsets.UTF_8).lines().count();
  }

  private byte[] post(String path, Object message, String accepted)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + path))
            .header("Content-Type", JSON)
            .header("Accept", accepted)
            .POST(HttpRequest.BodyPublishers.ofByteArray(mapper.writeValueAsBytes(message)))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();
  }

  private byte[] sql(String query, String accepted) throws IOException, InterruptedException {
    return post("/sql", Map.of("sql", query), accepted);
  }

  private long arrow(String query) throws IOException, InterruptedException {
    byte[] body = sql(query, "application/vnd.apache.arrow.stream");
    long rows = 0;
    try (ArrowStreamReader reader =
        new ArrowStreamReader(new ByteArrayInputStream(body), allocator)) {
      while (reader.loadNextBatch()) {
        rows += reader.getVectorSchemaRoot().getRowCount();
      }
    }
    return rows;
  }

  private long flight(String query) throws Exception {
    long rows = 0;
    try (FlightStream stream =
        flight.getStream(flight.execute(query).getEndpoints().getFirst().getTicket())) {
      while (stream.next()) {
        rows += stream.getRoot().getRowCount();
      }
    }
    return rows;
  }

  /** Makes the calls of the page: it runs the query, and fetches further pages of its rows. */
  private long console(String query) throws IOException, InterruptedException {
    int request = ++consoleRequest;
    JsonNode page = call("run", Map.of("statement", request, "sql", query, "maxRows", 1000));
    long rows = page.path("rows").size();
    while (page.path("more").asBoolean()) {
      page = call("fetch", Map.of("statement", request, "offset", rows, "maxRows", 1000));
      rows += page.path("rows").size();
    }
    call("close", Map.of("close", List.of(request)));
    return rows;
  }

  private JsonNode call(String name, Map<String, Object> fields)
      throws IOException, InterruptedException {
    Map<String, Object> message = new HashMap<>(fields);
    message.put("connection", consoleConnection);
    JsonNode answer = mapper.readTree(post("/console/api/" + name, message, JSON));
    if (answer.has("error")) {
      throw new IOException(answer.path("error").toString());
    }
    return answer;
  }

  @Override
  public void close() throws Exception {
    try (database;
        server;
        http;
        allocator) {
      flight.close();
    }
  }
}
