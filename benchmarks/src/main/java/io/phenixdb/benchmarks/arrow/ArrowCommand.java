package io.phenixdb.benchmarks.arrow;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./phenix bench arrow}: every client reads every value of the same table into a checksum.
 */
@Command(
    name = "arrow",
    mixinStandardHelpOptions = true,
    description = "Fetches a table as Arrow, and with pgjdbc from PostgreSQL.")
public final class ArrowCommand implements Callable<Integer> {
  private static final String QUERY = "SELECT id, device, reading, label FROM sample";
  private static final int FETCH_ROWS = 10_000;
  private static final int ROUNDS = 3;

  /** Short runs are repeated for this long, so that the JIT compiler has finished. */
  private static final int LEAST_SECONDS = 8;

  @Option(names = "--rows", description = "rows of the table (default: ${DEFAULT-VALUE})")
  private long rows = 10_000_000;

  private final Set<Long> checksums = new HashSet<>();

  @Override
  public Integer call() throws Exception {
    // The JDK's HTTP client reads 16 KiB at a time by default.
    System.setProperty("jdk.httpclient.bufsize", Integer.toString(1 << 18));
    String create =
        "CREATE TABLE sample AS SELECT x::bigint AS id, (x % 1000)::int AS device, (x % 4096)::float8 / 4 AS reading,"
            + " 'sensor-' || x % 1000 AS label FROM generate_series(1, "
            + rows
            + ") AS g(x)";
    double postgresSeconds = TestPostgres.isInstalled() ? postgres(create) : Double.NaN;
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server =
            PhenixServer.start(
                database,
                ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
        BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client =
            new FlightSqlClient(
                FlightClient.builder(
                        allocator, Location.forGrpcInsecure("127.0.0.1", server.flightPort()))
                    .build())) {
      client.executeUpdate(create);
      double flightSeconds = best("Flight SQL", () -> flight(client));
      double httpSeconds = best("Arrow over HTTP", () -> http(server, allocator));
      System.out.printf(
          Locale.ROOT,
          "times as fast as pgjdbc: Flight SQL %.1f, HTTP %.1f%n",
          postgresSeconds / flightSeconds,
          postgresSeconds / httpSeconds);
    }
    if (checksums.size() > 1) {
      System.out.println("the clients read different values: " + checksums);
    }
    return checksums.size() == 1 ? 0 : 1;
  }

  private double best(String name, Callable<Long> fetch) throws Exception {
    double seconds = Double.MAX_VALUE;
    double cpuSeconds = Double.MAX_VALUE;
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEAST_SECONDS);
    for (int round = 0; round < ROUNDS || System.nanoTime() < end; round++) {
      long start = System.nanoTime();
      Duration cpuBefore = cpu();
      checksums.add(fetch.call());
      cpuSeconds = Math.min(cpuSeconds, cpu().minus(cpuBefore).toNanos() / 1e9);
      seconds = Math.min(seconds, (System.nanoTime() - start) / 1e9);
    }
    System.out.printf(
        Locale.ROOT,
        "%-22s %,d rows in %.3f s, %.2f s of CPU in this JVM%n",
        name,
        rows,
        seconds,
        cpuSeconds);
    return seconds;
  }

  private static Duration cpu() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  private double postgres(String create) throws Exception {
    try (TestPostgres server = TestPostgres.start()) {
      Properties binary = new Properties();
      binary.setProperty("prepareThreshold", "-1");
      try (Connection connection = DriverManager.getConnection(server.url("postgres"), binary);
          Statement statement = connection.createStatement()) {
        statement.execute(create);
        statement.execute("VACUUM sample");
        connection.setAutoCommit(false);
        return best("pgjdbc, PostgreSQL", () -> pgjdbc(connection));
      }
    }
  }

  private static long pgjdbc(Connection connection) throws SQLException {
    long sum = 0;
    try (PreparedStatement select = connection.prepareStatement(QUERY)) {
      select.setFetchSize(FETCH_ROWS);
      try (ResultSet result = select.executeQuery()) {
        while (result.next()) {
          sum += result.getLong(1) + result.getInt(2) + (long) (4 * result.getDouble(3));
          String label = result.getString(4);
          for (int i = 0; i < label.length(); i++) {
            sum += label.charAt(i);
          }
        }
      }
    }
    return sum;
  }

  private static long flight(FlightSqlClient client) throws Exception {
    long sum = 0;
    try (FlightStream stream =
        client.getStream(client.execute(QUERY).getEndpoints().getFirst().getTicket())) {
      while (stream.next()) {
        sum += checksum(stream.getRoot());
      }
    }
    return sum;
  }

  private static long http(PhenixServer server, BufferAllocator allocator)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/sql"))
            .header("Content-Type", "application/sql")
            .header("Accept", "application/vnd.apache.arrow.stream")
            .POST(HttpRequest.BodyPublishers.ofString(QUERY))
            .build();
    long sum = 0;
    try (HttpClient client = HttpClient.newBuilder().executor(Runnable::run).build();
        ArrowStreamReader reader =
            new ArrowStreamReader(
                client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body(),
                allocator)) {
      while (reader.loadNextBatch()) {
        sum += checksum(reader.getVectorSchemaRoot());
      }
    }
    return sum;
  }

  /** Reads column by column, as Arrow clients do. The table has no NULLs. */
  private static long checksum(VectorSchemaRoot root) {
    int count = root.getRowCount();
    ByteBuffer ids = values(root, 0, 8 * count);
    ByteBuffer devices = values(root, 1, 4 * count);
    ByteBuffer readings = values(root, 2, 8 * count);
    ByteBuffer labels = values(root, 3, root.getVector(3).getOffsetBuffer().getInt(4L * count));
    long sum = 0;
    for (int row = 0; row < count; row++) {
      sum +=
          ids.getLong(8 * row) + devices.getInt(4 * row) + (long) (4 * readings.getDouble(8 * row));
    }
    for (int i = 0; i < labels.limit(); i++) {
      sum += labels.get(i);
    }
    return sum;
  }

  private static ByteBuffer values(VectorSchemaRoot root, int column, int lengthBytes) {
    return root.getVector(column)
        .getDataBuffer()
        .nioBuffer(0, lengthBytes)
        .order(ByteOrder.LITTLE_ENDIAN);
  }
}
