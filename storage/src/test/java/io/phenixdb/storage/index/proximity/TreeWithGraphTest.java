package io.phenixdb.storage.index.proximity;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.rpi.RpiIndex;
import io.phenixdb.storage.index.rpi.RpiOptions;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TreeWithGraphTest {
  private static final int ROWS = 17_000;

  private static VectorIndex ready(Map<String, String> options, LatentVectors vectors) {
    VectorIndex index =
        RpiIndex.create(256, Distance.COSINE, RpiOptions.of(options), Accelerators.NONE);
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
        RowFilter rare = row -> row % 500 == 0;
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

  /** Saves an index, whose pages are then read from the result. */
  private static ByteBuffer savedAndMapped(VectorIndex index) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StructureWriter out = new StructureWriter(bytes::write);
    index.save(out);
    out.finish();
    ByteBuffer file = ByteBuffer.allocateDirect(bytes.size()).put(0, bytes.toByteArray());
    out.mapPages(source(file), "test");
    return file;
  }

  private static StructureReader.Source source(ByteBuffer file) {
    return (offset, length) -> file.slice((int) offset, length).asReadOnlyBuffer();
  }

  private static VectorIndex opened(ByteBuffer file, VectorStore table, LongAdder reads) {
    VectorIndex index =
        RpiIndex.create(256, Distance.COSINE, RpiOptions.defaults(), Accelerators.NONE);
    index
        .store()
        .readFrom((row, out, offset) -> {
          reads.increment();
          return table.vectors().read(row, out, offset);
        });
    table.rowIds().forEach(row -> index.store().addStored(row, table.largestSquaredNorm()));
    StructureReader in = new StructureReader(source(file), "test", file.limit());
    in.offerMapping(source(file));
    index.restore(in, () -> {});
    return index;
  }

  @Test
  void mappedPagesAreChangedOpenedWithoutVectorsAndRebuiltIfDamaged() throws IOException {
    LatentVectors vectors = new LatentVectors(256, 16);
    VectorIndex index = ready(Map.of(), vectors);
    index.maintain();
    long heapBytes = index.memoryBytes();
    savedAndMapped(index);
    index.maintain();
    assertTrue(index.memoryBytes() < heapBytes - 256L / 6 * ROWS);
    for (long row = 0; row < 300; row++) {
      index.remove(row);
      index.add(new long[] {ROWS + row}, vectors.next(), 1);
    }
    index.maintain();
    ByteBuffer file = savedAndMapped(index);

    LongAdder reads = new LongAdder();
    VectorIndex opened = opened(file, index.store(), reads);
    opened.maintain();
    assertEquals(0, reads.sum());
    assertEquals(index.status(95), opened.status(95));
    float[] query = vectors.next();
    for (RowFilter filter : List.<RowFilter>of(RowFilter.ALL, row -> row % 500 == 0)) {
      VectorMatches expected = index.nearest(query, 10, 95, filter);
      VectorMatches found = opened.nearest(query, 10, 95, filter);
      assertArrayEquals(expected.rowIds(), found.rowIds());
      assertEquals(expected.vectorsScanned(), found.vectorsScanned());
    }

    for (int at = file.limit() / 2; at < file.limit() - 100; at += 10_000) {
      file.put(at, (byte) ~file.get(at));
    }
    assertThrows(IOException.class, () -> savedAndMapped(opened));
    VectorIndex damaged = opened(file, index.store(), reads);
    assertEquals(ROWS, damaged.nearest(query, 10, 95, RowFilter.ALL).vectorsRanked());
    damaged.maintain();
    savedAndMapped(damaged);
    assertTrue(damaged.nearest(query, 10, 95, RowFilter.ALL).vectorsRanked() < 200);
  }
}
