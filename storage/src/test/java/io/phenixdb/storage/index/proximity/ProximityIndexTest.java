package io.phenixdb.storage.index.proximity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.proximity.ProximityIndex.Extent;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.AskedFilter;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.ListedRows;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
  private static final long LATE_ROW = 1_000_000;
  private static final double SLOW_TREE = 1e9;

  /** A store and its graph. */
  private static final class Indexed {
    final VectorStore store;
    final ProximityIndex graph;
    final Distance distance;
    final LatentVectors vectors;

    Indexed(int dimension, Distance distance, GraphBudget budget) {
      this.store = new VectorStore(dimension, Accelerators.NONE);
      this.graph = new ProximityIndex(store, distance, GraphOptions.defaults(budget));
      this.distance = distance;
      this.vectors = new LatentVectors(dimension, 12);
      LongStream.range(0, ROWS).forEach(row -> add(row, vectors.next()));
    }

    static Indexed built(int dimension, Distance distance) {
      Indexed indexed = new Indexed(dimension, distance, GraphBudget.ofMachine());
      indexed.build(SLOW_TREE);
      assertTrue(indexed.graph.walks(99, 10));
      return indexed;
    }

    void build(double treeCodes) {
      graph.maintain(Extent.LINKS, () -> store.rowIds().toArray(), _ -> treeCodes);
    }

    void add(long row, float[] vector) {
      store.add(row, vector, 0);
      graph.added(new long[] {row}, vector, 1);
    }

    void remove(long row) {
      store.remove(row, store.find(row));
      graph.removed(row);
    }

    @Nullable VectorMatches search(float[] query, int k, int accuracy, RowFilter filter) {
      return graph.nearest(
          SearchGoal.of(new Ranking(distance, query), filter, new NearestRows(k)),
          SearchTarget.of(accuracy),
          _ -> SLOW_TREE);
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
            double rank = store.rank(ranking, found.rowIds()[place]);
            assertEquals(ranking.distance(rank), found.distances()[place]);
            hits += found.distances()[place] <= bound ? 1 : 0;
          }
        }
      }
      assertTrue(answered == 200, answered + " answered");
      assertTrue(100.0 * hits / (k * answered) >= accuracy, hits + " of " + k * answered);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, EUCLIDEAN",
    "300, EUCLIDEAN_SQUARED",
    "384, COSINE",
    "256, ANGULAR",
    "256, DOT"
  })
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
    indexed.build(SLOW_TREE);
    assertArrayEquals(expected, indexed.rows(query, 3));
  }

  @Test
  void recallSurvivesChurnUntilTombstonesCallForANewGraph() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    for (int row = 0; row < ROWS / 6; row++) {
      indexed.remove(row);
      indexed.add(ROWS + row, indexed.vectors.next());
    }
    indexed.assertRecall(10, 95);
    indexed.build(SLOW_TREE);
    indexed.assertRecall(10, 95);
    LongStream.range(ROWS / 2, ROWS).forEach(indexed::remove);
    indexed.assertRecall(10, 95);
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
    assertNull(indexed.search(query, 10, 99, row -> row % 200 == 0));
    assertNull(indexed.search(query, ROWS / 10, 99, RowFilter.ALL));
    Arrays.fill(query, 1e30f);
    assertNull(indexed.search(query, 10, 99, RowFilter.ALL));
  }

  @Test
  void duplicatesZerosAndHugeVectorsDoNoHarm() {
    Indexed indexed = new Indexed(256, Distance.EUCLIDEAN, GraphBudget.ofMachine());
    float[] repeated = indexed.vectors.next();
    float[] huge = new float[256];
    Arrays.fill(huge, 3e38f);
    LongStream.range(ROWS, ROWS + 200).forEach(row -> indexed.add(row, repeated));
    indexed.add(LATE_ROW, new float[256]);
    indexed.build(SLOW_TREE);
    indexed.add(LATE_ROW + 1, huge);
    indexed.build(SLOW_TREE);
    indexed.assertRecall(10, 95);
    assertTrue(Arrays.stream(indexed.rows(repeated, 10)).allMatch(row -> row >= ROWS));
  }

  @Test
  void uselessLinksAreDroppedAndGraphsShareTheirBudget() {
    GraphBudget budget = new GraphBudget(400L * ROWS);
    Indexed first = new Indexed(256, Distance.EUCLIDEAN, budget);
    Indexed second = new Indexed(256, Distance.EUCLIDEAN, budget);
    first.build(SLOW_TREE);
    assertFalse(second.graph.fitsBudget());
    first.graph.drop();
    assertTrue(second.graph.fitsBudget());
    second.build(-SLOW_TREE);
    second.build(SLOW_TREE);
    assertEquals(Extent.CODES, second.graph.extent());
  }

  @Test
  void searchesRunWhileRowsAreAddedAndLinked() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    float[] query = indexed.vectors.next();
    indexed.add(LATE_ROW, query);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          for (int row = ROWS; row < 2 * ROWS; row++) {
            indexed.add(row, indexed.vectors.next());
            if (row % 100 == 0) {
              indexed.build(SLOW_TREE);
            }
          }
        });
    while (!writer.isDone()) {
      long[] rows = indexed.rows(query, 10);
      assertEquals(LATE_ROW, rows[0]);
      assertEquals(10, Arrays.stream(rows).distinct().count());
    }
    writer.join();
  }

  @Test
  void setsOfAnySizeAndPlaceReachTheAccuracyAndRankFewVectors() {
    Indexed indexed = Indexed.built(256, Distance.COSINE);
    for (int size : new int[] {200, 1_000, 2_800}) {
      int hits = 0;
      long ranked = 0;
      for (int i = 0; i < 100; i++) {
        Ranking query = new Ranking(Distance.COSINE, indexed.vectors.next());
        // The farthest rows from the query, or from another vector.
        Ranking centre = i % 2 == 0 ? query : new Ranking(Distance.COSINE, indexed.vectors.next());
        long[] byDistance = indexed.store.nearest(centre, ROWS, RowFilter.ALL).rowIds();
        RowFilter set =
            new ListedRows(
                Arrays.stream(byDistance, ROWS - size, ROWS).sorted().toArray(),
                (double) size / ROWS);
        VectorMatches found = Objects.requireNonNull(indexed.search(query.query(), 10, 95, set));
        double bound = indexed.store.nearest(query, 10, set).distances()[9];
        assertTrue(Arrays.stream(found.rowIds()).allMatch(set::accepts));
        hits += (int) Arrays.stream(found.distances()).filter(each -> each <= bound).count();
        ranked += found.vectorsRanked();
      }
      assertTrue(
          hits >= 950 && ranked < 100 * 100,
          size + " rows: " + hits + " hits, " + ranked + " ranked");
    }
  }

  @ParameterizedTest
  @CsvSource({"256, EUCLIDEAN", "384, COSINE", "256, DOT"})
  void sketchesSpareMostCodesOfALargeSetAndFollowChanges(int dimension, Distance distance) {
    Indexed indexed = new Indexed(dimension, distance, GraphBudget.ofMachine());
    indexed.graph.maintain(Extent.CODES, () -> indexed.store.rowIds().toArray(), _ -> SLOW_TREE);
    RowFilter set = new ListedRows(LongStream.range(0, ROWS).toArray(), 1);
    long hits = 0;
    long estimated = 0;
    for (int i = 0; i < 100; i++) {
      float[] query = indexed.vectors.next();
      indexed.remove(i);
      indexed.add(i, query);
      VectorMatches found = Objects.requireNonNull(indexed.search(query, 10, 95, set));
      VectorMatches exact = indexed.store.nearest(new Ranking(distance, query), 10, set);
      assertEquals(exact.rowIds()[0], found.rowIds()[0]);
      hits += Arrays.stream(found.distances()).filter(each -> each <= exact.distances()[9]).count();
      estimated += found.vectorsScanned();
    }
    assertTrue(hits >= 950 && estimated < 100 * ROWS / 4, hits + " hits, " + estimated + " codes");
  }

  private record Series(SearchSeries series) implements RowFilter {
    @Override
    public boolean accepts(long rowId) {
      return true;
    }
  }

  @Test
  void aSeriesFindsTheSameRowsIfAnotherSearchTakesItsState() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    for (int search = 0; search < 100; search++) {
      float[] query = indexed.vectors.next();
      List<long[]> results = new ArrayList<>();
      for (boolean disturbed : List.of(false, true)) {
        RowFilter series = new Series(new SearchSeries());
        var _ = indexed.search(query, 12, 80, series);
        if (disturbed) {
          var _ = indexed.search(indexed.vectors.next(), 12, 80, RowFilter.ALL);
        }
        results.add(Objects.requireNonNull(indexed.search(query, 32, 80, series)).rowIds());
      }
      assertArrayEquals(results.getFirst(), results.getLast());
    }
  }

  @Test
  void aResumedSearchAsksAboutNoRowTwice() {
    Indexed indexed = Indexed.built(256, Distance.EUCLIDEAN);
    Ranking query = new Ranking(Distance.EUCLIDEAN, indexed.vectors.next());
    Set<Long> asked = new HashSet<>();
    BatchFilter even =
        new AskedFilter(
            row -> {
              assertTrue(asked.add(row));
              return row % 2 == 0;
            },
            0.5);
    RowFilter series = new Series(new SearchSeries());
    for (int k : new int[] {3, 10, 40}) {
      VectorMatches found =
          indexed.graph.nearest(
              SearchGoal.asking(query, series, even, k, ROWS), SearchTarget.of(99), _ -> 0);
      assertArrayEquals(
          indexed.store.nearest(query, k, row -> row % 2 == 0).rowIds(),
          Objects.requireNonNull(found).rowIds());
    }
    assertTrue(asked.size() < 200, asked.size() + " rows");
  }
}
