package io.phenixdb.torture.tenants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.flight.FlightCallHeaders;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightRuntimeException;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.HeaderCallOption;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;

/**
 * Repeats the campaign's comparisons through Flight SQL and GraphQL, with a server for each
 * database.
 */
final class PortProbe implements TenantIsolationCampaign.Probe, AutoCloseable {
  private static final String PASSWORD = "a long password";
  private static final List<String> QUERIES =
      List.of(
          "{ doc { id tenant link_out { id link_in { id } } } doc_count link { id } }",
          "{ doc(nearest: {vector: [1, 1, 2, 2], exact: true}, first: 4) { id } doc_by_key(id: 1) { id } }",
          "{ doc(search: {query: \"cat\"}, orderBy: {id: ASC}) { id } as_owner_count as_invoker_count daily_count }",
          "{ doc(where: {link_out: {n: {gt: 2}}}) { id } }");

  private final TenantSchema schema;
  private final BufferAllocator allocator = new RootAllocator();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Ports> ports = new HashMap<>();
  private final Map<String, String> tokens = new HashMap<>();
  private int checks;

  private record Ports(PhenixServer server, FlightSqlClient flight) {}

  PortProbe(TenantSchema schema) {
    this.schema = schema;
  }

  @Override
  public void open(Database shared, Map<String, Database> alone) {
    try (Session session = shared.connect("")) {
      TenantSchema.TENANTS.stream()
          .map(schema::role)
          .distinct()
          .forEach(role ->
              session
                  .prepare("ALTER ROLE " + role + " LOGIN PASSWORD '" + PASSWORD + "'")
                  .execute(List.of(), 0, 0)
                  .close());
      TenantSchema.TENANTS.forEach(tenant -> tokens.put(tenant, schema.token(session, tenant)));
    }
    serve("shared", shared);
    alone.forEach(this::serve);
  }

  private void serve(String name, Database database) {
    PhenixServer server =
        PhenixServer.start(
            database, ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, true)));
    ports.put(
        name,
        new Ports(
            server,
            new FlightSqlClient(
                FlightClient.builder(
                        allocator, Location.forGrpcInsecure("127.0.0.1", server.flightPort()))
                    .build())));
  }

  @Override
  public void check(String tenant, String query) {
    String graphQl = QUERIES.get(checks++ % QUERIES.size());
    try {
      assertEquals(flight(tenant, tenant, query), flight("shared", tenant, query), query);
      String expected = graphQl(tenant, tenant, graphQl);
      assertTrue(expected.startsWith("{\"data\""), expected);
      assertEquals(expected, graphQl("shared", tenant, graphQl), graphQl);
      if (checks == 1) {
        String sql = "INSERT INTO link VALUES (-1, 'other', 1, 1)";
        assertTrue(
            assertThrows(FlightRuntimeException.class, () -> flight("shared", tenant, sql))
                .getMessage()
                .contains("42501"));
        assertTrue(
            graphQl(
                    "shared",
                    tenant,
                    "mutation { insert_link(rows: {id: -1, tenant: \"other\"}) { count } }")
                .contains("42501"));
      }
    } catch (Exception e) {
      throw new AssertionError(query, e);
    }
  }

  /** Two checks of three use a token. */
  private Map<String, String> headers(String tenant) {
    if (checks % 3 != 1) {
      return Map.of("authorization", "Bearer " + tokens.get(tenant));
    }
    byte[] login = (schema.role(tenant) + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    return Map.of(
        "authorization",
        "Basic " + Base64.getEncoder().encodeToString(login),
        "phenix-settings",
        "app.tenant=" + tenant);
  }

  private List<String> flight(String database, String tenant, String sql) throws Exception {
    FlightCallHeaders headers = new FlightCallHeaders();
    headers(tenant).forEach(headers::insert);
    HeaderCallOption login = new HeaderCallOption(headers);
    FlightSqlClient client = ports.get(database).flight();
    List<String> rows = new ArrayList<>();
    try (FlightStream stream =
        client.getStream(client.execute(sql, login).getEndpoints().getFirst().getTicket(), login)) {
      while (stream.next()) {
        stream.getRoot().contentToTSVString().lines().skip(1).forEach(rows::add);
      }
    }
    return rows.stream().sorted().toList();
  }

  private String graphQl(String database, String tenant, String query) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(ports.get(database).server().httpUrl() + "/graphql"))
            .header("Content-Type", "application/json")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    new ObjectMapper().writeValueAsString(Map.of("query", query))));
    headers(tenant).forEach(request::header);
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  int checks() {
    return checks;
  }

  @Override
  public void close() throws Exception {
    http.close();
    for (Ports each : ports.values()) {
      each.flight().close();
      each.server().close();
    }
  }
}
