package io.phenixdb.server.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.server.launch.InstalledProgram;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus writes to a server that is killed, and the server then has exactly the samples
 * that Prometheus has. Scrapes set the pace. {@code -Dphenix.test.minutes=10} runs the long form.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class PrometheusCrashTest {
  private static final int SERIES = 50;
  private static final int SCRAPES_PER_SECOND = 5;
  private static final int SCRAPES_PER_PHASE =
      Math.max(10, Integer.getInteger("phenix.test.minutes", 0) * 60 * SCRAPES_PER_SECOND / 2);

  @TempDir private Path folder;
  private final List<Process> processes = new ArrayList<>();
  private final Semaphore scrapes = new Semaphore(0);
  private final AtomicInteger scrapeCount = new AtomicInteger();
  private HttpServer target;
  private int serverPort;
  private int prometheusPort;

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    if (target != null) {
      target.stop(0);
    }
  }

  @Test
  void everySampleIsThereOnceAfterAKill() throws Exception {
    Path program =
        InstalledProgram.find(List.of("prometheus"))
            .orElseGet(() -> abort("there is no prometheus"));
    target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    target.createContext("/metrics", this::answerScrape);
    target.start();
    List<Integer> ports = LocalCluster.freePorts(2);
    serverPort = ports.get(0);
    prometheusPort = ports.get(1);
    Process server = startServer();
    startPrometheus(program);
    awaitStored(SCRAPES_PER_PHASE);
    server.destroyForcibly().waitFor();
    awaitScrapes(SCRAPES_PER_SECOND);
    startServer();
    int last = scrapeCount.get() + SCRAPES_PER_PHASE;
    awaitStored(last);

    List<String> expected = samplesOfPrometheus(last);
    assertTrue(expected.size() >= SERIES * 2 * SCRAPES_PER_PHASE, "" + expected.size());
    assertEquals(
        expected,
        query(
                "SELECT concat_ws(' ', labels ->> 'n', round(extract(epoch FROM time) * 1000)::bigint,"
                    + " value::int) FROM metric_samples JOIN metric_series USING (_series)"
                    + " WHERE metric = 'scrape_number' AND value <= "
                    + last)
            .stream()
            .sorted()
            .toList());
    assertEquals(
        List.of("1", "stale"),
        query(
            "SELECT DISTINCT coalesce(value::int::text, 'stale') FROM metric_samples JOIN metric_series USING (_series)"
                + " WHERE metric = 'ends' ORDER BY 1"));
    assertEquals(
        List.of("gauge: The number of the scrape."),
        query("SELECT type || ': ' || help FROM metric_metadata WHERE metric = 'scrape_number'"));
  }

  /** The series "ends" is in every other scrape, so Prometheus sends stale markers for it. */
  private void answerScrape(HttpExchange exchange) throws IOException {
    int number = scrapeCount.incrementAndGet();
    StringBuilder text = new StringBuilder(number % 2 == 0 ? "ends 1\n" : "");
    text.append("# HELP scrape_number The number of the scrape.\n# TYPE scrape_number gauge\n");
    for (int i = 0; i < SERIES; i++) {
      text.append("scrape_number{n=\"").append(i).append("\"} ").append(number).append('\n');
    }
    byte[] body = text.toString().getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    } finally {
      scrapes.release();
    }
  }

  private void awaitScrapes(int count) throws InterruptedException {
    scrapes.drainPermits();
    scrapes.acquire(count);
  }

  /** The one queue of Prometheus sends in order, so a later scrape proves that this one is done. */
  private void awaitStored(int scrape) throws Exception {
    while (scrapeCount.get() <= scrape
        || query("SELECT 1 FROM pg_tables WHERE tablename = 'metric_metadata'").isEmpty()
        || query("SELECT 1 FROM pg_tables WHERE tablename = 'metric_samples'").isEmpty()
        || query(
                "SELECT 1 FROM metric_samples JOIN metric_series USING (_series)"
                    + " WHERE metric = 'scrape_number' AND value > "
                    + scrape
                    + " LIMIT 1")
            .isEmpty()) {
      awaitScrapes(SCRAPES_PER_SECOND);
    }
  }

  private List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix://127.0.0.1:" + serverPort);
        ResultSet rows = connection.createStatement().executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private List<String> samplesOfPrometheus(int lastScrape) throws IOException {
    URI query =
        URI.create(
            "http://127.0.0.1:" + prometheusPort + "/api/v1/query?query=scrape_number%5B1d%5D");
    List<String> samples = new ArrayList<>();
    try (InputStream answer = query.toURL().openStream()) {
      for (JsonNode series : new ObjectMapper().readTree(answer).at("/data/result")) {
        for (JsonNode sample : series.path("values")) {
          long millis = Math.round(sample.get(0).asDouble() * 1000);
          if (sample.get(1).asInt() <= lastScrape) {
            samples.add(
                series.at("/metric/n").asText() + " " + millis + " " + sample.get(1).asInt());
          }
        }
      }
    }
    return samples.stream().sorted().toList();
  }

  private Process startServer() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", NodeProcess.ownClassPath(), "io.phenixdb.server.launch.Main"));
    command.addAll(List.of("server", "--port", "" + serverPort, "--data", folder + "/data"));
    Process server =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    processes.add(server);
    assertNotNull(server.inputReader().readLine(), "a server prints its URL when it listens");
    return server;
  }

  private void startPrometheus(Path program) throws IOException {
    Path configuration =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            scrape_configs:
              - job_name: test
                scrape_interval: %sms
                static_configs: [{targets: ['127.0.0.1:%s']}]
            remote_write:
              - url: http://127.0.0.1:%s/api/v1/write
                queue_config: {max_shards: 1, batch_send_deadline: 100ms, max_backoff: 500ms}
                metadata_config: {send_interval: 1s}
            """
                .formatted(1000 / SCRAPES_PER_SECOND, target.getAddress().getPort(), serverPort));
    processes.add(
        new ProcessBuilder(
                program.toString(),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + folder.resolve("prometheus"),
                "--web.listen-address=127.0.0.1:" + prometheusPort)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("prometheus.log").toFile())
            .start());
  }
}
