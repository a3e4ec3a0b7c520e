package io.phenixdb.storage.index.proximity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorMemory;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TreeWithGraphTest {
  private static final int ROWS = 17_000;

  private static VectorIndex ready(Map<String, String> options, LatentVectors vectors) {
    VectorIndex index =
        RpiIndex.create(256, Distance.COSINE, RpiOptions.of(options), VectorMemory.HEAP);
    index.load(() -> {
      for (long row = 0; row < ROWS; row++) {
        index.add(new long[] {row}, vectors.next(), 1);
      }
    });
    while (index.status(95).state() != VectorIndexStatus.State.READY) {
      index.maintain();
    }
    return index;
  }

  @Test
  void vectorsWithoutClustersGetAGraphUnlessTheOptionForbidsIt() {
    LatentVectors vectors = new LatentVectors(256, 16);
    try (VectorIndex plain = ready(Map.of("graph", "0"), new LatentVectors(256, 16));
        VectorIndex index = ready(Map.of(), vectors)) {
      assertTrue(index.memoryBytes() - plain.memoryBytes() > 256L * ROWS);
      long walked = 0;
      long scanned = 0;
      int hits = 0;
      for (int i = 0; i < 100; i++) {
        float[] query = vectors.next();
        VectorMatches found = index.nearest(query, 10, 95, RowFilter.ALL);
        double bound = index.nearest(query, 10, 100, RowFilter.ALL).distances()[9];
        hits += (int) Arrays.stream(found.distances()).filter(each -> each <= bound).count();
        walked += found.vectorsScanned();
        scanned += plain.nearest(query, 10, 95, RowFilter.ALL).vectorsScanned();
        RowFilter rare = row -> row % 50 == 0;
        assertArrayEquals(
            plain.nearest(query, 10, 95, rare).rowIds(),
            index.nearest(query, 10, 95, rare).rowIds());
      }
      assertTrue(hits >= 950, hits + " hits");
      assertTrue(4 * walked < scanned, walked + " codes against " + scanned);
      float[] query = vectors.next();
      index.add(new long[] {ROWS}, query, 1);
      index.maintain();
      assertEquals(ROWS, index.nearest(query, 1, 95, RowFilter.ALL).rowIds()[0]);
      index.remove(ROWS);
      assertNotEquals(ROWS, index.nearest(query, 1, 95, RowFilter.ALL).rowIds()[0]);
    }
  }
}
