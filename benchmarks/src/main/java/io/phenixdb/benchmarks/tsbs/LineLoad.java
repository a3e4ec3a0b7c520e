package io.phenixdb.benchmarks.tsbs;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The first rows of the hosts in InfluxDB's line protocol, with ten tags each. Used by one thread.
 */
final class LineLoad {
  private static final int MAX_LINES = 2_000_000;
  private static final int BATCH_LINES = 10_000;
  private static final int CLIENTS = 2;
  private static final Duration POLL = Duration.ofMillis(5);

  /** The tags beside the host's name, each with the number of its values. */
  private static final List<String> TAGS =
      List.of(
          "region:9",
          "datacenter:27",
          "rack:100",
          "os:3",
          "arch:2",
          "team:4",
          "service:20",
          "service_version:2",
          "service_environment:3");

  private final Path csv;
  private final List<byte[]> batches = new ArrayList<>();
  private final List<Integer> batchLines = new ArrayList<>();

  /** Makes the requests of the rows in a folder, and writes the same rows to a CSV file there. */
  LineLoad(Path files) throws IOException {
    this.csv = files.resolve("lines.csv");
    try (BufferedReader in = Files.newBufferedReader(files.resolve("cpu.csv"));
        BufferedWriter out = Files.newBufferedWriter(csv)) {
      while (lines() < MAX_LINES) {
        List<String> rows = in.lines().limit(BATCH_LINES).toList();
        if (rows.isEmpty()) {
          break;
        }
        StringBuilder batch = new StringBuilder();
        for (String row : rows) {
          out.append(row).append(appendLine(row.split(",", -1), batch)).append('\n');
        }
        batches.add(batch.toString().getBytes(StandardCharsets.UTF_8));
        batchLines.add(rows.size());
      }
    }
  }

  /** Returns the further tags of the row as CSV fields. */
  private static String appendLine(String[] row, StringBuilder out) {
    SplittableRandom random = new SplittableRandom(row[1].hashCode());
    StringBuilder fields = new StringBuilder();
    out.append("points,hostname=").append(row[1]);
    for (String tag : TAGS) {
      int colon = tag.indexOf(':');
      String value = "value-" + random.nextInt(Integer.parseInt(tag.substring(colon + 1)));
      out.append(',').append(tag, 0, colon).append('=').append(value);
      fields.append(',').append(value);
    }
    out.append(
        IntStream.range(0, Fleet.METRICS.size())
            .mapToObj(i -> Fleet.METRICS.get(i) + "=" + row[2 + i] + "i")
            .collect(Collectors.joining(",", " ", " ")));
    out.append(LocalDateTime.parse(row[0]).toEpochSecond(ZoneOffset.UTC)).append("000000000\n");
    return fields.toString();
  }

  long lines() {
    return lines(batches.size());
  }

  private long lines(int batchCount) {
    return batchLines.stream().limit(batchCount).mapToLong(Integer::longValue).sum();
  }

  /** Sends all lines, and returns the rate of the second half, until queries see its last row. */
  double linesPerSecond(DatabaseServer server) throws Exception {
    int half = batches.size() / 2;
    try (Connection connection = DriverManager.getConnection(server.url())) {
      send(server, connection, 0, half);
      long start = System.nanoTime();
      send(server, connection, half, batches.size());
      return (lines() - lines(half)) * 1e9 / (System.nanoTime() - start);
    }
  }

  private void send(DatabaseServer server, Connection connection, int from, int to)
      throws Exception {
    URI target = URI.create("http://127.0.0.1:" + server.port() + "/write");
    List<Callable<Integer>> requests =
        batches.subList(from, to).stream()
            .<Callable<Integer>>map(body -> () -> post(target, body))
            .toList();
    try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Integer> status : clients.invokeAll(requests)) {
        if (status.get() != HttpURLConnection.HTTP_NO_CONTENT) {
          throw new IOException(server.name() + " answered " + status.get());
        }
      }
    }
    while (to > 0 && count(connection) != lines(to)) {
      Thread.sleep(POLL);
    }
  }

  private static int post(URI target, byte[] body) throws IOException {
    HttpURLConnection request = (HttpURLConnection) target.toURL().openConnection();
    request.setRequestProperty("Content-Type", "text/plain");
    request.setFixedLengthStreamingMode(body.length);
    request.setDoOutput(true);
    request.getOutputStream().write(body);
    return request.getResponseCode();
  }

  private static long count(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM points")) {
      return rows.next() ? rows.getLong(1) : 0;
    }
  }

  /** The size of the rows as Parquet with Zstandard, as DuckDB writes it. */
  long parquetBytes() throws SQLException, IOException {
    Path parquet = csv.resolveSibling("lines.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
      SqlEngine.execute(
          duck,
          "COPY (FROM read_csv('"
              + csv
              + "', header = false)) TO '"
              + parquet
              + "' (COMPRESSION zstd)");
    }
    return Files.size(parquet);
  }
}
