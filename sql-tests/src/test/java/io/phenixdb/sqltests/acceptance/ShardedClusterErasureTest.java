package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdInputStream;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three server processes with shards erase a user beside a writer. The leader is killed in the
 * middle of its first attempt.
 */
@Tag("long")
class ShardedClusterErasureTest {
  /** Keys and terms store their first bytes apart, so only the end of the secret is sought. */
  private static final String MARKER = "wuxqzolamkj";

  private static final String ZSTD_MAGIC = "\u0028\u00B5\u002F\u00FD";
  private static final long PADDING_BYTES = 4 << 20;
  private static final String FILLING =
      """
      ALTER DATABASE ADD SHARDS 3; ALTER DATABASE SET shard_balancing = off;
      CREATE TABLE note (id INT PRIMARY KEY, owner TEXT, body TEXT) WITH SYSTEM VERSIONING DISTRIBUTED BY (id);
      CREATE FULLTEXT INDEX ON note (body); CREATE TABLE tick (n INT PRIMARY KEY) DISTRIBUTED BY (n);
      INSERT INTO note SELECT n, CASE WHEN n <= 20 THEN 'ann' ELSE 'bob' END,
        CASE WHEN n <= 20 THEN 'SECRET ' || n ELSE 'tea' END FROM generate_series(1, 100) AS n;
      CHECKPOINT; UPDATE note SET body = body || ' again' WHERE id % 2 = 0;
      INSERT INTO note VALUES (0, 'ann', 'SECRET');
      DELETE FROM note WHERE owner = 'ann'; DELETE HISTORY FROM note WHERE owner = 'ann'\
      """;

  @TempDir Path folder;

  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private volatile boolean writing = true;

  @Test
  void noFileOfAnyNodeHoldsTheMarkerAndNoCommitIsLost() throws Exception {
    try (LocalCluster cluster =
            LocalCluster.start(folder.resolve("nodes"), List.of("-Xmx512m"), List.of());
        ExecutorService threads = Executors.newCachedThreadPool()) {
      try (Connection connection = DriverManager.getConnection(cluster.url())) {
        Answers.run(connection, FILLING.replace("SECRET", "zyxzyxzyx" + MARKER).split(";"));
      }
      assertTrue(holders(folder).stream().anyMatch(file -> file.getName().startsWith("log_")));
      try {
        threads.execute(() -> write(cluster.url()));
        killWhileErasing(cluster.leader(), threads);
        NodeProcess leader = cluster.leader();
        Stream.concat(
                Stream.of(leader), cluster.nodes().stream().filter(node -> !node.equals(leader)))
            .forEach(node -> await(() -> succeeds(node.url(), "VACUUM FULL note"), node::url));
        await(() -> holders(folder).isEmpty(), () -> holders(folder).toString());
      } finally {
        writing = false;
      }
      try (Connection connection = DriverManager.getConnection(cluster.url())) {
        Answers.run(connection, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
        assertEquals(List.of(), holders(folder));
        List<String> written = acknowledged.stream().map(n -> n + " | ").toList();
        assertFalse(written.isEmpty());
        assertTrue(Answers.rows(connection, "SELECT n FROM tick").containsAll(written));
        assertEquals(
            List.of("80 | "),
            Answers.rows(
                connection, "SELECT count(*) FROM note WHERE MATCH (body) AGAINST ('tea')"));
      }
    }
  }

  /** The padding of the Raft log shows that the erasure is under way. */
  private void killWhileErasing(NodeProcess leader, ExecutorService threads) throws Exception {
    Path data = NodeProcess.data(folder.resolve("nodes"), leader.id());
    long before = bytes(data);
    Future<Boolean> erasure = threads.submit(() -> succeeds(leader.url(), "VACUUM FULL note"));
    await(() -> erasure.isDone() || bytes(data) > before + PADDING_BYTES, () -> "no padding");
    leader.kill();
    assertFalse(erasure.get());
    leader.restart();
    leader.awaitServing();
    String upToDate = "SELECT count(*) FROM sys.shard_replicas WHERE problem IS NOT NULL";
    await(() -> answers(leader.url(), upToDate).equals(List.of("0 | ")), () -> upToDate);
  }

  private void write(String url) {
    for (int n = 0; writing; n += 2) {
      if (succeeds(url, "INSERT INTO tick VALUES (%s), (%s)".formatted(n, n + 1))) {
        acknowledged.addAll(List.of(n, n + 1));
      }
    }
  }

  private static boolean succeeds(String url, String sql) {
    try (Connection connection = DriverManager.getConnection(url)) {
      Answers.run(connection, sql);
      return true;
    } catch (SQLException _) {
      return false;
    }
  }

  private static List<String> answers(String url, String query) {
    try (Connection connection = DriverManager.getConnection(url)) {
      return Answers.rows(connection, query);
    } catch (SQLException e) {
      return List.of(e.toString());
    }
  }

  private static void await(BooleanSupplier condition, Supplier<String> problem) {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < end, problem);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  /** Files come and go meanwhile. */
  private static Stream<File> files(File place) {
    return place.listFiles() instanceof File[] entries
        ? Stream.of(entries).flatMap(ShardedClusterErasureTest::files)
        : Stream.of(place);
  }

  private static long bytes(Path root) {
    return files(root.toFile()).mapToLong(File::length).sum();
  }

  private static List<File> holders(Path root) {
    return files(root.toFile()).filter(ShardedClusterErasureTest::holdsMarker).toList();
  }

  private static boolean holdsMarker(File file) {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file.toPath());
    } catch (IOException _) {
      return file.exists();
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    ByteArrayOutputStream unpacked = new ByteArrayOutputStream();
    for (int at = text.indexOf(ZSTD_MAGIC); at >= 0; at = text.indexOf(ZSTD_MAGIC, at + 1)) {
      try (InputStream frame =
          new ZstdInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at))) {
        frame.transferTo(unpacked);
      } catch (IOException _) {
        // What follows a frame is no frame.
      }
    }
    return text.contains(MARKER) || unpacked.toString(StandardCharsets.ISO_8859_1).contains(MARKER);
  }
}
