package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** The drift that is reported when Fashion-MNIST's classes arrive one by one, and shuffled. */
public final class DriftBenchmark implements Benchmark {
  private static final Path FOLDER = VectorData.FASHION_FOLDER;
  private static final int LABELS_HEADER_BYTES = 8;

  /** The score from which {@code sys.vector_health} reports drift. */
  private static final double DRIFTED = 0.3;

  @Override
  public String name() {
    return "drift";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (!Files.isDirectory(FOLDER)) {
      bench.say("no Fashion-MNIST: install the package dataset-fashion-mnist");
      return List.of();
    }
    float[][] images = VectorData.images(FOLDER.resolve("t10k-images-idx3-ubyte.gz"));
    byte[] labels;
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(FOLDER.resolve("t10k-labels-idx1-ubyte.gz")))) {
      in.skipNBytes(LABELS_HEADER_BYTES);
      labels = in.readAllBytes();
    }
    List<float[]> byClass =
        IntStream.range(0, images.length)
            .boxed()
            .sorted(Comparator.comparingInt(image -> labels[image]))
            .map(image -> images[image])
            .toList();
    return List.of(
        drift("class by class", byClass).withGoal(Goal.atLeast(DRIFTED)),
        drift("shuffled", List.of(images)).withGoal(Goal.atMost(DRIFTED)));
  }

  private static Measurement drift(String order, List<float[]> images) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:drift");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE image (pixels VECTOR(784))");
      try (PreparedStatement insert = connection.prepareStatement("INSERT INTO image VALUES (?)")) {
        for (float[] image : images) {
          insert.setObject(1, image);
          insert.addBatch();
        }
        insert.executeBatch();
      }
      ResultSet health = statement.executeQuery("SELECT drift FROM sys.vector_health");
      double drift = health.next() ? health.getDouble(1) : Double.NaN;
      statement.execute("DROP TABLE image");
      return Measurement.single("Fashion-MNIST " + order + ", drift", SqlEngines.PHENIX, drift, "");
    }
  }
}
