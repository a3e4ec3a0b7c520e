package io.phenixdb.benchmarks.vector;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.dataset.NearestNeighbours;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.MappedVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorMemory;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * An RPI index whose vectors are mapped from files: what it takes on the heap, how long a search
 * takes when the vectors are in the page cache, and when none of them is.
 */
public final class MappedVectorsBenchmark implements Benchmark {
  private static final int DIMENSION = 128;
  private static final int NEIGHBOURS = 10;
  private static final int ACCURACY = 95;
  private static final int WARM_ROUNDS = 10;
  private static final int COLD_QUERIES = 200;

  @Override
  public String name() {
    return "mapped-vectors";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    int count = bench.scale().vectors();
    float[][] vectors = mixture.draw(count, 43);
    float[][] queries = mixture.draw(bench.scale().queries(), 44);
    NearestNeighbours truth = NearestNeighbours.of(vectors, queries, NEIGHBOURS);
    List<MemorySegment> mapped = new ArrayList<>();
    VectorMemory files = new MappedVectors(bench.newDirectory("mapped"));
    VectorMemory memory =
        floats -> {
          MemorySegment segment = files.allocate(floats);
          mapped.add(segment);
          return segment;
        };
    VectorIndex index =
        RpiIndex.create(DIMENSION, Distance.EUCLIDEAN, RpiOptions.defaults(), memory);
    List<Measurement> measurements = new ArrayList<>();
    try (EngineVectors system = new EngineVectors("RPI", index, false)) {
      bench.say("building over " + count + " vectors");
      system.build(vectors);
      measurements.add(single("heap", (double) index.memoryBytes() / count, "bytes/vector"));
      double recall = 0;
      for (int i = 0; i < queries.length; i++) {
        recall += truth.recall(i, system.search(queries[i], NEIGHBOURS, ACCURACY));
      }
      measurements.add(single("recall", recall / queries.length, ""));
      long[] nanos = new long[WARM_ROUNDS * queries.length];
      for (int i = 0; i < nanos.length; i++) {
        nanos[i] = nanos(system, queries[i % queries.length]);
      }
      add(measurements, "vectors in the page cache", nanos);
      PageOut pageOut = PageOut.ofThisSystem();
      if (pageOut != null) {
        bench.say("searching without the page cache");
        mapped.forEach(MemorySegment::force);
        nanos = new long[Math.min(COLD_QUERIES, queries.length)];
        for (int i = 0; i < nanos.length; i++) {
          mapped.forEach(pageOut::evict);
          nanos[i] = nanos(system, queries[i]);
        }
        add(measurements, "no vector in the page cache", nanos);
      }
    }
    return measurements;
  }

  private static long nanos(EngineVectors system, float[] query) {
    long start = System.nanoTime();
    system.search(query, NEIGHBOURS, ACCURACY);
    return System.nanoTime() - start;
  }

  private static void add(List<Measurement> measurements, String what, long[] nanos) {
    Latencies latencies = Latencies.of(List.of(nanos));
    measurements.add(single(what + ", p50", latencies.micros(0.5), "us"));
    measurements.add(single(what + ", p99", latencies.micros(0.99), "us"));
  }

  private static Measurement single(String what, double value, String unit) {
    return Measurement.single("mapped vectors, " + what, SqlEngines.PHENIX, value, unit);
  }
}
