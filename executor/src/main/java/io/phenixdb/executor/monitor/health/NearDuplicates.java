package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the share of some vectors of a column that have a near-duplicate in it.
 *
 * @param check throws when the caller is cancelled
 */
record NearDuplicates(TableReader table, int column, Runnable check) {
  /** Of a vector's norm. For unit vectors it is a cosine similarity of 0.995. */
  private static final double DISTANCE = 0.1;

  private static final int ACCURACY_PERCENT = 90;

  /** A scan compares about so many components, unless that leaves too few probes. */
  private static final double SCAN_COMPONENTS = 2e9;

  private static final int MIN_PROBES = 16;

  /** By searches of an index. */
  double share(List<float[]> probes, VectorReader index) {
    int duplicated = 0;
    for (float[] probe : probes) {
      check.run();
      VectorMatches nearest = index.nearest(probe, 2, ACCURACY_PERCENT, null);
      double bound = squaredBound(probe);
      long close =
          VectorColumnSample.vectors(
                  table, column, Arrays.copyOf(nearest.rowIds(), nearest.count()))
              .stream()
              .filter(other -> VectorSamples.squaredDistance(probe, other) <= bound)
              .count();
      duplicated += close > 1 ? 1 : 0;
    }
    return (double) duplicated / probes.size();
  }

  /** By a scan of the sampled blocks, in which each probe also finds itself. */
  double share(List<float[]> vectors) {
    double affordable = SCAN_COMPONENTS / table.estimatedRows() / vectors.getFirst().length;
    List<float[]> probes =
        vectors.subList(0, (int) Math.min(vectors.size(), Math.max(MIN_PROBES, affordable)));
    int[] close = new int[probes.size()];
    try (BatchCursor cursor = VectorColumnSample.scan(table, column)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        check.run();
        for (int i = 0; i < close.length; i++) {
          close[i] += close[i] > 1 ? 0 : countClose(probes.get(i), (VectorColumn) batch.column(0));
        }
      }
    }
    return (double) Arrays.stream(close).filter(count -> count > 1).count() / close.length;
  }

  private static int countClose(float[] probe, VectorColumn vectors) {
    double bound = squaredBound(probe);
    int close = 0;
    for (int row = 0; row < vectors.size(); row++) {
      double squared =
          Distances.distance(
              Distance.EUCLIDEAN_SQUARED,
              probe,
              0,
              vectors.values(),
              row * probe.length,
              probe.length);
      close += squared <= bound && !vectors.isNull(row) ? 1 : 0;
    }
    return close;
  }

  private static double squaredBound(float[] vector) {
    return Math.pow(DISTANCE * VectorSamples.norm(vector), 2);
  }
}
