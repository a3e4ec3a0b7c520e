package io.phenixdb.storage.index.vector;

import static io.phenixdb.storage.index.vector.SearchChecks.QUERIES;
import static io.phenixdb.storage.index.vector.SearchChecks.assertRecall;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What comes back of an index that was saved. */
interface SavedIndexConformance extends TestedIndex {
  private static byte[] saved(VectorIndex index) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    StructureWriter writer = new StructureWriter(bytes::write);
    try {
      index.save(writer);
      writer.finish();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static StructureReader reader(byte[] bytes) {
    return new StructureReader(
        (offset, length) -> {
          if (offset + length > bytes.length) {
            throw new DatabaseException(SqlState.DATA_CORRUPTED, "the file is cut off");
          }
          return ByteBuffer.wrap(Arrays.copyOfRange(bytes, (int) offset, (int) offset + length));
        },
        "test",
        bytes.length);
  }

  @ParameterizedTest
  @EnumSource(names = "EUCLIDEAN")
  default void aRestoredIndexKnowsHowItsRowsLie(Distance distance) {
    int dimension = 70;
    int count = 6_000;
    TestVectors vectors = new TestVectors(dimension, 40, 12, 0.1f, 21);
    float[] rows = vectors.draw(count + 300, 1);
    VectorIndex index = create(dimension, distance);
    index.add(LongStream.rangeClosed(1, count).toArray(), rows, count);
    settle(index);
    for (long id = 1; id <= 100; id++) {
      index.remove(id);
    }
    boolean structured = index.structureChanges() > 0;
    byte[] bytes = saved(index);

    // Since it was saved 200 more rows went and 300 came.
    VectorIndex restored = create(dimension, distance);
    int left = count - 300 + 300;
    restored.restore(
        reader(bytes),
        () ->
            restored.add(
                LongStream.rangeClosed(301, count + 300).toArray(),
                Arrays.copyOfRange(rows, 300 * dimension, rows.length),
                left));
    assertEquals(left, restored.size());
    check(restored);
    assertTrue(restored.structureChanges() < 500, "it was built anew");
    assertEquals(index.status(95).measuredRecall(), restored.status(95).measuredRecall());
    assertEquals(structured, restored.structureChanges() > 0);
    if (distance != Distance.HAMMING) {
      assertRecall(restored, vectors.draw(QUERIES, 2), 95, RowFilter.ALL, 10);
    }
    settle(restored);
    check(restored);
    restored.remove(301);
    assertEquals(left - 1, restored.size());
    VectorIndex again = create(dimension, distance);
    again.restore(reader(saved(restored)), () -> {});
    assertEquals(0, again.size());
    assertEquals(0, again.nearest(new float[dimension], 5, 90, RowFilter.ALL).count());
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource(names = {"COSINE", "DOT", "HAMMING"})
  default void aRestoredIndexKnowsHowItsRowsLieForOtherDistances(Distance distance) {
    aRestoredIndexKnowsHowItsRowsLie(distance);
  }

  @Test
  @Tag("long")
  default void aDamagedFileCostsTimeAlone() {
    int dimension = 16;
    int count = 1_500;
    float[] rows = new TestVectors(dimension, 10, 8, 0.1f, 22).draw(count, 1);
    long[] ids = LongStream.rangeClosed(1, count).toArray();
    VectorIndex index = create(dimension, Distance.EUCLIDEAN);
    index.add(ids, rows, count);
    settle(index);
    byte[] bytes = saved(index);
    Random random = new Random(23);
    for (int i = 0; i < 12; i++) {
      byte[] damaged = Arrays.copyOf(bytes, i == 0 ? bytes.length / 2 : bytes.length);
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      VectorIndex restored = create(dimension, Distance.EUCLIDEAN);
      boolean[] given = new boolean[1];
      DatabaseException error =
          assertThrows(
              DatabaseException.class,
              () ->
                  restored.restore(
                      reader(damaged),
                      () -> {
                        restored.add(ids, rows, count);
                        given[0] = true;
                      }));
      assertEquals(SqlState.DATA_CORRUPTED, error.state());
      assertTrue(given[0]);
      assertEquals(count, restored.size());
      settle(restored);
      check(restored);
      float[] query = Arrays.copyOf(rows, dimension);
      assertEquals(1, restored.nearest(query, 1, 99, RowFilter.ALL).rowIds()[0]);
    }
  }
}
