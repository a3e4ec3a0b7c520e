package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.server.http.ServerTls;
import io.phenixdb.server.http.TestKeys;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's calls with TLS, a reverse proxy, shards, tokens, encryption and time limits. */
@Tag("long")
class ConsoleDeploymentTest {
  private static final String MARKER = "a-text-that-must-not-be-on-disk";
  private static final String CSV =
      IntStream.rangeClosed(1, 30_000)
          .mapToObj(i -> i + "," + MARKER + "\r\n")
          .collect(Collectors.joining("", "\uFEFFid,note\r\n", ""));

  @TempDir private Path folder;

  private static Database inMemory() {
    return EmbeddedDatabase.open(DatabaseOptions.inMemory());
  }

  private static void enter(ConsoleClient client) throws Exception {
    client.call("state", Map.of());
    client.connect();
  }

  /** Loads a file into a new table, has its rows sorted, and saves them as the same file. */
  private void roundTrip(ConsoleClient client) throws Exception {
    enter(client);
    client.upload(Files.writeString(folder.resolve("notes.csv"), CSV));
    JsonNode loaded = client.load("csv", "note", true);
    assertEquals(30_000, loaded.path("updateCount").asInt(), loaded.toString());
    client.run("SELECT * FROM note ORDER BY id DESC");
    client.onConnection("fetch", Map.of("maxRows", 1, "order", Map.of("column", 0)));
    try (InputStream file = client.export("csv")) {
      assertEquals(CSV, new String(file.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void overTlsTheCookieIsSecure() throws Exception {
    new TestKeys(folder).store("server", "-ext", "SAN=IP:127.0.0.1");
    Path store = folder.resolve("server.p12");
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(KeyStore.getInstance(store.toFile(), TestKeys.PASSWORD.toCharArray()));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    ServerTls tls = ServerTls.of(new ServerTls.Files(store, TestKeys.PASSWORD, null, null, null));
    try (Database database = inMemory();
        PhenixServer server =
            PhenixServer.start(database, ServerOptions.onLoopback(0).withTls(tls));
        ConsoleClient client =
            new ConsoleClient(server.httpUrl(), HttpClient.newBuilder().sslContext(context))) {
      String cookie =
          client
              .send(client.request("state", Map.of()))
              .headers()
              .firstValue("Set-Cookie")
              .orElse("");
      assertTrue(cookie.endsWith("; Secure"), cookie);
      roundTrip(client);
    }
  }

  @Test
  void behindAProxyThatClosesEachConnectionATransactionGoesOn() throws Exception {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (Database database = inMemory();
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        ConsoleClient client = new ConsoleClient(proxy.getAddress().getPort())) {
      proxy.createContext("/", exchange -> forward(exchange, server.port()));
      proxy.start();
      roundTrip(client);
      client.run("BEGIN");
      assertEquals("open", client.run("DELETE FROM note").path("transaction").asText());
      assertEquals("none", client.run("ROLLBACK").path("transaction").asText());
      assertEquals("30000", ServedConsole.rowsIn(database, "SELECT count(*) FROM note"));
    } finally {
      proxy.stop(0);
    }
  }

  /**
   * Passes a request on by HTTP/1.0 with its Host header, and with the Origin that a browser adds.
   */
  private static void forward(HttpExchange exchange, int port) throws IOException {
    try (exchange;
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      StringBuilder head = new StringBuilder("POST " + exchange.getRequestURI() + " HTTP/1.0\r\n");
      head.append("Origin: http://" + exchange.getRequestHeaders().getFirst("Host") + "\r\n");
      for (String name : List.of("Host", "Cookie", "Content-Type", "Content-Length")) {
        for (String value : exchange.getRequestHeaders().getOrDefault(name, List.of())) {
          head.append(name + ": " + value + "\r\n");
        }
      }
      socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
      exchange.getRequestBody().transferTo(socket.getOutputStream());
      String[] response =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .split("\r\n\r\n", 2);
      response[0]
          .lines()
          .filter(line -> line.startsWith("Set-Cookie: "))
          .forEach(line -> exchange.getResponseHeaders().add("Set-Cookie", line.split(" ", 2)[1]));
      exchange.sendResponseHeaders(Integer.parseInt(response[0].split(" ", 3)[1]), 0);
      exchange.getResponseBody().write(response[1].getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void filesGoToShardsAndComeBack() throws Exception {
    try (Database database = inMemory();
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        ConsoleClient client = new ConsoleClient(server.port())) {
      ServedConsole.rowsIn(
          database, "ALTER DATABASE ADD SHARDS 3", "ALTER SYSTEM SET distribute_new_tables = on");
      roundTrip(client);
      assertEquals(
          "note", ServedConsole.rowsIn(database, "SELECT table_name FROM sys.distributed_tables"));
    }
  }

  @Test
  void temporaryFilesAreEncryptedAndGoWithTheirSession() throws Exception {
    Path key =
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    StorageOptions storage = StorageOptions.at(folder.resolve("db"));
    storage = storage.with(storage.operations().withEncryptionKey(key.toString()));
    try (Database database = EmbeddedDatabase.open(new DatabaseOptions(storage, 64L << 20));
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        ConsoleClient client = new ConsoleClient(server.port())) {
      roundTrip(client);
      assertEquals(3, temporaryFiles().size(), "the upload, the result and its sorted copy");
      for (Path file : temporaryFiles()) {
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER));
      }
      client.call("logout", Map.of());
      assertEquals(List.of(), temporaryFiles());
    }
  }

  private List<Path> temporaryFiles() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("db/tmp"))) {
      return files.filter(file -> file.toString().endsWith(".spill")).toList();
    }
  }

  @Test
  void aTokenKeepsItsLimitsAndItsDatabaseUntilItIsRevoked() throws Exception {
    try (Database database = inMemory();
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        ConsoleClient client = new ConsoleClient(server.port())) {
      ServedConsole.rowsIn(
          database,
          "CREATE DATABASE other",
          "CREATE TABLE t (n BIGINT)",
          "CREATE USER app PASSWORD 'app-secret' SUPERUSER");
      String token =
          ServedConsole.rowsIn(database, "CREATE TOKEN reader FOR ROLE app ON t ALLOW SELECT")
              .split(" ", 2)[0];
      assertFalse(
          client.call("login", Map.of("password", token)).path("superuser").asBoolean(true));
      assertTrue(client.call("connect", Map.of("database", "other")).has("error"));
      client.connect();
      client.upload(Files.writeString(folder.resolve("t.csv"), "n\n1\n"));
      assertEquals("42501", ConsoleClient.state(client.load("csv", "t", false)));
      ServedConsole.rowsIn(database, "REVOKE TOKEN reader");
      assertEquals(
          "The login has ended, because the token was revoked.",
          client.run("TABLE t").at("/error/message").asText());
    }
  }

  @Test
  void anIdleLoginEndsWithItsTransaction() throws Exception {
    try (Database database = inMemory();
        PhenixServer server =
            PhenixServer.start(
                database, ServerOptions.onLoopback(0).withIdleConnection(Duration.ofSeconds(5)));
        ConsoleClient client = new ConsoleClient(server.port())) {
      ServedConsole.rowsIn(
          database, "CREATE TABLE t (n INT)", "INSERT INTO t VALUES (1)", "UPDATE t SET n = 1");
      enter(client);
      client.run("BEGIN");
      assertEquals("open", client.run("UPDATE t SET n = 10").path("transaction").asText());
      // This waits for the lock of the idle transaction.
      assertEquals(
          "2",
          ServedConsole.rowsIn(
              database, "SET lock_timeout = '2min'", "UPDATE t SET n = n + 1 RETURNING n"));
      assertTrue(Set.of("28000", "08003").contains(ConsoleClient.state(client.run("COMMIT"))));
    }
  }
}
