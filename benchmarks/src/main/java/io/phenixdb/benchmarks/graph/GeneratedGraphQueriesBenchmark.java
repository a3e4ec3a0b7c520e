package io.phenixdb.benchmarks.graph;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.sqltests.anchored.AnchoredGraph;
import io.phenixdb.sqltests.anchored.AnchoredQuery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;

/**
 * Generated anchored queries on graphs of 2 and 20 million edges with the same degrees. Each runs
 * once on either graph, in alternating order. The system property {@code phenix.test.seed} gives
 * other queries.
 */
public final class GeneratedGraphQueriesBenchmark implements Benchmark {
  private static final int QUERIES = 1_000;
  private static final int WARM_UP_QUERIES = 400;

  /** The time of one query. */
  private record Timing(boolean selective, double planningMillis, double executionMillis) {}

  /** A loaded graph, and the times of the queries so far. */
  private record Subject(AnchoredGraph graph, Connection connection, List<Timing> timings) {
    static Subject loaded(int vertices, Connection connection) throws SQLException {
      Subject subject = new Subject(new AnchoredGraph(vertices), connection, new ArrayList<>());
      for (String sql : subject.graph().statements()) {
        subject.execute(sql);
      }
      subject.execute("CHECKPOINT");
      return subject;
    }

    private void execute(String sql) throws SQLException {
      SqlEngine.execute(connection, sql);
    }

    void run(long seed) throws SQLException {
      AnchoredQuery query = new AnchoredQuery(new SplittableRandom(seed), graph);
      execute(query.isUnderPolicy() ? "SET ROLE reader" : "RESET ROLE");
      String sql = query.sql();
      long start = System.nanoTime();
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        long planned = System.nanoTime();
        try (ResultSet rows = statement.executeQuery()) {
          rows.next();
        }
        timings.add(
            new Timing(
                query.isSelective(), (planned - start) / 1e6, (System.nanoTime() - planned) / 1e6));
      }
    }

    Measurement total(String title, ToDoubleFunction<Timing> millis) {
      return Measurement.single(
          title + ", " + graph.edges() + " edges",
          SqlEngines.PHENIX,
          timings.stream().mapToDouble(millis).sum(),
          "ms");
    }
  }

  @Override
  public String name() {
    return "generated";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int vertices = quick ? 10_000 : 500_000;
    try (Connection first = SqlEngines.phenixOnDisk(bench.newDirectory("small")).connect();
        Connection second = SqlEngines.phenixOnDisk(bench.newDirectory("large")).connect()) {
      bench.say("loading");
      Subject small = Subject.loaded(vertices, first);
      Subject large = Subject.loaded((quick ? 2 : 10) * vertices, second);
      long seed = Long.getLong("phenix.test.seed", 0);
      bench.say("warming up");
      run(List.of(small, large), seed + QUERIES, quick ? 0 : WARM_UP_QUERIES);
      bench.say("measuring");
      run(List.of(small, large), seed, quick ? 10 : QUERIES);
      return figures(small, large);
    }
  }

  private static void run(List<Subject> subjects, long firstSeed, int queries) throws SQLException {
    subjects.forEach(subject -> subject.timings().clear());
    for (int i = 0; i < queries; i++) {
      for (Subject subject : i % 2 == 0 ? subjects : subjects.reversed()) {
        subject.run(firstSeed + i);
      }
    }
  }

  private static List<Measurement> figures(Subject small, Subject large) {
    List<Measurement> figures = new ArrayList<>();
    figures.addAll(
        compared(
            "all queries", small, large, each -> each.planningMillis() + each.executionMillis()));
    figures.add(figures.removeLast().withGoal(Goal.atMost(2)));
    figures.addAll(
        compared(
            "execution of bounded paths",
            small,
            large,
            each -> each.selective() ? 0 : each.executionMillis()));
    // Between distant vertices, any search meets more elements in a larger graph.
    figures.addAll(
        compared(
            "execution of best paths",
            small,
            large,
            each -> each.selective() ? each.executionMillis() : 0));
    return figures;
  }

  private static List<Measurement> compared(
      String title, Subject small, Subject large, ToDoubleFunction<Timing> millis) {
    Measurement before = small.total(title, millis);
    Measurement after = large.total(title, millis);
    double growth = after.value().median() / before.value().median();
    return List.of(
        before, after, Measurement.single(title + ", growth", SqlEngines.PHENIX, growth, "x"));
  }
}
