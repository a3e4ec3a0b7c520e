package io.phenixdb.benchmarks.features;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Times queries of a Parquet file beside DuckDB, both embedded. DuckDB writes the file, which has
 * {@value #SCALE} times the rows of the tables.
 */
final class ParquetFeatures {
  private static final int SCALE = 200;
  private static final String WRITE =
      """
      COPY (SELECT n AS id, (n * 7919 %% 1000)::integer AS shop, 'City ' || n * 31 %% 300 AS city,
        (n * 7919 %% 100000 / 100)::decimal(12, 2) AS amount, n * 37 %% 1000 / 8 AS score, md5(n::text) AS note
        FROM range(%s) t (n)) TO '%s' (FORMAT parquet)
      """;
  private static final List<Map.Entry<String, String>> QUERIES =
      List.of(
          Map.entry("sum", "SELECT sum(amount), sum(shop), sum(score) FROM read_parquet('%s')"),
          Map.entry(
              "grouping",
              "SELECT city, count(*), sum(amount) FROM read_parquet('%s') GROUP BY city"),
          Map.entry(
              "filter",
              "SELECT count(*), sum(amount) FROM read_parquet('%s') WHERE shop < 50 AND city <> 'City 7'"));

  private final Servers servers;
  private final Contest contest;

  ParquetFeatures(Servers servers, Contest contest) {
    this.servers = servers;
    this.contest = contest;
  }

  void run() throws Exception {
    List<Map.Entry<String, String>> selected =
        QUERIES.stream()
            .filter(query -> contest.settings().selects(Group.PARQUET, query.getKey()))
            .toList();
    if (selected.isEmpty()) {
      return;
    }
    try (Connection phenix = DriverManager.getConnection("jdbc:phenix:mem:parquet");
        Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
        Statement own = phenix.createStatement();
        Statement peer = duckDb.createStatement()) {
      List<Path> files = write(peer, servers.newFolder());
      for (Map.Entry<String, String> query : selected) {
        List<Cycle> cycles = new ArrayList<>();
        for (Statement system : contest.settings().peers() ? List.of(own, peer) : List.of(own)) {
          for (Path file : files) {
            String sql = query.getValue().formatted(file);
            cycles.add(
                new Cycle(
                    List.of(
                        new Step(
                            query.getKey(), Step.Role.TIMED, () -> Step.execute(system, sql)))));
          }
        }
        contest.run(Group.PARQUET, cycles);
      }
    }
  }

  private List<Path> write(Statement duckDb, Path folder) throws SQLException {
    List<Path> files = new ArrayList<>();
    for (int rows : contest.settings().sizes()) {
      files.add(folder.resolve(rows + ".parquet"));
      duckDb.execute(WRITE.formatted((long) rows * SCALE, files.getLast()));
    }
    return files;
  }
}
