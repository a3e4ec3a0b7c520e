package io.phenixdb.benchmarks.branch;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.ProcessClock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * A branch of a directory whose rows of 4 kB have a vector, a text and a graph index. Stateless.
 */
final class LargeBranch {
  private static final int ROW_BYTES = 4_096;
  private static final int DIMENSIONS = 128;
  private static final int BATCH_ROWS = 5_000;
  private static final int BRANCHES = 3;

  /** Each loads one index of the branch. */
  private static final List<Search> SEARCHES =
      List.of(
          new Search(
              "vector",
              "SELECT id FROM doc ORDER BY embedding <-> (SELECT embedding FROM doc WHERE id = 7) LIMIT 10",
              10),
          new Search(
              "text",
              "SELECT id FROM doc WHERE MATCH (title) AGAINST ('topic7') ORDER BY MATCH (title) AGAINST ('topic7') DESC LIMIT 1",
              1),
          new Search(
              "graph",
              "SELECT count(*) FROM GRAPH_TABLE (tree MATCH (a WHERE a.id = 7)-[]->{1,30}(b) COLUMNS (b.id))",
              1));

  private record Search(String index, String sql, int rows) {}

  private LargeBranch() {}

  /** Loads a database into an absent folder, and prints what each of a few branches takes. */
  static void run(Path directory, long bytes, PrintWriter out) throws SQLException, IOException {
    String url = "jdbc:phenix:" + directory;
    try (Connection main = DriverManager.getConnection(url)) {
      load(main, Math.max(100, bytes / ROW_BYTES));
      for (int i = 0; i < BRANCHES; i++) {
        long before = usedBytes(directory);
        long start = System.nanoTime();
        long cpuStart = ProcessClock.cpuNanos();
        SqlEngine.execute(main, "CREATE DATABASE b TEMPLATE postgres");
        long created = System.nanoTime();
        long cpu = ProcessClock.cpuNanos() - cpuStart;
        out.printf(
            Locale.ROOT,
            "Branch of %.2f GB on disk: %.0f ms (%.0f ms of CPU), %.4f %% more space%n",
            before / 1e9,
            (created - start) / 1e6,
            cpu / 1e6,
            100.0 * (usedBytes(directory) + temporaryBytes(directory) - before) / before);
        try (Connection branch = DriverManager.getConnection(url + ";database=b")) {
          for (Search search : SEARCHES) {
            long begun = System.nanoTime();
            Application.requireRows(branch, search.sql(), search.rows());
            long nanos = System.nanoTime() - begun;
            out.printf(
                    Locale.ROOT,
                    "  first %s search: %.0f ms, then %.2f %% in temporary files%n",
                    search.index(),
                    nanos / 1e6,
                    100.0 * temporaryBytes(directory) / before)
                .flush();
          }
        }
        SqlEngine.execute(main, "DROP DATABASE b");
      }
    }
  }

  private static void load(Connection main, long rows) throws SQLException {
    SqlEngine.execute(
        main,
        "CREATE TABLE doc (id INT PRIMARY KEY, parent INT, title VARCHAR, embedding VECTOR(%s), content BYTEA)"
            .formatted(DIMENSIONS));
    Random random = new Random(1);
    main.setAutoCommit(false);
    try (PreparedStatement insert =
        main.prepareStatement("INSERT INTO doc VALUES (?, ?, ?, ?, ?)")) {
      for (int id = 1; id <= rows; id++) {
        byte[] content = new byte[ROW_BYTES - DIMENSIONS * Float.BYTES];
        random.nextBytes(content);
        insert.setInt(1, id);
        insert.setInt(2, 1 + random.nextInt(id));
        insert.setString(3, "topic" + id % 1000 + " word" + random.nextInt(10_000));
        insert.setObject(4, vector(id % 1000, random));
        insert.setBytes(5, content);
        insert.addBatch();
        if (id % BATCH_ROWS == 0 || id == rows) {
          insert.executeBatch();
          main.commit();
        }
      }
    }
    main.setAutoCommit(true);
    SqlEngine.execute(
        main,
        "CHECKPOINT",
        "CREATE VECTOR INDEX ON doc (embedding)",
        "CREATE FULLTEXT INDEX ON doc (title)",
        """
        CREATE PROPERTY GRAPH tree VERTEX TABLES (doc KEY (id) PROPERTIES (id))
          EDGE TABLES (doc AS child KEY (id) SOURCE KEY (id) REFERENCES doc (id)
            DESTINATION KEY (parent) REFERENCES doc (id) NO PROPERTIES)\
        """,
        "CHECKPOINT");
  }

  private static float[] vector(int cluster, Random random) {
    Random centre = new Random(cluster);
    float[] vector = new float[DIMENSIONS];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = centre.nextFloat(-1, 1) + random.nextFloat(-0.3f, 0.3f);
    }
    return vector;
  }

  /** The bytes of the deleted files of the branches that are still mapped; 0 except on Linux. */
  private static long temporaryBytes(Path directory) throws IOException {
    Path folder = directory.resolve("databases");
    Path mappings = Path.of("/proc/self/maps");
    long bytes = 0;
    for (String line : Files.exists(mappings) ? Files.readAllLines(mappings) : List.<String>of()) {
      if (line.contains(folder.toString()) && line.endsWith("(deleted)")) {
        String[] range = line.split("[- ]", 3);
        bytes += Long.parseUnsignedLong(range[1], 16) - Long.parseUnsignedLong(range[0], 16);
      }
    }
    return bytes;
  }

  /** The bytes of all files; one with several names counts once. */
  private static long usedBytes(Path directory) throws IOException {
    Map<Object, Long> sizes = new HashMap<>();
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            sizes.put(
                attributes.fileKey() == null ? file : attributes.fileKey(), attributes.size());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException deletedMeanwhile) {
            return FileVisitResult.CONTINUE;
          }
        });
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }
}
