package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Searches of rows that are read in blocks. Each block holds one of many overlapping topics. */
@Tag("long")
class ColdSearchTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 7);
  private static final int DIMENSION = 48;
  private static final int TOPICS = 70;
  private static final int ROWS = 4_200;
  private static final int QUERIES = 140;

  private final Random random = new Random(SEED);
  private final float[][] topics = new float[TOPICS][];
  private final float[] vectors = new float[ROWS * DIMENSION];

  private final class Blocks implements TableVectors {
    final Set<Object> read = new HashSet<>();
    LongPredicate isCold = _ -> false;
    boolean areNamed = true;
    int switches;
    long version;
    float @Nullable [] latest;

    @Override
    public boolean read(long rowId, float[] out, int offset) {
      if (isCold.test(rowId)) {
        read.add(topicOf(rowId));
        switches += topicOf(rowId) == latest ? 0 : 1;
        latest = topicOf(rowId);
      }
      System.arraycopy(vectors, (int) rowId * DIMENSION - DIMENSION, out, offset, DIMENSION);
      return true;
    }

    @Override
    public @Nullable Object coldBlock(long rowId) {
      return areNamed && isCold.test(rowId) ? topicOf(rowId) : null;
    }

    @Override
    public long coldVersion() {
      return version;
    }

    @Override
    public Access access() {
      return Access.BLOCKS;
    }
  }

  private float[] topicOf(long rowId) {
    return topics[(int) rowId % TOPICS];
  }

  private float[] near(float[] centre) {
    float[] vector = centre.clone();
    for (int i = 0; i < DIMENSION; i++) {
      vector[i] += (float) random.nextGaussian();
    }
    return vector;
  }

  private VectorIndex index(Distance distance, Blocks blocks) {
    Arrays.setAll(topics, _ -> near(new float[DIMENSION]));
    for (int row = 0; row < ROWS; row++) {
      System.arraycopy(near(topicOf(row + 1)), 0, vectors, row * DIMENSION, DIMENSION);
    }
    VectorIndex index =
        RpiIndex.create(DIMENSION, distance, RpiOptions.defaults(), Accelerators.NONE);
    index.store().readFrom(blocks);
    index.add(LongStream.rangeClosed(1, ROWS).toArray(), vectors, ROWS);
    index.maintain();
    return index;
  }

  private static long[] search(VectorIndex index, float[] query, int accuracyPercent) {
    return index.nearest(query, 10, accuracyPercent, RowFilter.ALL).rowIds();
  }

  /** The blocks that some searches read. Block by block, they must reach their accuracy. */
  private int blocksOfSearches(VectorIndex index, Blocks blocks, int accuracyPercent) {
    int read = 0;
    long found = 0;
    for (int i = 0; i < QUERIES; i++) {
      float[] query = near(topics[i % TOPICS]);
      blocks.read.clear();
      long[] rows = search(index, query, accuracyPercent);
      read += blocks.read.size();
      assertArrayEquals(rows, search(index, query, accuracyPercent));
      long[] exact = LongStream.of(search(index, query, 100)).sorted().toArray();
      found += LongStream.of(rows).filter(row -> Arrays.binarySearch(exact, row) >= 0).count();
    }
    assertTrue(
        !blocks.areNamed || 10 * found >= accuracyPercent * QUERIES, found + " rows, seed " + SEED);
    return read;
  }

  @Test
  void anExactSearchReadsOneBlockAfterTheOther() {
    Blocks blocks = new Blocks();
    try (VectorIndex index = index(Distance.EUCLIDEAN, blocks)) {
      long[] expected = search(index, topics[0], 100);
      blocks.isCold = _ -> true;
      assertArrayEquals(expected, search(index, topics[0], 100));
      assertEquals(TOPICS, blocks.switches);
    }
  }

  private static void moveToCold(VectorIndex index, Blocks blocks, LongPredicate rows) {
    blocks.isCold = rows;
    blocks.version++;
    assertEquals(VectorIndexStatus.State.MEASURING, index.status(95).state());
    index.maintain();
    assertEquals(VectorIndexStatus.State.READY, index.status(95).state());
  }

  @ParameterizedTest
  @EnumSource(names = {"EUCLIDEAN", "COSINE", "DOT"})
  void theCodesOfColdRowsSaveBlocksAndKeepTheAccuracy(Distance distance) {
    Blocks blocks = new Blocks();
    try (VectorIndex index = index(distance, blocks)) {
      blocks.isCold = _ -> true;
      int withoutCodes = blocksOfSearches(index, blocks, 95);
      moveToCold(index, blocks, _ -> true);
      int read = blocksOfSearches(index, blocks, 95);
      assertTrue(3 * read <= 2 * withoutCodes, read + " of " + withoutCodes + ", seed " + SEED);
      var _ = blocksOfSearches(index, blocks, 99);
    }
  }

  @Test
  void eachBlockIsReadOnceForItsCodes() {
    Blocks blocks = new Blocks();
    try (VectorIndex index = index(Distance.EUCLIDEAN, blocks)) {
      moveToCold(index, blocks, rowId -> rowId % TOPICS < 10);
      assertEquals(10, blocks.switches);
      moveToCold(index, blocks, rowId -> rowId % TOPICS < 25);
      assertEquals(25, blocks.switches);
    }
  }

  @Test
  void theCodesOutlastRemovalsAndARestart() throws IOException {
    Blocks blocks = new Blocks();
    try (VectorIndex index = index(Distance.EUCLIDEAN, blocks);
        VectorIndex opened =
            RpiIndex.create(
                DIMENSION, Distance.EUCLIDEAN, RpiOptions.defaults(), Accelerators.NONE)) {
      moveToCold(index, blocks, _ -> true);
      LongStream.rangeClosed(1, ROWS / 3).forEach(index::remove);
      index.maintain();
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      StructureWriter out = new StructureWriter(bytes::write);
      index.save(out);
      out.finish();
      ByteBuffer file = ByteBuffer.wrap(bytes.toByteArray());

      blocks.read.clear();
      opened.store().readFrom(blocks);
      float norm = index.store().largestSquaredNorm();
      index.store().rowIds().forEach(rowId -> opened.store().addStored(rowId, norm));
      opened.restore(
          new StructureReader((at, length) -> file.slice((int) at, length), "test", file.limit()),
          () -> {});
      opened.maintain();
      assertEquals(Set.of(), blocks.read);
      for (float[] topic : topics) {
        assertEquals(blocksOfSearch(index, blocks, topic), blocksOfSearch(opened, blocks, topic));
      }
      var _ = blocksOfSearches(opened, blocks, 95);
    }
  }

  private static Set<Object> blocksOfSearch(VectorIndex index, Blocks blocks, float[] query) {
    blocks.read.clear();
    var _ = search(index, query, 95);
    return Set.copyOf(blocks.read);
  }

  @ParameterizedTest
  @EnumSource(names = {"EUCLIDEAN", "COSINE", "DOT"})
  void rankingBlockByBlockReadsFewerBlocksAndKeepsTheAccuracy(Distance distance) {
    Blocks blocks = new Blocks();
    try (VectorIndex index = index(distance, blocks)) {
      blocks.isCold = _ -> true;
      int read = blocksOfSearches(index, blocks, 95);
      assertTrue(5 * read <= QUERIES * TOPICS, read + " blocks, seed " + SEED);
      var _ = blocksOfSearches(index, blocks, 99);
      blocks.areNamed = false;
      int rowByRow = blocksOfSearches(index, blocks, 95);
      assertTrue(read < rowByRow, read + " blocks against " + rowByRow + ", seed " + SEED);
      blocks.areNamed = true;
      blocks.isCold = rowId -> rowId % 3 == 0;
      assertTrue(blocksOfSearches(index, blocks, 95) <= read);
    }
  }
}
