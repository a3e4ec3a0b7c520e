package io.phenixdb.storage.index.vector;

import static io.phenixdb.storage.index.vector.SearchChecks.QUERIES;
import static io.phenixdb.storage.index.vector.SearchChecks.assertRecall;
import static io.phenixdb.storage.index.vector.SearchChecks.sorted;
import static io.phenixdb.storage.index.vector.SearchChecks.vector;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** That searches find as much of the exact answer as is asked for. */
interface RecallConformance extends TestedIndex {
  @ParameterizedTest
  @CsvSource("ANGULAR, 33, 6000")
  default void recallReachesTheTarget(Distance distance, int dimension, int count) {
    TestVectors vectors = new TestVectors(dimension, 40, Math.min(dimension, 12), 0.1f, dimension);
    VectorIndex index = create(dimension, distance);
    index.add(LongStream.rangeClosed(1, count).toArray(), vectors.draw(count, 1), count);
    settle(index);
    float[] queries = vectors.draw(QUERIES, 2);
    for (int accuracy : new int[] {90, 95, 99}) {
      assertRecall(index, queries, accuracy, RowFilter.ALL, 10);
    }
    assertRecall(index, queries, 95, RowFilter.ALL, 1);
    assertRecall(index, queries, 95, RowFilter.ALL, 100);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "EUCLIDEAN, 64, 10000",
    "COSINE, 50, 8000",
    "DOT, 40, 8000",
    "COSINE, 200, 6000",
    "EUCLIDEAN, 2, 9000"
  })
  default void recallReachesTheTargetForOtherData(Distance distance, int dimension, int count) {
    recallReachesTheTarget(distance, dimension, count);
  }

  @Test
  @Tag("long")
  default void recallReachesTheTargetUnderFilters() {
    int count = 20_000;
    TestVectors vectors = new TestVectors(32, 60, 12, 0.1f, 5);
    VectorIndex index = create(32, Distance.EUCLIDEAN);
    index.add(LongStream.rangeClosed(1, count).toArray(), vectors.draw(count, 1), count);
    settle(index);
    float[] queries = vectors.draw(QUERIES, 2);
    for (double fraction : new double[] {0.5, 0.1, 0.01, 0.001}) {
      long limit = (long) (fraction * (1L << 24));
      RowFilter filter = row -> (row * 0xD1342543DE82EF95L >>> 40) < limit;
      assertRecall(index, queries, 95, filter, 10);
    }
    assertRecall(index, queries, 95, row -> false, 10);
  }

  @Test
  @Tag("long")
  default void recallReachesTheTargetWhereAFilterIsAskedInBetween() {
    int dimension = 70;
    int count = 20_000;
    TestVectors vectors = new TestVectors(dimension, 60, 12, 0.1f, 5);
    float[] rows = vectors.draw(count, 1);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    index.add(new long[] {count + 1}, rows, 1); // One that has not moved into the structure.
    RowFilter seen = row -> row % 10 != 0;
    RowFilter anywhere = row -> (row * 0xD1342543DE82EF95L >>> 40) < 1L << 23;
    assertRecall(
        index,
        vectors.draw(QUERIES, 2),
        95,
        row -> seen.accepts(row) && anywhere.accepts(row),
        10,
        query ->
            Objects.requireNonNull(
                index.nearestAsking(
                    query, 10, SearchTarget.of(95), seen, new AskedFilter(anywhere, 0.5))));
    RowFilter few = row -> row % 5_000 == 1;
    float[] query = Arrays.copyOf(rows, dimension);
    assertNull(
        index.nearestAsking(query, 10, SearchTarget.of(95), seen, new AskedFilter(few, 0.5)));
  }

  /** Also where the rows that are accepted lie on one side, and most queries on the other. */
  @Test
  @Tag("long")
  default void recallReachesTheTargetUnderFiltersThatComeAgain() {
    int dimension = 70;
    int count = 20_000;
    TestVectors vectors = new TestVectors(dimension, 60, 12, 0.1f, 5);
    float[] rows = vectors.draw(count, 1);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    float[] queries = vectors.draw(QUERIES, 2);
    for (double share : new double[] {0.5, 0.1, 0.01}) {
      long limit = (long) (share * (1L << 24));
      RowFilter anywhere = row -> (row * 0xD1342543DE82EF95L >>> 40) < limit;
      assertRecall(index, queries, 95, new RecurringFilter(anywhere, share), 10);
    }
    RowFilter oneSide = row -> rows[(int) (row - 1) * dimension] > 0.5f;
    long accepted = LongStream.rangeClosed(1, count).filter(oneSide::accepts).count();
    RecurringFilter recurring = new RecurringFilter(oneSide, (double) accepted / count);
    assertRecall(index, queries, 95, recurring, 10);
    for (long row = 1; row <= count; row += 2) {
      index.remove(row);
    }
    assertRecall(index, queries, 95, recurring, 10);
  }

  @Test
  @Tag("long")
  default void recallReachesTheTargetAfterChurn() {
    int dimension = 48;
    int count = 9_000;
    TestVectors vectors = new TestVectors(dimension, 50, 12, 0.1f, 6);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(LongStream.rangeClosed(1, count).toArray(), vectors.draw(count, 1), count);
    settle(index);
    TestVectors drifted = new TestVectors(dimension, 50, 12, 0.1f, 7);
    float[] added = drifted.draw(count * 3 / 10, 3);
    Random random = new Random(8);
    List<Long> order = new ArrayList<>(LongStream.rangeClosed(1, count).boxed().toList());
    Collections.shuffle(order, random);
    for (int i = 0; i < count * 3 / 10; i++) {
      index.remove(order.get(i));
      index.add(
          new long[] {count + 1L + i},
          Arrays.copyOfRange(added, i * dimension, (i + 1) * dimension),
          1);
      if (i % 500 == 0) {
        index.maintain();
      }
    }
    assertEquals(count, index.size());
    settle(index);
    check(index);
    assertRecall(index, vectors.draw(QUERIES, 4), 95, RowFilter.ALL, 10);
    assertRecall(index, drifted.draw(QUERIES, 4), 95, RowFilter.ALL, 10);
  }

  @Test
  default void oneByOneInsertsReachTheTargetToo() {
    int dimension = 24;
    int count = 8_000;
    TestVectors vectors = new TestVectors(dimension, 30, 8, 0.1f, 9);
    float[] rows = vectors.draw(count, 1);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    for (int i = 0; i < count; i++) {
      index.add(
          new long[] {i + 1}, Arrays.copyOfRange(rows, i * dimension, (i + 1) * dimension), 1);
    }
    assertRecall(index, vectors.draw(QUERIES, 2), 90, RowFilter.ALL, 10);
    settle(index);
    check(index);
    assertRecall(index, vectors.draw(QUERIES, 2), 95, RowFilter.ALL, 10);
  }

  @Test
  @Tag("long")
  default void growingNormsAreFoundUnderDot() {
    VectorIndex index = create(8, Distance.DOT);
    Random random = new Random(5);
    Map<Long, float[]> model = new TreeMap<>();
    for (int i = 1; i <= 8000; i++) {
      float[] vector = new float[8];
      for (int j = 0; j < 8; j++) {
        vector[j] = (float) random.nextGaussian() * (1 + i / 100f);
      }
      model.put((long) i, vector);
      index.add(new long[] {i}, vector, 1);
    }
    settle(index);
    check(index);
    int found = 0;
    for (int i = 0; i < 100; i++) {
      float[] query = vector(random, 8, Distance.DOT);
      double bound = sorted(model, Distance.DOT, query, RowFilter.ALL).get(9).distance();
      VectorMatches matches = index.nearest(query, 10, 95, RowFilter.ALL);
      for (int j = 0; j < matches.count(); j++) {
        found += matches.distances()[j] <= bound ? 1 : 0;
      }
    }
    int hits = found;
    assertTrue(hits >= 950, () -> "found " + hits + " of the 1,000 largest products");
  }
}
