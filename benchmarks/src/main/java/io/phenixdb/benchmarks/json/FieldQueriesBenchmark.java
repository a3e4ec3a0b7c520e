package io.phenixdb.benchmarks.json;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Filters and groups documents by their fields. The times are compared with those of plain columns,
 * and with the better one of DuckDB's types JSON and VARIANT. All tables are in files.
 */
public final class FieldQueriesBenchmark implements Benchmark {
  private static final int MAX_ROWS = 5_000_000;
  private static final Pattern FIELD = Pattern.compile("\\{([\\w.]+):(\\w+)}");

  /** A field is written as its path and its type. */
  private static final List<Query> QUERIES =
      List.of(
          new Query("filter by a text", "SELECT count(*) FROM event WHERE {kind:text} = 'kind3'"),
          new Query(
              "filter by a rare text", "SELECT count(*) FROM event WHERE {visitor:text} = 'v77'"),
          new Query("filter by an integer", "SELECT count(*) FROM event WHERE {tenant:int} = 7"),
          new Query("filter by a range", "SELECT count(*) FROM event WHERE {price:float8} > 900"),
          new Query(
              "group by a text", "SELECT {kind:text}, count(*) FROM event GROUP BY 1 ORDER BY 1"),
          new Query(
              "group by an integer",
              "SELECT {tenant:int}, count(*) FROM event GROUP BY 1 ORDER BY 1"),
          new Query(
              "filter, group and sum",
              "SELECT {geo.country:text}, sum({price:float8}) FROM event WHERE {tenant:int} < 500"
                  + " GROUP BY 1 ORDER BY 1"));

  private record Query(String name, String template) {
    String sql(Form form) {
      return FIELD
          .matcher(template)
          .replaceAll(field -> form.field(List.of(field.group(1).split("\\.")), field.group(2)));
    }
  }

  /** How fields are stored. */
  private enum Form {
    COLUMNS,
    JSONB,
    JSON,
    VARIANT;

    String field(List<String> path, String type) {
      String text = "(doc" + path.stream().collect(Collectors.joining("' -> '", " -> '", "')"));
      int last = text.lastIndexOf("->");
      return switch (this) {
        case COLUMNS -> path.getLast();
        case JSONB, JSON ->
            new StringBuilder(text).insert(last + 2, '>')
                + (type.equals("text") ? "" : "::" + type);
        case VARIANT -> "(doc." + String.join(".", path) + ")::" + type;
      };
    }
  }

  private record Timing(List<String> answer, Summary millis) {}

  @Override
  public String name() {
    return "fields";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    int rows = bench.scale().isQuick() ? 2000 : Math.min(MAX_ROWS, bench.analytic().rows());
    Map<Form, List<Timing>> timings = new EnumMap<>(Form.class);
    try (Connection phenix = SqlEngines.phenixOnDisk(bench.newDirectory("json")).connect()) {
      load(phenix, rows, Form.JSONB, bench);
      for (int pass = 0; pass < (bench.scale().isQuick() ? 1 : 2); pass++) {
        timings.put(Form.COLUMNS, time(phenix, Form.COLUMNS, bench));
        timings.put(Form.JSONB, time(phenix, Form.JSONB, bench));
      }
    }
    for (Form form : bench.peers() ? List.of(Form.JSON, Form.VARIANT) : List.<Form>of()) {
      String url = "jdbc:duckdb:" + bench.newDirectory("duck").resolve("duck.db");
      try (Connection duck = new SqlEngine(StorageEngines.DUCKDB, url, List.of()).connect()) {
        load(duck, rows, form, bench);
        timings.put(form, time(duck, form, bench));
      }
    }
    return IntStream.range(0, QUERIES.size())
        .boxed()
        .flatMap(query -> figures(query, timings).stream())
        .toList();
  }

  private static void load(Connection connection, int rows, Form form, Workbench bench)
      throws SQLException {
    bench.say("loading " + rows + " documents as " + form);
    SqlEngine.execute(connection, "CREATE TABLE event (" + Events.COLUMNS + ", doc " + form + ")");
    Events.load(connection, rows, form == Form.VARIANT ? "doc::JSON::VARIANT" : "doc::" + form);
    SqlEngine.execute(connection, "CHECKPOINT");
  }

  /** Each query runs for about half a second before it is timed. */
  private static List<Timing> time(Connection connection, Form form, Workbench bench)
      throws Exception {
    List<Timing> timings = new ArrayList<>();
    for (Query query : QUERIES) {
      try (PreparedStatement statement = connection.prepareStatement(query.sql(form))) {
        long end = System.nanoTime() + (bench.scale().isQuick() ? 0 : 500_000_000);
        List<String> answer;
        int runs = 0;
        do {
          answer = Events.answer(statement);
          runs++;
        } while (System.nanoTime() < end);
        Rounds rounds = Rounds.measure(() -> Events.answer(statement), 0, Math.clamp(runs, 3, 21));
        timings.add(new Timing(answer, rounds.seconds().times(1e3)));
      }
    }
    return timings;
  }

  private static List<Measurement> figures(int query, Map<Form, List<Timing>> timings) {
    String name = QUERIES.get(query).name;
    Timing plain = Objects.requireNonNull(timings.get(Form.COLUMNS)).get(query);
    double own = Objects.requireNonNull(timings.get(Form.JSONB)).get(query).millis.median();
    double peer = Double.POSITIVE_INFINITY;
    List<Measurement> figures = new ArrayList<>();
    for (Map.Entry<Form, List<Timing>> entry : timings.entrySet()) {
      Timing timing = entry.getValue().get(query);
      if (!timing.answer.equals(plain.answer)) {
        throw new IllegalStateException(name + " has another answer with " + entry.getKey());
      }
      boolean isPeer = entry.getKey() == Form.JSON || entry.getKey() == Form.VARIANT;
      peer = isPeer ? Math.min(peer, timing.millis.median()) : peer;
      String engine = isPeer ? StorageEngines.DUCKDB : SqlEngines.PHENIX;
      figures.add(Measurement.of(name, engine + " " + entry.getKey(), timing.millis, "ms"));
    }
    figures.add(ratio(name + ", to columns", own / plain.millis.median(), 2));
    if (Double.isFinite(peer)) {
      figures.add(ratio(name + ", to DuckDB", own / peer, 1));
    }
    return figures;
  }

  static Measurement ratio(String name, double ratio, double most) {
    return Measurement.single(name, SqlEngines.PHENIX, ratio, "x").withGoal(Goal.atMost(most));
  }
}
