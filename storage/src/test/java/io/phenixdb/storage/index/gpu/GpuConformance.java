package io.phenixdb.storage.index.gpu;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.rpi.IvfPqIndex;
import io.phenixdb.storage.index.rpi.IvfPqOptions;
import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.TestVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What any card must do: give the processor's answers, and spare it most of the work. */
abstract class GpuConformance {
  private final Random random = new Random(29);
  private Gpu gpu;

  /** The card under test, with {@link StandInDriver#EAGER} limits and a clock that stands still. */
  abstract Gpu open();

  @BeforeEach
  void openCard() {
    gpu = open();
  }

  @AfterEach
  void theCardHasNotFailed() {
    if (gpu != null) {
      assertNull(gpu.failure());
    }
  }

  /** Vectors within the unit ball; a third of the components is zero. */
  private float[] vectors(int count, int dimension) {
    float[] rows = new float[count * dimension];
    for (int i = 0; i < rows.length; i++) {
      rows[i] =
          random.nextInt(3) == 0 ? 0 : (float) (random.nextDouble(-1, 1) / Math.sqrt(dimension));
    }
    return rows;
  }

  @ParameterizedTest
  @EnumSource(Distance.class)
  void searchesOfAwkwardSizesFindWhatTheProcessorFinds(Distance distance) {
    int[][] shapes = {{1, 1025}, {3, 767}, {33, 512}};
    for (int[] shape : shapes) {
      int dimension = shape[0];
      try (TwinIndexes twins =
          TwinIndexes.exact(gpu, dimension, distance, vectors(shape[1], dimension))) {
        float[] query = vectors(1, dimension);
        query[0] = 0.01f;
        twins.nearest(query, 1, RowFilter.ALL);
        VectorMatches two = twins.nearest(query, 2, rowId -> rowId % 3 == 0);
        twins.within(query, two.distances()[1]);
        assertTrue(twins.status().contains(" 3 searches"), twins.status());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Distance.class)
  void theProcessorRanksAFewTilesOnly(Distance distance) {
    float[] rows = vectors(640, 24);
    try (TwinIndexes twins = TwinIndexes.exact(gpu, 24, distance, rows)) {
      float[] query = Arrays.copyOfRange(rows, 24 * 500, 24 * 501);
      assertEquals(Tiles.WIDTH, twins.nearest(query, 1, RowFilter.ALL).vectorsRanked());
    }
  }

  /** The same components in other orders: only rounding tells the vectors apart. */
  @ParameterizedTest
  @EnumSource(Distance.class)
  void roundingOnTheCardDecidesNothing(Distance distance) {
    int dimension = 35;
    float[] one = vectors(1, dimension);
    float[] rows = new float[768 * dimension];
    for (int at = 0; at < rows.length; at += dimension) {
      for (int i = 0; i < dimension; i++) {
        int other = random.nextInt(i + 1);
        rows[at + i] = rows[at + other];
        rows[at + other] = one[i];
      }
    }
    try (TwinIndexes twins = TwinIndexes.exact(gpu, dimension, distance, rows)) {
      for (float component : new float[] {0.1f, -0.037f}) {
        float[] query = new float[dimension];
        Arrays.fill(query, component);
        twins.within(query, twins.nearest(query, 3, RowFilter.ALL).distances()[0]);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Distance.class)
  void zerosAndTheEndsOfTheFloatsAreRankedAsByTheProcessor(Distance distance) {
    float[] scales = {
      1,
      0,
      1e-42f,
      1e-22f,
      1e-16f,
      2,
      1e15f,
      3e19f,
      Float.MAX_VALUE,
      Float.POSITIVE_INFINITY,
      Float.NaN,
      1
    };
    int dimension = 5;
    float[] rows = vectors(scales.length * Tiles.WIDTH, dimension);
    for (int i = 0; i < rows.length; i++) {
      rows[i] *= scales[i / (dimension * Tiles.WIDTH)];
    }
    try (TwinIndexes twins = TwinIndexes.exact(gpu, dimension, distance, rows)) {
      for (int tile = 0; tile < scales.length - 3; tile++) {
        float[] query =
            Arrays.copyOfRange(
                rows, tile * Tiles.WIDTH * dimension, (tile * Tiles.WIDTH + 1) * dimension);
        twins.within(query, twins.nearest(query, 3, RowFilter.ALL).distances()[2]);
        long from = tile * Tiles.WIDTH + Tiles.WIDTH;
        twins.nearest(query, 3, rowId -> rowId > from && rowId <= from + Tiles.WIDTH + 1);
      }
      assertEquals(0, twins.nearest(vectors(1, dimension), 3, rowId -> false).count());
    }
  }

  /** More than is copied in one piece, more than one transfer for each. */
  @Test
  @Tag("long")
  void theLongestVectorsArriveWhole() {
    int dimension = 65_535;
    float[] rows = vectors(Tiles.WIDTH, dimension);
    try (TwinIndexes twins = TwinIndexes.exact(gpu, dimension, Distance.EUCLIDEAN, rows)) {
      float[] last = Arrays.copyOfRange(rows, rows.length - dimension, rows.length);
      assertEquals(1, twins.within(last, 0.01).count());
      assertEquals(0, twins.within(vectors(1, dimension), 0.01).vectorsRanked());
    }
  }

  @Test
  void searchesFollowRemovalsReusedSlotsAndGrowth() {
    try (TwinIndexes twins = TwinIndexes.exact(gpu, 6, Distance.EUCLIDEAN, vectors(800, 6))) {
      for (int round = 0; round < 20; round++) {
        float[] query = vectors(1, 6);
        twins.remove(twins.nearest(query, 2, RowFilter.ALL).rowIds()[0]);
        twins.nearest(query, 2, RowFilter.ALL);
        float[] outlier = vectors(1, 6);
        outlier[round % 6] = 3 + round;
        twins.add(outlier);
        assertEquals(0, twins.nearest(outlier, 1, RowFilter.ALL).distances()[0]);
        twins.add(vectors(40, 6));
      }
      assertTrue(twins.status().contains(" 60 searches"), twins.status());
    }
  }

  @Test
  void eachThreadFindsWhatItHasAddedWhileOthersWrite() throws Exception {
    try (TwinIndexes twins = TwinIndexes.exact(gpu, 4, Distance.EUCLIDEAN, vectors(512, 4));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> running = new ArrayList<>();
      for (int thread = 0; thread < 4; thread++) {
        int first = thread * 100 + 1;
        running.add(threads.submit(() -> replaceAndFind(twins.helped, first)));
      }
      for (Future<?> thread : running) {
        thread.get();
      }
    }
  }

  private static void replaceAndFind(VectorIndex index, int first) {
    for (long rowId = first; rowId < first + 25; rowId++) {
      float[] vector = {rowId + 2, 0, 1, 0};
      index.remove(rowId);
      index.add(new long[] {rowId + 1000}, vector, 1);
      assertEquals(rowId + 1000, index.nearest(vector, 1, 100, RowFilter.ALL).rowIds()[0]);
    }
  }

  @Test
  void aCancelledSearchEndsAndTheNextOneIsRight() {
    try (TwinIndexes twins = TwinIndexes.exact(gpu, 4, Distance.EUCLIDEAN, vectors(1024, 4))) {
      float[] query = vectors(1, 4);
      RowFilter cancels =
          rowId -> {
            Thread.currentThread().interrupt();
            return false;
          };
      for (int attempt = 0; attempt < 2; attempt++) { // The second begins interrupted.
        DatabaseException e =
            assertThrows(
                DatabaseException.class, () -> twins.helped.nearest(query, 1, 100, cancels));
        assertEquals(SqlState.QUERY_CANCELED, e.state());
      }
      assertTrue(Thread.interrupted());
      assertTrue(twins.nearest(query, 1, RowFilter.ALL).vectorsRanked() < 1024);
    }
  }

  /**
   * A search of little effort finds other rows, or scans other numbers of them, in another tree.
   */
  @ParameterizedTest
  @CsvSource({"COSINE, 4", "DOT, 64", "EUCLIDEAN, 0"})
  void aBuildMakesTheProcessorsTree(Distance distance, int fanout) {
    int dimension = 7;
    TestVectors mixture = new TestVectors(dimension, 30, 4, 0.3f, 3);
    try (TwinIndexes twins =
        new TwinIndexes(
            gpu,
            memory ->
                fanout == 0
                    ? IvfPqIndex.create(dimension, distance, new IvfPqOptions(20, 0), memory)
                    : RpiIndex.create(
                        dimension,
                        distance,
                        RpiOptions.of(Map.of("fanout", String.valueOf(fanout))),
                        memory))) {
      twins.add(mixture.draw(1300, 1));
      twins.add(mixture.draw(1100, 2));
      for (int i = 0; i < 50; i++) {
        float[] query = mixture.draw(1, 100 + i);
        long scanned = twins.plain.nearest(query, 10, 50, RowFilter.ALL).vectorsScanned();
        assertEquals(
            scanned,
            twins.same(index -> index.nearest(query, 10, 50, RowFilter.ALL)).vectorsScanned());
      }
      assertTrue(twins.status().matches(".* [1-9]\\d{3} vectors routed"), twins.status());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 3, 5, 70", "9, 64, 2, 65", "33, 6, 4, 129"})
  void vectorsReachTheLeavesOfTheProcessorsBeam(int dimension, int fanout, int levels, int count) {
    RandomTree tree = new RandomTree(random, dimension, fanout, levels, count);
    assertTrue(route(tree) > count * 0.9);
  }

  @Test
  void tiesAndOverflowsAreLeftToTheProcessor() {
    RandomTree leavesAlike = new RandomTree(random, 3, 4, 1, 64);
    Arrays.fill(leavesAlike.nodes().getFirst().centroids(), new float[] {1, 2, 3});
    assertEquals(0, route(leavesAlike));
    RandomTree nodesAlike = new RandomTree(random, 3, 8, 2, 64);
    Arrays.fill(nodesAlike.nodes().getFirst().centroids(), new float[] {1, 2, 3});
    assertEquals(0, route(nodesAlike));
    RandomTree far = new RandomTree(random, 3, 4, 2, 64);
    far.nodes().getFirst().centroids()[1][0] = 1e30f;
    assertEquals(0, route(far));
  }

  /** How many vectors the card has decided, all as the processor does. */
  private int route(RandomTree tree) {
    try (Accelerator accelerator =
        new VectorStore(tree.dimension(), gpu.accelerators()).accelerator()) {
      int[] leaves = accelerator.route(tree);
      assertNull(gpu.failure());
      return tree.assertRouted(leaves);
    }
  }
}
