package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.storage.index.gpu.Gpu;
import io.phenixdb.storage.index.gpu.GpuLimits;
import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An RPI index with an NVIDIA card beside one without: the build, and exact searches, whose answers
 * must be the same. Left out where there is no card.
 */
public final class GpuBenchmark implements Benchmark {
  private static final int DIMENSION = 128;
  private static final int NEIGHBOURS = 10;
  private static final int EXACT = 100;
  private static final int QUERIES = 50;
  private static final int PROBED_VECTORS = 1024;

  @Override
  public String name() {
    return "gpu";
  }

  @Override
  public List<Measurement> run(Workbench bench) {
    // The card gets work of any size: whether it pays is what is measured.
    GpuLimits usual = GpuLimits.defaults();
    Gpu gpu =
        Gpu.ofThisMachine(
            new GpuLimits(0, 0, usual.copyFloats(), 0, usual.routedVectors(), usual.trialTiles()));
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    float[][] queries = mixture.draw(QUERIES, 44);
    // The card stays open as long as this index does, so that its opening is measured apart.
    try (EngineVectors probe = system("probe", gpu.accelerators())) {
      probe.build(mixture.draw(PROBED_VECTORS, 42));
      long start = System.nanoTime();
      for (float[] query : queries) {
        probe.search(query, 1, EXACT);
      }
      double openingMillis = (System.nanoTime() - start) / 1e6;
      if (gpu.failure() != null) {
        bench.say("left out, since no GPU can be used: " + gpu.failure());
        return List.of();
      }
      float[][] vectors = mixture.draw(bench.scale().vectors(), 43);
      bench.say(vectors.length + " vectors with and without " + gpu.cardName());
      List<Measurement> measurements = new ArrayList<>();
      measurements.add(
          Measurement.single("GPU, opening", SqlEngines.PHENIX + " with GPU", openingMillis, "ms"));
      measure(system("warming up", Accelerators.NONE), vectors, queries, new ArrayList<>());
      int[][] expected =
          measure(system("without GPU", Accelerators.NONE), vectors, queries, measurements);
      int[][] found =
          measure(system("with GPU", gpu.accelerators()), vectors, queries, measurements);
      if (gpu.failure() != null || !Arrays.deepEquals(expected, found)) {
        throw new IllegalStateException(
            "the card has failed, or other rows were found: " + gpu.failure());
      }
      return measurements;
    }
  }

  private static EngineVectors system(String name, Accelerators accelerators) {
    return new EngineVectors(
        name,
        RpiIndex.create(DIMENSION, Distance.EUCLIDEAN, RpiOptions.defaults(), accelerators),
        true);
  }

  /** Builds, searches and closes; returns the answers. The first round copies the vectors. */
  private static int[][] measure(
      EngineVectors system, float[][] vectors, float[][] queries, List<Measurement> measurements) {
    try (system) {
      long start = System.nanoTime();
      system.build(vectors);
      double seconds = (System.nanoTime() - start) / 1e9;
      measurements.add(
          Measurement.single(
              "GPU, RPI build", system.name(), vectors.length / seconds, "vectors/s"));
      int[][] found = new int[queries.length][];
      long[] nanos = new long[queries.length];
      for (String round : List.of("first exact searches, slowest", "exact search, p50")) {
        for (int i = 0; i < queries.length; i++) {
          start = System.nanoTime();
          found[i] = system.search(queries[i], NEIGHBOURS, EXACT);
          nanos[i] = System.nanoTime() - start;
        }
        double micros = Latencies.of(List.of(nanos)).micros(round.endsWith("p50") ? 0.5 : 1);
        measurements.add(Measurement.single("GPU, " + round, system.name(), micros, "us"));
      }
      return found;
    }
  }
}
