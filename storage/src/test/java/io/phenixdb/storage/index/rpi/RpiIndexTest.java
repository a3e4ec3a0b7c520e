package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.AskedFilter;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.ExactVectorIndex;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.TestVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexConformance;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RpiIndexTest implements VectorIndexConformance {

  @Override
  public VectorIndex create(int dimension, Distance distance) {
    return RpiIndex.create(dimension, distance, RpiOptions.defaults(), Accelerators.NONE);
  }

  @Override
  public void check(VectorIndex index) {
    if (index instanceof RpiIndex rpi) {
      TreeChecks.check(rpi);
    }
  }

  @Test
  void distancesAndDimensionsThatNoTreeServesAreScanned() {
    assertInstanceOf(
        ExactVectorIndex.class,
        RpiIndex.create(8, Distance.HAMMING, RpiOptions.defaults(), Accelerators.NONE));
    VectorIndex wide =
        RpiIndex.create(65_535, Distance.EUCLIDEAN, RpiOptions.defaults(), Accelerators.NONE);
    assertInstanceOf(ExactVectorIndex.class, wide);
    float[] vector = new float[65_535];
    vector[65_534] = 2;
    wide.add(new long[] {1, 2}, Arrays.copyOf(vector, 2 * 65_535), 2);
    VectorMatches matches = wide.nearest(vector, 2, 90, RowFilter.ALL);
    assertArrayEquals(new long[] {1, 2}, matches.rowIds());
    assertArrayEquals(new double[] {0, 2}, matches.distances());
  }

  /** The new vectors lie between all clusters, so their neighbours are in many leaves. */
  @Test
  void retrainingRestoresTheRecallForVectorsThatHaveDrifted() {
    int dimension = 16;
    Random random = new Random(1);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    float[] clustered = new float[8_000 * dimension];
    for (int i = 0; i < clustered.length; i++) {
      int cluster = i / dimension % (2 * dimension);
      int centre = cluster / 2 != i % dimension ? 0 : cluster % 2 == 0 ? 100 : -100;
      clustered[i] = centre + (float) random.nextGaussian() / 4;
    }
    index.add(LongStream.rangeClosed(1, 8_000).toArray(), clustered, 8_000);
    index.maintain();
    float[] drifted = new float[700 * dimension];
    for (int i = 0; i < drifted.length; i++) {
      drifted[i] = (float) random.nextGaussian();
    }
    index.add(LongStream.rangeClosed(8_001, 8_700).toArray(), drifted, 700);
    index.maintain();
    assertEquals(700, index.addedSinceTraining());
    double before = recall(index, drifted);

    index.retrain();
    index.maintain();
    check(index);
    assertEquals(0, index.addedSinceTraining());
    double after = recall(index, drifted);
    assertTrue(before < 0.85 && after > 0.9, before + " and then " + after);
  }

  private static double recall(VectorIndex index, float[] queries) {
    long hits = 0;
    for (int i = 0; i < 50; i++) {
      float[] query =
          Arrays.copyOfRange(queries, i * index.dimension(), (i + 1) * index.dimension());
      double bound = index.nearest(query, 10, 100, RowFilter.ALL).distances()[9];
      double[] found = index.nearest(query, 10, 95, RowFilter.ALL).distances();
      hits += Arrays.stream(found).filter(distance -> distance <= bound).count();
    }
    return hits / 500.0;
  }

  @Test
  void removingAlmostEverythingMergesLeaves() {
    int count = 20_000;
    TestVectors vectors = new TestVectors(16, 20, 8, 0.1f, 3);
    VectorIndex index =
        RpiIndex.create(16, Distance.EUCLIDEAN, RpiOptions.defaults(), Accelerators.NONE);
    index.add(LongStream.rangeClosed(1, count).toArray(), vectors.draw(count, 1), count);
    int leavesBefore = ((RpiIndex) index).state().leafCount();
    for (long id = 1; id <= count - 1500; id++) {
      index.remove(id);
    }
    index.maintain();
    TreeChecks.check((RpiIndex) index);
    int leaves = ((RpiIndex) index).state().leafCount();
    assertTrue(leaves < leavesBefore / 2, leavesBefore + " leaves before, " + leaves + " now");
    for (long id = count - 1499; id <= count; id++) {
      index.remove(id);
    }
    index.maintain();
    assertEquals(0, index.size());
    assertEquals(0, index.nearest(new float[16], 5, 90, RowFilter.ALL).count());
    index.add(new long[] {count + 1}, new float[16], 1);
    assertEquals(1, index.nearest(new float[16], 5, 90, RowFilter.ALL).count());
  }

  @Test
  void aSearchThatStopsAskingReturnsNoPartialResult() {
    int dimension = 64;
    int count = 3_000;
    Random random = new Random(1);
    float[] rows = new float[count * dimension];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = random.nextFloat();
    }
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(LongStream.range(0, count).toArray(), rows, count);
    RowFilter rare = row -> row % 25 == 0;
    int missed = 0;
    for (int i = 0; i < 20; i++) {
      float[] query = Arrays.copyOfRange(rows, i * dimension, (i + 1) * dimension);
      double bound = index.nearest(query, 10, 100, rare).distances()[9];
      if (index.nearestAsking(
              query, 10, SearchTarget.of(95), RowFilter.ALL, new AskedFilter(rare, 0.5))
          instanceof VectorMatches found) {
        missed += (int) Arrays.stream(found.distances()).filter(each -> each > bound).count();
      }
    }
    assertTrue(missed <= 10, missed + " of 200 were missed");
  }

  @Test
  void leavesWithoutAcceptedRowsArePassedOver() {
    int count = 10_000;
    float[] line = new float[2 * count];
    for (int row = 0; row < count; row++) {
      line[2 * row] = row;
    }
    VectorIndex index =
        RpiIndex.create(2, Distance.EUCLIDEAN, RpiOptions.defaults(), Accelerators.NONE);
    index.add(LongStream.range(0, count).toArray(), line, count);
    RowFilter farEnd =
        new RowFilter() {
          @Override
          public boolean accepts(long rowId) {
            return rowId >= 9_000;
          }

          @Override
          public double share() {
            return 0.1;
          }
        };
    VectorMatches found = index.nearest(new float[2], 10, 95, farEnd);
    assertArrayEquals(LongStream.range(9_000, 9_010).toArray(), found.rowIds());
    assertTrue(found.vectorsScanned() < count / 5, found.vectorsScanned() + " codes were read");
  }

  @Test
  void manyRowsComeIntoTheTreeStepByStep() {
    int dimension = 8;
    int count = 150_000;
    TestVectors vectors = new TestVectors(dimension, 20, 4, 0.1f, 5);
    float[] rows = vectors.draw(count + 200, 1);
    RpiIndex index =
        (RpiIndex)
            RpiIndex.create(
                dimension, Distance.EUCLIDEAN, RpiOptions.defaults(), Accelerators.NONE);
    index.load(() -> index.add(LongStream.range(0, count).toArray(), rows, count));
    assertEquals(0, index.status(95).inStructure());
    for (int step = 0; step < 2; step++) {
      long before = index.status(95).inStructure();
      index.maintain();
      TreeChecks.check(index);
      long arranged = index.status(95).inStructure() - before;
      assertTrue(arranged > 0 && arranged <= 1 << 16, "step " + step + ": " + arranged);
      // Rows go, arranged ones and waiting ones, and others come.
      for (int i = 0; i < 100; i++) {
        index.remove(step * 100L + i);
      }
      int from = count + step * 100;
      float[] more = Arrays.copyOfRange(rows, from * dimension, (from + 100) * dimension);
      index.add(LongStream.range(from, from + 100).toArray(), more, 100);
      TreeChecks.check(index);
    }
    assertEquals(VectorIndexStatus.State.BUILDING, index.status(95).state());
    while (index.status(95).state() != VectorIndexStatus.State.READY) {
      index.maintain();
    }
    TreeChecks.check(index);
    assertEquals(count, index.size());
    assertCentroidsAreMeans(index.state().root(), index.store());
    int found = 0;
    for (int row = 200; row < count + 200; row += 1_000) {
      float[] query = Arrays.copyOfRange(rows, row * dimension, (row + 1) * dimension);
      found += index.nearest(query, 10, 95, RowFilter.ALL).rowIds()[0] == row ? 1 : 0;
    }
    assertTrue(found >= 140, found + " of 150 vectors found as their own nearest neighbours");
  }

  private static void assertCentroidsAreMeans(Node node, VectorStore store) {
    switch (node) {
      case Leaf leaf -> {
        float[] vector = new float[store.dimension()];
        double[] sums = new double[vector.length];
        for (int i = 0; i < leaf.count(); i++) {
          store.read(leaf.slots()[i], vector, 0);
          for (int j = 0; j < vector.length; j++) {
            sums[j] += vector[j];
          }
        }
        for (int j = 0; j < vector.length; j++) {
          assertEquals(sums[j] / leaf.count(), leaf.centroid()[j], 1e-4);
        }
      }
      case InnerNode inner -> {
        for (Node child : inner.children()) {
          assertCentroidsAreMeans(child, store);
        }
      }
    }
  }
}
