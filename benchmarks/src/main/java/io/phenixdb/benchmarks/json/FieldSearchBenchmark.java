package io.phenixdb.benchmarks.json;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Searches a vector index under a filter on a field of a document, and under the same filter on a
 * plain column. The two take turns, with the same vectors and values.
 */
public final class FieldSearchBenchmark implements Benchmark {
  private static final int DIMENSION = 64;
  private static final double MAX_RATIO = 1.2;

  private static final List<Filter> FILTERS =
      List.of(
          new Filter(
              "5%, 20 values", "kind = 'kind' || ?::int", "doc ->> 'kind' = 'kind' || ?::int", 20),
          new Filter(
              "5%, 20 values, by @>",
              "kind = 'kind' || ?::int", "doc @> jsonb_build_object('kind', 'kind' || ?::int)", 20),
          new Filter("0.1%, 997 values", "tenant = ?", "(doc ->> 'tenant')::int = ?", 997),
          new Filter(
              "50%, new values",
              "price > 500 + ? / 1e6::float8",
              "(doc ->> 'price')::float8 > 500 + ? / 1e6::float8",
              1_000_000),
          new Filter(
              "1%, new values",
              "id % 100000 - ? BETWEEN 0 AND 999",
              "(doc ->> 'id')::int % 100000 - ? BETWEEN 0 AND 999",
              99_000));

  /** Two equal conditions, whose parameter takes some number of values. */
  private record Filter(String name, String onColumn, String onField, int values) {}

  @Override
  public String name() {
    return "filtered-search";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> figures = new ArrayList<>();
    try (Connection connection = SqlEngines.phenixOnDisk(bench.newDirectory("json")).connect()) {
      SqlEngine.execute(
          connection,
          "CREATE TABLE event (%s, doc JSONB, e VECTOR(%s))".formatted(Events.COLUMNS, DIMENSION));
      String vector =
          IntStream.range(0, DIMENSION)
              .mapToObj(i -> "sin(id * %s)".formatted(frequency(i)))
              .collect(Collectors.joining(", ", "ARRAY[", "]::vector(" + DIMENSION + ")"));
      Events.load(
          connection,
          bench.scale().isQuick() ? 1000 : bench.scale().vectors(),
          "doc::JSONB, " + vector);
      SqlEngine.execute(connection, "CHECKPOINT", "CREATE VECTOR INDEX ON event (e)");
      int searches = bench.scale().isQuick() ? 10 : 1000;
      for (int pass = 0; pass < (bench.scale().isQuick() ? 1 : 2); pass++) {
        figures.clear();
        for (Filter filter : FILTERS) {
          figures.addAll(measure(connection, filter, searches, new Random(pass)));
        }
      }
    }
    return figures;
  }

  /** The vectors have eight degrees of freedom. */
  private static double frequency(int component) {
    return Math.sqrt(2 + 3.1 * (component % 8));
  }

  private static List<Measurement> measure(
      Connection connection, Filter filter, int searches, Random random) throws SQLException {
    String sql = "SELECT id FROM event WHERE %s ORDER BY e <-> ?::vector(%s) LIMIT 10";
    double[][] micros = new double[2][searches];
    try (PreparedStatement plain =
            connection.prepareStatement(sql.formatted(filter.onColumn, DIMENSION));
        PreparedStatement json =
            connection.prepareStatement(sql.formatted(filter.onField, DIMENSION))) {
      List<PreparedStatement> statements = List.of(plain, json);
      for (int i = 0; i < searches; i++) {
        int value = random.nextInt(filter.values);
        int seed = random.nextInt(1 << 30);
        String query =
            IntStream.range(0, DIMENSION)
                .mapToObj(
                    component -> Float.toString((float) Math.sin(seed * frequency(component))))
                .collect(Collectors.joining(",", "[", "]"));
        int[] found = new int[2];
        for (int side : new int[] {i % 2, 1 - i % 2}) {
          statements.get(side).setInt(1, value);
          statements.get(side).setString(2, query);
          long start = System.nanoTime();
          found[side] = Events.answer(statements.get(side)).size();
          micros[side][i] = (System.nanoTime() - start) / 1e3;
        }
        if (found[0] != found[1]) {
          throw new IllegalStateException(filter.name + " finds another number of rows by a field");
        }
      }
    }
    Summary plain = Summary.of(micros[0]);
    Summary json = Summary.of(micros[1]);
    return List.of(
        Measurement.of(filter.name, SqlEngines.PHENIX + " COLUMNS", plain, "us"),
        Measurement.of(filter.name, SqlEngines.PHENIX + " JSONB", json, "us"),
        FieldQueriesBenchmark.ratio(
            filter.name + ", to columns", json.median() / plain.median(), MAX_RATIO));
  }
}
