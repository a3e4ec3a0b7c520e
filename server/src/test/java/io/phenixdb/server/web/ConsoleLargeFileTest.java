package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Exports and uploads that are larger than the server's heap. {@code -Dphenix.test.scale=5} makes
 * them five million rows and a gigabyte, in a heap of 512 MB.
 */
@Tag("long")
class ConsoleLargeFileTest {
  private static final int SCALE = Integer.getInteger("phenix.test.scale", 1);
  private static final int ROWS = 1_000_000 * SCALE;
  private static final String DIGEST =
      "SELECT count(*), sum(id), sum(hashtext(note)::bigint) FROM ";
  private static final String SOURCE =
      "(SELECT n AS id, 'x' || repeat(md5(n::text), 6) || '-' || n AS note FROM generate_series(1, %d) AS g (n)) AS s"
          .formatted(ROWS);

  @TempDir private Path folder;

  /** A server that prints its port, and ends with its input. */
  static final class Server {
    private Server() {}

    static void main(String[] arguments) throws IOException {
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(Path.of(arguments[0])));
          PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0))) {
        System.out.println(server.port());
        System.in.transferTo(OutputStream.nullOutputStream());
      }
    }
  }

  private Process startServer() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--"))
        .forEach(command::add);
    command.addAll(
        List.of(
            SCALE == 1 ? "-Xmx192m" : "-Xmx512m", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Server.class.getName(), folder.resolve("db").toString()));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  @Test
  void anExportLoadsBackAndBothCanBeCancelled() throws Exception {
    Process server = startServer();
    try (ConsoleClient client =
        new ConsoleClient(Integer.parseInt(server.inputReader().readLine()))) {
      client.call("state", Map.of());
      client.connect();
      Path file = folder.resolve("rows.csv");
      client.run("SELECT * FROM " + SOURCE);
      try (InputStream abandoned = client.export("csv")) {
        assertEquals(1_000, abandoned.readNBytes(1_000).length);
      }
      JsonNode sorted =
          client.onConnection(
              "fetch", Map.of("maxRows", 1, "order", Map.of("column", 0, "descending", true)));
      assertEquals(ROWS, sorted.at("/rows/0/0").asInt(), sorted.toString());
      try (InputStream rows = client.export("csv")) {
        assertTrue(Files.copy(rows, file) > 200L * ROWS);
      }
      assertEquals(
          Files.size(file),
          client.onConnection("progress", Map.of()).path("exportedBytes").asLong());
      client.upload(file);
      assertEquals("57014", ConsoleClient.state(cancelledLoad(client)));
      assertEquals("42P01", ConsoleClient.state(client.run("TABLE loaded")));
      JsonNode loaded = client.load("csv", "loaded", true);
      assertEquals(ROWS, loaded.path("updateCount").asInt(), loaded.toString());
      assertEquals(
          client.run(DIGEST + SOURCE).required("rows"), client.run(DIGEST + "loaded").path("rows"));
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  /** Cancels a load once it has inserted rows. */
  private static JsonNode cancelledLoad(ConsoleClient client) throws Exception {
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<JsonNode> load = thread.submit(() -> client.load("csv", "loaded", true));
      while (!load.isDone()) {
        if (client.onConnection("progress", Map.of()).path("done").asLong() > 0) {
          client.onConnection("cancel", Map.of());
        }
      }
      return load.get();
    }
  }
}
