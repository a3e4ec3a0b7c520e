package io.phenixdb.benchmarks.retrieval;

import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Compares the recall that searches get with the target and with the reported recall.
 *
 * <p>An index forgets its searches when the database closes. The recall before any search is
 * therefore measured in short runs, each after a new opening. Then the unjudged queries train the
 * index, and the judged ones measure it.
 */
record RecallReport(RealEmbeddings data, Consumer<String> out) {
  private static final int COPIES = 12;
  private static final int BATCH_ROWS = 1_000;
  private static final String INDEX = "CREATE VECTOR INDEX ON chunk (e) DISTANCE COSINE";

  /** Too few searches for the index to change its effort. */
  private static final int FIRST_SEARCHES = 20;

  private static final int OPENINGS = 15;

  /** Checks are rationed, so a large index needs minutes for all of its sample. */
  private static final int LEAST_CHECKS = 384;

  private static final Duration POLLING = Duration.ofMillis(200);

  private record Workload(String name, JudgedQueries queries) {}

  void print() throws IOException, SQLException, InterruptedException {
    out.accept(
        "%-30s %5s %8s %8s %9s %8s"
            .formatted(
                "recall at the target 0.95", "limit", "before", "after", "reported", "checks"));
    float[][] rows = data.rows();
    float[][] questions = Arrays.copyOf(data.questions(), RealEmbeddings.QUERIES);
    JudgedQueries asked = new JudgedQueries(rows, questions);
    measure(
        rows,
        false,
        List.of(
            new Workload("passages", new JudgedQueries(rows, data.heldOut())),
            new Workload("questions", asked)));
    measure(rows, true, List.of(new Workload("questions, index before load", asked)));
    float[][] copies = new float[rows.length][];
    Arrays.setAll(copies, row -> rows[row % (rows.length / COPIES)]);
    measure(
        copies,
        false,
        List.of(new Workload("questions, 12 copies", new JudgedQueries(copies, questions))));
  }

  private void measure(float[][] rows, boolean indexesFirst, List<Workload> workloads)
      throws IOException, SQLException, InterruptedException {
    Path folder = Files.createTempDirectory("phenix-recall");
    String url = "jdbc:phenix:" + folder;
    try {
      load(url, rows, indexesFirst);
      for (Workload workload : workloads) {
        for (int limit : List.of(1, 10, JudgedQueries.MAX_LIMIT)) {
          measure(url, workload, limit);
        }
      }
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static void load(String url, float[][] rows, boolean indexesFirst)
      throws SQLException, InterruptedException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE chunk (id INT, e VECTOR(" + rows[0].length + "))");
      if (indexesFirst) {
        statement.execute(INDEX);
      }
      insert(connection, rows);
      if (!indexesFirst) {
        statement.execute(INDEX);
      }
      String pending = "SELECT count(*) FROM sys.vector_indexes WHERE state <> 'ready'";
      while (firstRow(connection, pending)[0] > 0) {
        Thread.sleep(POLLING);
      }
      statement.execute("CHECKPOINT");
    }
  }

  private static void insert(Connection connection, float[][] rows) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO chunk VALUES (?, ?)")) {
      for (int id = 0; id < rows.length; id++) {
        insert.setInt(1, id);
        insert.setObject(2, rows[id]);
        insert.addBatch();
        if ((id + 1) % BATCH_ROWS == 0 || id + 1 == rows.length) {
          insert.executeBatch();
        }
      }
    }
  }

  private void measure(String url, Workload workload, int limit)
      throws SQLException, InterruptedException {
    JudgedQueries queries = workload.queries();
    double before = 0;
    for (int from = 0; from < OPENINGS * FIRST_SEARCHES; from += FIRST_SEARCHES) {
      try (Connection connection = DriverManager.getConnection(url)) {
        before += queries.search(connection, limit, from, from + FIRST_SEARCHES);
      }
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      var _ = queries.search(connection, limit, queries.judged(), 2 * queries.judged());
      String health = "SELECT search_recall, checked_searches FROM sys.vector_health";
      double[] reported;
      // The table of health runs exact searches itself, so it is read less and less often.
      for (Duration pause = POLLING;
          (reported = firstRow(connection, health))[1] < LEAST_CHECKS;
          pause = pause.plus(POLLING.multipliedBy(5))) {
        Thread.sleep(pause);
      }
      out.accept(
          String.format(
              Locale.ROOT,
              "%-30s %5d %8.3f %8.3f %9.3f %8.0f",
              workload.name(),
              limit,
              before / OPENINGS / FIRST_SEARCHES,
              queries.search(connection, limit, 0, queries.judged()) / queries.judged(),
              reported[0],
              reported[1]));
    }
  }

  private static double[] firstRow(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      rows.next();
      double[] values = new double[rows.getMetaData().getColumnCount()];
      for (int i = 0; i < values.length; i++) {
        values[i] = rows.getDouble(i + 1);
      }
      return values;
    }
  }
}
