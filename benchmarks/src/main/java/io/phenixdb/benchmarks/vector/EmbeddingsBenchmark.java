package io.phenixdb.benchmarks.vector;

import static java.util.Comparator.comparingDouble;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Ten nearest neighbours of long vectors at a recall of 0.98, through SQL on one thread, beside the
 * fastest of Faiss's indexes. The data are Fashion-MNIST, if Debian's package is installed, and
 * generated embeddings with overlapping topics.
 */
public final class EmbeddingsBenchmark implements Benchmark {
  private static final int NEIGHBOURS = 10;
  private static final double RECALL = 0.98;
  private static final String FAISS = "Faiss";

  @Override
  public String name() {
    return "embeddings";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int queries = 2 * bench.scale().queries();
    List<Measurement> figures = new ArrayList<>();
    Optional<VectorData> fashion =
        quick ? Optional.empty() : VectorData.fashion(queries, NEIGHBOURS);
    if (fashion.isPresent()) {
      measure(fashion.get(), bench, figures);
    } else if (!quick) {
      bench.say("no Fashion-MNIST: install the package dataset-fashion-mnist");
    }
    int vectors = quick ? bench.scale().vectors() : 2 * bench.scale().vectors();
    measure(VectorData.topics(vectors, queries, NEIGHBOURS), bench, figures);
    figures.addAll(
        Ratios.of(
            figures.stream().filter(figure -> figure.name().endsWith("CPU")).toList(),
            SqlEngines.PHENIX,
            FAISS,
            figure -> Goal.atMost(0.5)));
    return figures;
  }

  private static void measure(VectorData data, Workbench bench, List<Measurement> figures)
      throws Exception {
    bench.say(data.name());
    String name = data.name() + ", recall >= " + RECALL;
    try (Connection connection =
        DriverManager.getConnection("jdbc:phenix:" + bench.newDirectory("embeddings"))) {
      VectorTable.create(connection, data.vectors());
      long start = System.nanoTime();
      VectorTable.createIndex(connection);
      figures.add(secondsSince(start, data.name() + ", CREATE VECTOR INDEX"));
      awaitReady(connection);
      figures.add(secondsSince(start, data.name() + ", until the index is ready"));
      figures.addAll(search(connection, data, name, bench));
    }
    if (bench.peers() && FaissPeer.isInstalled()) {
      List<FaissPeer.Result> all = FaissPeer.measure(data, RECALL, bench.newDirectory("faiss"));
      if (!all.isEmpty()) {
        FaissPeer.Result best = Collections.min(all, comparingDouble(FaissPeer.Result::micros));
        double batched =
            all.stream().mapToDouble(FaissPeer.Result::batchedMicros).min().orElseThrow();
        bench.say("Faiss " + best.description());
        figures.add(Measurement.single(name + ", CPU", FAISS, best.micros(), "us/query"));
        figures.add(Measurement.single(name + ", in one batch", FAISS, batched, "us/query"));
        figures.add(Measurement.single(name + ", recall", FAISS, best.recall(), ""));
      }
    } else if (bench.peers()) {
      bench.say("no Faiss: set PHENIX_PYTHON to a Python that has the module faiss");
    }
  }

  private static Measurement secondsSince(long startNanos, String name) {
    return Measurement.single(name, SqlEngines.PHENIX, (System.nanoTime() - startNanos) / 1e9, "s");
  }

  public static void awaitReady(Connection connection) throws SQLException, InterruptedException {
    try (PreparedStatement busy =
        connection.prepareStatement("SELECT 1 FROM sys.vector_indexes WHERE state <> 'ready'")) {
      while (busy.executeQuery().next()) {
        Thread.sleep(100);
      }
    }
  }

  /** Measures the lowest target accuracy whose searches reach the recall. */
  private static List<Measurement> search(
      Connection connection, VectorData data, String name, Workbench bench) throws Exception {
    for (int accuracy = 90; ; accuracy++) {
      try (PreparedStatement select =
          connection.prepareStatement(
              "SELECT id FROM sample ORDER BY embedding <-> ?"
                  + " FETCH APPROX FIRST 10 ROWS ONLY WITH TARGET ACCURACY "
                  + accuracy)) {
        double recall = recall(select, data);
        if (recall >= RECALL || accuracy == 100) {
          Rounds rounds =
              Rounds.measure(
                  () -> searchAll(select, data),
                  bench.scale().isQuick() ? 0 : 20,
                  bench.scale().rounds());
          Summary micros = rounds.cpuSeconds().times(1e6 / data.queries().length);
          return List.of(
              Measurement.of(name + ", CPU", SqlEngines.PHENIX, micros, "us/query"),
              Measurement.single(name + ", recall", SqlEngines.PHENIX, recall, ""));
        }
      }
    }
  }

  private static void searchAll(PreparedStatement select, VectorData data) throws SQLException {
    for (float[] query : data.queries()) {
      VectorTable.ids(select, query, NEIGHBOURS);
    }
  }

  private static double recall(PreparedStatement select, VectorData data) throws SQLException {
    double sum = 0;
    for (int i = 0; i < data.queries().length; i++) {
      sum += data.truth().recall(i, VectorTable.ids(select, data.queries()[i], NEIGHBOURS));
    }
    return sum / data.queries().length;
  }
}
