package io.phenixdb.storage.index.vector;

import static io.phenixdb.storage.index.vector.SearchChecks.QUERIES;
import static io.phenixdb.storage.index.vector.SearchChecks.assertRecall;
import static io.phenixdb.storage.index.vector.SearchChecks.assertSound;
import static io.phenixdb.storage.index.vector.SearchChecks.vector;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Rows that come and go, also while others search. */
interface ChangeConformance extends TestedIndex {
  @Test
  default void searchesSeeWholeVersionsWhileOthersWrite() throws Exception {
    int dimension = 16;
    int count = 12_000;
    TestVectors vectors = new TestVectors(dimension, 20, 8, 0.1f, 12);
    float[] rows = vectors.draw(count, 1);
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    Map<Long, float[]> everAdded = new ConcurrentHashMap<>();
    for (int i = 0; i < count; i++) {
      everAdded.put(i + 1L, Arrays.copyOfRange(rows, i * dimension, (i + 1) * dimension));
    }
    index.add(LongStream.rangeClosed(1, 2000).toArray(), rows, 2000);
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<?>> tasks = new ArrayList<>();
      for (int thread = 0; thread < 2; thread++) {
        int seed = thread;
        tasks.add(
            threads.submit(() -> {
              Random random = new Random(seed);
              for (int i = 0; i < 200 || !done.get(); i++) {
                // Rows 1 to 500 are there all the time.
                long present = 1 + random.nextInt(500);
                float[] query = everAdded.get(present);
                RowFilter filter = i % 3 == 0 ? id -> id % 2 == 1 : RowFilter.ALL;
                VectorMatches matches = index.nearest(query, 10, 90, filter);
                assertEquals(10, matches.count());
                assertSound(matches, everAdded, Distance.EUCLIDEAN, query, filter, "search " + i);
                VectorMatches exact = index.nearest(query, 1, 100, RowFilter.ALL);
                assertEquals(present, exact.rowIds()[0]);
                VectorMatches among =
                    index.nearest(query, 1, 90, new ListedRows(new long[] {present}, 1e-4));
                assertEquals(1, among.count());
              }
            }));
      }
      tasks.add(
          threads.submit(() -> {
            while (!done.get()) {
              index.maintain();
            }
          }));
      Random random = new Random(99);
      for (int i = 2000; i < count; i++) {
        index.add(
            new long[] {i + 1L}, Arrays.copyOfRange(rows, i * dimension, (i + 1) * dimension), 1);
        if (i % 3 == 0) {
          index.remove(501 + random.nextInt(i - 501));
        }
      }
      done.set(true);
      for (Future<?> task : tasks) {
        task.get();
      }
    }
    settle(index);
    check(index);
  }

  @Test
  default void rowsThatComeAndGoNeedNoMoreRoom() {
    VectorIndex index = create(64, Distance.EUCLIDEAN);
    float[] vector = new float[64];
    long bytes = 0;
    for (int i = 1; i <= 20_000; i++) {
      vector[i % 64] += 1;
      index.add(new long[] {i}, vector, 1);
      index.remove(i - 20L);
      if (i == 100) {
        bytes = index.memoryBytes();
      }
      if (i % 1000 == 0) {
        index.maintain();
      }
    }
    assertEquals(20, index.size());
    check(index);
    assertTrue(index.memoryBytes() < 2 * bytes, bytes + " bytes, " + index.memoryBytes() + " now");
  }

  @Test
  default void emptyingAnIndexLeavesItUsable() {
    int count = 3_000;
    TestVectors vectors = new TestVectors(16, 20, 8, 0.1f, 3);
    VectorIndex index = create(16, Distance.EUCLIDEAN);
    assertEquals(0, index.nearest(new float[16], 5, 90, RowFilter.ALL).count());
    float[] rows = vectors.draw(count, 1);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    for (long id = 1; id <= count; id++) {
      index.remove(id);
    }
    settle(index);
    assertEquals(0, index.size());
    assertEquals(0, index.nearest(new float[16], 5, 90, RowFilter.ALL).count());
    index.add(LongStream.rangeClosed(count + 1, 2L * count).toArray(), rows, count);
    settle(index);
    check(index);
    assertRecall(index, vectors.draw(QUERIES, 2), 95, RowFilter.ALL, 10);
  }
}
