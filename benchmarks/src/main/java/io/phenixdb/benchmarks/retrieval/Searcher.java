package io.phenixdb.benchmarks.retrieval;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.text.GeneratedTexts;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the shapes on one connection, with another query and filter value on each call. */
record Searcher(Connection connection, Corpus corpus, Duration budget, AtomicInteger runs) {
  private static final Pattern PARAMETER = Pattern.compile(":(q|words|value)\\b");
  private static final Pattern SCANNED = Pattern.compile("vectors: (\\d+) scanned");
  private static final int MIN_CALLS = 3;

  /** A multiple of the number of values of each filter, so that all runs select the same rows. */
  private static final int MAX_CALLS = 1_000;

  /**
   * What a shape has achieved.
   *
   * @param recall NaN where it is not known
   */
  record Result(double medianMillis, double recall) {}

  /** Calls a shape until the time budget is spent. */
  Result run(Shape shape, boolean judged) throws SQLException {
    List<String> parameters =
        PARAMETER.matcher(shape.sql()).results().map(MatchResult::group).toList();
    String sql = PARAMETER.matcher(shape.sql().replace(":q", "CAST(? AS vector)")).replaceAll("?");
    GeneratedTexts questions = new GeneratedTexts(-1, false);
    List<Long> nanos = new ArrayList<>();
    List<Set<Integer>> answers = new ArrayList<>();
    int firstCall = MAX_CALLS * runs.getAndIncrement();
    long end = System.nanoTime() + budget.toNanos();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int call = 0;
          call < MIN_CALLS || (call < MAX_CALLS && System.nanoTime() < end);
          call++) {
        Map<String, Object> values =
            Map.of(
                ":q",
                Arrays.toString(corpus.query(call)),
                ":words",
                questions.question(),
                ":value",
                shape.value().apply(firstCall + call));
        for (int i = 0; i < parameters.size(); i++) {
          Object value = values.get(parameters.get(i));
          statement.setObject(
              i + 1,
              value,
              value instanceof String
                  ? Types.OTHER
                  : value instanceof Double ? Types.DOUBLE : Types.INTEGER);
        }
        long start = System.nanoTime();
        answers.add(ids(statement));
        nanos.add(System.nanoTime() - start);
      }
    }
    Collections.sort(nanos);
    return new Result(
        nanos.get(nanos.size() / 2) / 1e6,
        judged && shape.ranksByDistance() ? recall(shape, answers) : Double.NaN);
  }

  private static Set<Integer> ids(PreparedStatement statement) throws SQLException {
    Set<Integer> ids = new HashSet<>();
    try (ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        ids.add(rows.getInt(1));
      }
    }
    return ids;
  }

  private double recall(Shape shape, List<Set<Integer>> answers) {
    double wanted = 0;
    double found = 0;
    for (int call = 0; call < Math.min(answers.size(), Corpus.JUDGED_QUERIES); call++) {
      List<Integer> exact = shape.exact(corpus, call);
      wanted += exact.size();
      found += exact.stream().filter(answers.get(call)::contains).count();
    }
    return wanted == 0 ? 1 : found / wanted;
  }

  /** Runs a statement, and returns the seconds that it took. */
  double execute(String sql) throws SQLException {
    long start = System.nanoTime();
    SqlEngine.execute(connection, sql);
    return (System.nanoTime() - start) / 1e9;
  }

  /** The leaves that the tree of PhenixDB's vector index scans for ten rows. */
  int leaves() throws SQLException {
    try (PreparedStatement effort =
        connection.prepareStatement("SELECT search_effort FROM sys.vector_indexes")) {
      return ids(effort).iterator().next();
    }
  }

  /** The mean number of distances that PhenixDB estimates in a plain search for some rows. */
  long effort(int rows) throws SQLException {
    long scanned = 0;
    for (int query = 0; query < Corpus.JUDGED_QUERIES; query++) {
      try (Statement statement = connection.createStatement();
          ResultSet plan =
              statement.executeQuery(
                  "EXPLAIN ANALYZE SELECT id FROM chunk ORDER BY e <=> '"
                      + Arrays.toString(corpus.query(query))
                      + "' LIMIT "
                      + rows)) {
        while (plan.next()) {
          Matcher count = SCANNED.matcher(plan.getString(1));
          scanned += count.find() ? Long.parseLong(count.group(1)) : 0;
        }
      }
    }
    return scanned / Corpus.JUDGED_QUERIES;
  }

  /** Waits until the vector indexes of PhenixDB are calibrated. */
  void awaitIndexes() throws SQLException, InterruptedException {
    try (PreparedStatement pending =
        connection.prepareStatement("SELECT 1 FROM sys.vector_indexes WHERE state <> 'ready'")) {
      while (!ids(pending).isEmpty()) {
        Thread.sleep(Duration.ofMillis(200));
      }
    }
  }
}
