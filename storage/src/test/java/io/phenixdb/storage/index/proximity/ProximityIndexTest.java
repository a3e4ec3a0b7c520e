package io.phenixdb.storage.index.proximity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorMemory;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ProximityIndexTest {
  private static final int ROWS = 3_000;
  private static final double SLOW_TREE = 1e9;

  /** A store and its graph. */
  private static final class Indexed {
    final VectorStore store;
    final ProximityIndex graph;
    final Distance distance;
    final LatentVectors vectors;

    Indexed(int dimension, Distance distance, GraphBudget budget) {
      this.store = new VectorStore(dimension, VectorMemory.HEAP);
      this.graph = new ProximityIndex(store, distance, budget);
      this.distance = distance;
      this.vectors = new LatentVectors(dimension, 12);
      LongStream.range(0, ROWS).forEach(row -> add(row, vectors.next()));
    }

    static Indexed built(int dimension, Distance distance) {
      Indexed indexed = new Indexed(dimension, distance, GraphBudget.ofHeap());
      indexed.build(SLOW_TREE);
      assertTrue(indexed.graph.isReady());
      return indexed;
    }

    void build(double treeCodes) {
      graph.begin(new int[0]);
      while (graph.exists() && !graph.isReady()) {
        graph.maintain(accuracy -> treeCodes);
      }
    }

    void add(long row, float[] vector) {
      graph.added(new int[] {store.add(row, vector, 0)}, new long[] {row});
    }

    void remove(long row) {
      store.remove(row, store.find(row));
      graph.removed();
    }

    @Nullable VectorMatches search(float[] query, int k, int accuracy, RowFilter filter) {
      return graph.nearest(new Ranking(distance, query), k, accuracy, filter, 0);
    }

    long[] rows(float[] query, int k) {
      return Objects.requireNonNull(search(query, k, 99, RowFilter.ALL)).rowIds();
    }

    /** Checks the recall and the distances of the searches that the graph answers. */
    void assertRecall(int k, int accuracy) {
      int hits = 0;
      int answered = 0;
      for (int i = 0; i < 200; i++) {
        Ranking ranking = new Ranking(distance, vectors.next());
        VectorMatches found = search(ranking.query(), k, accuracy, RowFilter.ALL);
        if (found != null) {
          answered++;
          double bound = store.nearest(ranking, k, RowFilter.ALL).distances()[k - 1];
          assertEquals(k, Arrays.stream(found.rowIds()).distinct().count());
          for (int place = 0; place < k; place++) {
            double rank = store.rank(ranking, store.find(found.rowIds()[place]));
            assertEquals(ranking.distance(rank), found.distances()[place]);
            hits += found.distances()[place] <= bound ? 1 : 0;
          }
        }
      }
      assertTrue(answered >= 150, answered + " answered");
      assertTrue(100.0 * hits / (k * answered) >= accuracy, hits + " of " + k * answered);
    }
  }

  @ParameterizedTest
  @CsvSource({"200, EUCLIDEAN", "300, EUCLIDEAN_SQUARED", "384, COSINE", "256, ANGULAR"})
  void searchesReachTheirAccuracyWithExactDistances(int dimension, Distance distance) {
    Indexed indexed = Indexed.built(dimension, distance);
    for (int k : new int[] {1, 10, 100}) {
      indexed.assertRecall(k, 90);
      indexed.assertRecall(k, 98);
    }
  }

  @Test
  void changesAreSeenAtOnceAndAfterTheyAreLinked() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    float[] query = indexed.vectors.next();
    long[] before = indexed.rows(query, 3);
    indexed.remove(before[0]);
    indexed.add(ROWS, query);
    indexed.remove(before[1]);
    indexed.add(before[1], query);
    long[] expected = {before[1], ROWS, before[2]};
    assertArrayEquals(expected, indexed.rows(query, 3));
    indexed.graph.maintain(accuracy -> SLOW_TREE);
    assertArrayEquals(expected, indexed.rows(query, 3));
  }

  @Test
  void recallSurvivesChurnUntilTombstonesCallForANewGraph() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    for (int row = 0; row < ROWS / 6; row++) {
      indexed.remove(row);
      indexed.add(ROWS + row, indexed.vectors.next());
    }
    assertNull(indexed.search(indexed.vectors.next(), 10, 95, RowFilter.ALL), "a long backlog");
    indexed.graph.maintain(accuracy -> SLOW_TREE);
    indexed.assertRecall(10, 95);
    LongStream.range(ROWS / 2, ROWS).forEach(indexed::remove);
    indexed.graph.maintain(accuracy -> SLOW_TREE);
    assertEquals(0, indexed.graph.memoryBytes());
    indexed.build(SLOW_TREE);
    indexed.assertRecall(10, 95);
  }

  @Test
  void whatTheGraphCannotAnswerIsLeftToTheTree() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    float[] query = indexed.vectors.next();
    long[] nearest = indexed.rows(query, 11);
    VectorMatches allButOne = indexed.search(query, 10, 99, row -> row != nearest[0]);
    assertArrayEquals(
        Arrays.copyOfRange(nearest, 1, 11), Objects.requireNonNull(allButOne).rowIds());
    assertNull(indexed.search(query, 10, 99, row -> row % 10 == 0));
    assertNull(indexed.search(query, 101, 99, RowFilter.ALL));
    Arrays.fill(query, 1e30f);
    assertNull(indexed.search(query, 10, 99, RowFilter.ALL));
  }

  @Test
  void duplicatesZerosAndHugeVectorsDoNoHarm() {
    Indexed indexed = new Indexed(256, Distance.EUCLIDEAN, GraphBudget.ofHeap());
    float[] repeated = indexed.vectors.next();
    float[] huge = new float[256];
    Arrays.fill(huge, 3e38f);
    LongStream.range(ROWS, ROWS + 200).forEach(row -> indexed.add(row, repeated));
    indexed.add(-1, new float[256]);
    indexed.build(SLOW_TREE);
    indexed.add(-2, huge);
    indexed.graph.maintain(accuracy -> SLOW_TREE);
    indexed.assertRecall(10, 95);
    assertTrue(Arrays.stream(indexed.rows(repeated, 10)).allMatch(row -> row >= ROWS));
  }

  @Test
  void aUselessGraphIsDroppedAndGraphsShareTheirBudget() {
    GraphBudget budget = new GraphBudget(3L * ROWS * Nodes.maxBytesPerNode(256) / 2);
    Indexed first = new Indexed(256, Distance.EUCLIDEAN, budget);
    Indexed second = new Indexed(256, Distance.EUCLIDEAN, budget);
    first.build(SLOW_TREE);
    assertFalse(second.graph.isPossible());
    first.graph.drop();
    assertTrue(second.graph.isPossible());
    second.build(-SLOW_TREE);
    assertFalse(second.graph.exists() || second.graph.isPossible());
  }

  @Test
  void searchesRunWhileRowsAreAddedAndLinked() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    float[] query = indexed.vectors.next();
    indexed.add(-1, query);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          for (int row = ROWS; row < 2 * ROWS; row++) {
            indexed.add(row, indexed.vectors.next());
            if (row % 100 == 0) {
              indexed.graph.maintain(accuracy -> SLOW_TREE);
            }
          }
        });
    while (!writer.isDone()) {
      long[] rows = indexed.rows(query, 10);
      assertEquals(-1, rows[0]);
      assertEquals(10, Arrays.stream(rows).distinct().count());
    }
    writer.join();
  }
}
