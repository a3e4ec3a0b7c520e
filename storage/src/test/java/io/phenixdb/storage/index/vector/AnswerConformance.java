package io.phenixdb.storage.index.vector;

import static io.phenixdb.storage.index.vector.SearchChecks.assertEqualsModel;
import static io.phenixdb.storage.index.vector.SearchChecks.assertSound;
import static io.phenixdb.storage.index.vector.SearchChecks.sorted;
import static io.phenixdb.storage.index.vector.SearchChecks.vector;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.vector.SearchChecks.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows an index finds, whatever vectors it holds. */
interface AnswerConformance extends TestedIndex {
  @ParameterizedTest
  @EnumSource(names = "COSINE")
  default void equalsTheModelUnderRandomChanges(Distance distance) {
    Random random = new Random(distance.ordinal());
    int dimension = 3 + random.nextInt(20);
    VectorIndex index = create(dimension, distance);
    Map<Long, float[]> model = new TreeMap<>();
    long nextId = 1;
    for (int step = 0; step < 200; step++) {
      int action = random.nextInt(10);
      if (action < 6) {
        int count = 1 + random.nextInt(40);
        long[] ids = new long[count];
        float[] values = new float[count * dimension];
        for (int i = 0; i < count; i++) {
          float[] vector = vector(random, dimension, distance);
          ids[i] = nextId++;
          System.arraycopy(vector, 0, values, i * dimension, dimension);
          model.put(ids[i], vector);
        }
        index.add(ids, values, count);
      } else if (action < 8) {
        List<Long> ids = new ArrayList<>(model.keySet());
        for (int i = 0; i < 20 && !ids.isEmpty(); i++) {
          long id = ids.remove(random.nextInt(ids.size()));
          model.remove(id);
          index.remove(id);
        }
        index.remove(nextId + 1000);
      } else if (action == 8) {
        index.maintain();
      }
      if (step % 10 == 0) {
        checkSearches(index, model, distance, random, "step " + step);
      }
    }
    assertEquals(model.size(), index.size());
    assertTrue(index.memoryBytes() > 0);
    check(index);
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource(names = "COSINE", mode = EnumSource.Mode.EXCLUDE)
  default void equalsTheModelUnderRandomChangesForOtherDistances(Distance distance) {
    equalsTheModelUnderRandomChanges(distance);
  }

  private static void checkSearches(
      VectorIndex index,
      Map<Long, float[]> model,
      Distance distance,
      Random random,
      String message) {
    float[] query = vector(random, index.dimension(), distance);
    int divisor = 1 + random.nextInt(3);
    RowFilter filter = divisor == 1 ? RowFilter.ALL : id -> id % divisor == 0;
    int k = random.nextInt(5) == 0 ? random.nextInt(3000) : random.nextInt(20);
    List<Row> all = sorted(model, distance, query, filter);
    List<Row> expected = all.subList(0, Math.min(k, all.size()));
    assertEqualsModel(expected, index.nearest(query, k, 100, filter), message);
    VectorMatches matches = index.nearest(query, k, 90, filter);
    assertEquals(expected.size(), matches.count(), message);
    assertSound(matches, model, distance, query, filter, message);
    double radius = all.isEmpty() ? 1 : all.get(random.nextInt(all.size())).distance();
    List<Row> within = all.stream().filter(row -> row.distance() <= radius).toList();
    assertEqualsModel(within, index.within(query, radius, filter), message + " within");
    long[] some =
        model.keySet().stream()
            .filter(id -> id % 7 == 0 && filter.accepts(id))
            .mapToLong(x -> x)
            .toArray();
    List<Row> among = all.stream().filter(row -> row.id() % 7 == 0).limit(k).toList();
    assertEqualsModel(
        among, index.nearest(query, k, 90, new ListedRows(some, 0.1)), message + " among");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 17})
  default void everyDimensionWorks(int dimension) {
    int count = dimension > 500 ? 1500 : 3000;
    Random random = new Random(dimension);
    float[] rows = new float[count * dimension];
    for (int i = 0; i < rows.length; i++) {
      rows[i] = (float) random.nextGaussian();
    }
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    check(index);
    int found = 0;
    for (int i = 0; i < 50; i++) {
      float[] query = Arrays.copyOfRange(rows, i * dimension, (i + 1) * dimension);
      VectorMatches matches = index.nearest(query, 5, 99, RowFilter.ALL);
      assertEquals(5, matches.count());
      found += matches.rowIds()[0] == i + 1 ? 1 : 0;
    }
    assertTrue(found >= 48, "found itself " + found + " of 50 times");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {2, 15, 16, 100, 1000, 3000})
  default void everyDimensionWorksUpToThousands(int dimension) {
    everyDimensionWorks(dimension);
  }

  @ParameterizedTest
  @EnumSource(
      value = Distance.class,
      names = {"EUCLIDEAN", "COSINE", "DOT"})
  @Tag("long")
  default void equalVectorsDoNotBreakTheTree(Distance distance) {
    int count = 5000;
    float[] rows = new float[count * 4];
    Arrays.fill(rows, 0.5f);
    VectorIndex index = create(4, distance);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    check(index);
    VectorMatches matches = index.nearest(new float[] {1, 0, 0, 0}, 20, 95, RowFilter.ALL);
    assertEquals(20, matches.count());
    assertArrayEquals(
        LongStream.rangeClosed(1, 20).toArray(),
        index.nearest(new float[] {1, 0, 0, 0}, 20, 100, RowFilter.ALL).rowIds());
  }

  @ParameterizedTest
  @EnumSource(
      value = Distance.class,
      names = {"EUCLIDEAN", "COSINE"})
  @Tag("long")
  default void nearDuplicatesAreFoundAmongTheirKind(Distance distance) {
    int dimension = 24;
    int count = 3_000;
    int clump = 2_200;
    Random random = new Random(distance.ordinal());
    float[] rows = new float[count * dimension];
    for (int i = 0; i < count; i++) {
      for (int j = 0; j < dimension; j++) {
        float noise = (float) random.nextGaussian();
        rows[i * dimension + j] = i < clump ? 1 + j + 1e-6f * noise : 20 * noise;
      }
    }
    VectorIndex index = create(dimension, distance);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    check(index);
    float[] query = Arrays.copyOf(rows, dimension);
    VectorMatches matches = index.nearest(query, 100, 90, RowFilter.ALL);
    assertEquals(100, matches.count());
    assertTrue(Arrays.stream(matches.rowIds()).allMatch(id -> id <= clump));
    VectorMatches others = index.nearest(query, 10, 90, id -> id > clump);
    assertEquals(10, others.count());
  }

  @Test
  default void zeroVectorsComeLastUnderCosine() {
    Random random = new Random(4);
    int count = 3000;
    float[] rows = new float[count * 4];
    for (int i = 4 * 10; i < rows.length; i++) {
      rows[i] = (float) random.nextGaussian();
    }
    VectorIndex index = create(4, Distance.COSINE);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    RowFilter firstTwenty = id -> id <= 20;
    VectorMatches matches = index.nearest(new float[] {1, 2, 3, 4}, 15, 90, firstTwenty);
    assertEquals(15, matches.count());
    for (int i = 0; i < 10; i++) {
      assertTrue(matches.rowIds()[i] > 10 && Double.isFinite(matches.distances()[i]));
    }
    assertArrayEquals(new long[] {1, 2, 3, 4, 5}, Arrays.copyOfRange(matches.rowIds(), 10, 15));
    VectorMatches directionless = index.nearest(new float[4], 3, 90, RowFilter.ALL);
    assertArrayEquals(new long[] {1, 2, 3}, directionless.rowIds());
  }

  @Test
  default void wrongQueryDimensionIsRefused() {
    VectorIndex index = create(3, Distance.EUCLIDEAN);
    DatabaseException error =
        assertThrows(
            DatabaseException.class, () -> index.nearest(new float[2], 1, 90, RowFilter.ALL));
    assertEquals(SqlState.DATA_EXCEPTION, error.state());
  }
}
