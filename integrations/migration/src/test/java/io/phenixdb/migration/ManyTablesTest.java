package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows and writes back 1,000 commits a second to a server, and prints the lag and the time of
 * each step. The properties {@code phenix.migration.tables} and {@code phenix.migration.seconds}
 * give the size.
 */
@Tag("long")
class ManyTablesTest {
  private static final int COMMITS_PER_SECOND = 1000;
  private static final int WRITERS = 4;

  private final int tables = Integer.getInteger("phenix.migration.tables", 20);
  private final int seconds = Integer.getInteger("phenix.migration.seconds", 1);
  @TempDir Path folder;

  static Stream<SourceKind> sources() {
    return SourceKind.chosen(SourceKind.POSTGRES);
  }

  @ParameterizedTest
  @MethodSource("sources")
  void everyCommitArrivesInBothDirections(SourceKind kind) throws Exception {
    try (SourceKind.Server server = kind.start(folder);
        ServedTarget target = new ServedTarget(folder.resolve("target"))) {
      Migrator.execute(server.url().apply(kind.firstDatabase()), "CREATE DATABASE many");
      String source = server.url().apply("many");
      Migrator.execute(
          source,
          IntStream.range(0, tables)
                  .mapToObj(
                      "CREATE TABLE t%d (id INT PRIMARY KEY, n BIGINT, s VARCHAR(40));\n"
                          ::formatted)
                  .collect(Collectors.joining())
              + "CREATE TABLE beat (n INT PRIMARY KEY);\nINSERT INTO beat VALUES (0)");
      Migrator migrator = new Migrator(source, target.url());
      timed(migrator, "copy");
      CompletableFuture<Migrator.Result> follower =
          CompletableFuture.supplyAsync(
              () -> migrator.run("follow"), task -> Thread.ofPlatform().daemon().start(task));
      load(kind + " follow", source, target.url(), 0, follower);
      timed(migrator, "cutover");
      load(kind + " write-back", target.url(), source, seconds * COMMITS_PER_SECOND, follower);
      timed(migrator, "rollback");
      migrator.succeeds("abort");
      assertEquals(0, follower.join().code(), follower.join().output());
      assertEquals(
          seconds * COMMITS_PER_SECOND + 1, PlainJdbc.assertEqualRows(source, target.url()));
    }
  }

  private static void timed(Migrator migrator, String step) {
    long start = System.nanoTime();
    migrator.succeeds(step);
    System.out.printf("%s: %.1f s%n", step, secondsSince(start));
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private void load(
      String title, String from, String to, int firstId, CompletableFuture<?> follower)
      throws Exception {
    try (SqlConnection writer = Migrator.connect(from);
        SqlConnection reader = Migrator.connect(to);
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      lag(writer, reader, follower);
      long start = System.nanoTime();
      List<Future<Double>> writers =
          IntStream.range(0, WRITERS)
              .mapToObj(number -> threads.submit(() -> write(from, number, firstId, start)))
              .toList();
      double longest = 0;
      while (!writers.stream().allMatch(Future::isDone)) {
        longest = Math.max(longest, lag(writer, reader, follower));
      }
      double elapsed = 0;
      for (Future<Double> each : writers) {
        elapsed = Math.max(elapsed, each.get());
      }
      lag(writer, reader, follower);
      System.out.printf(
          "%s: %d tables, %.0f commits/s, longest lag %.1f s, all applied %.1f s after the last%n",
          title,
          tables,
          seconds * COMMITS_PER_SECOND / elapsed,
          longest,
          secondsSince(start) - elapsed);
    }
  }

  /** The seconds until a commit is visible on the other side. */
  private static double lag(
      SqlConnection writer, SqlConnection reader, CompletableFuture<?> follower)
      throws SQLException {
    writer.execute("UPDATE beat SET n = n + 1");
    long start = System.nanoTime();
    Row beat = writer.row("SELECT n FROM beat");
    while (!reader.row("SELECT n FROM beat").equals(beat)) {
      assertFalse(follower.isDone(), () -> follower.join().toString());
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }
    return secondsSince(start);
  }

  /** Inserts rows into the tables in turn, and updates each in a second commit. */
  private double write(String url, int number, int firstId, long start) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      Map<String, PreparedStatement> prepared = new HashMap<>();
      for (int row = number; row < seconds * COMMITS_PER_SECOND / 2; row += WRITERS) {
        LockSupport.parkNanos(
            start + TimeUnit.SECONDS.toNanos(2L * row) / COMMITS_PER_SECOND - System.nanoTime());
        for (String form :
            List.of(
                "INSERT INTO t%d VALUES (?, 0, 'a row of the load')",
                "UPDATE t%d SET n = n + 1 WHERE id = ?")) {
          String sql = form.formatted(row % tables);
          if (!prepared.containsKey(sql)) {
            prepared.put(sql, connection.prepareStatement(sql));
          }
          prepared.get(sql).setInt(1, firstId + row);
          assertEquals(1, prepared.get(sql).executeUpdate());
        }
      }
      return secondsSince(start);
    }
  }
}
