package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.TestVectors;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test stops a new tree in the middle of its build until another thread has written. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SuccessorTest {
  private static final int DIMENSION = 8;
  private static final int BUILT = 5_000;
  private static final int BATCH = 500;

  private final float[] rows = new TestVectors(DIMENSION, 20, 4, 0.1f, 5).draw(40_000, 1);
  private final AtomicReference<Runnable> duringNextBuild = new AtomicReference<>(() -> {});
  private RpiIndex index;
  private int added;

  @Test
  void writersGoOnWhileATreeThatHasDoubledIsBuiltAnew() {
    doubled();
    VectorCodec old = index.state().codec();
    meanwhile(() -> {
      add(12_000); // More than may wait on the fresh list.
      LongStream.range(0, added).filter(row -> row % 7 == 0).forEach(index::remove);
      add(2_000);
      assertSame(old, index.state().codec());
      assertTrue(index.state().fresh().count() <= 1024 + BATCH, "the old tree takes them");
      assertEquals(-1, index.store().find(7));
      TreeChecks.check(index);
    });
    index.maintain();

    assertNotSame(old, index.state().codec());
    TreeChecks.check(index);
    assertEquals(24_000 - Math.ceilDiv(22_000, 7), index.size());
    for (int row = 0; row < added; row += 100) {
      long nearest = index.nearest(vector(row), 1, 99, RowFilter.ALL).rowIds()[0];
      assertEquals(row % 7 != 0 || row >= 22_000, nearest == row, "row " + row);
    }
    int end = index.store().end();
    add(3_000);
    assertEquals(end, index.store().end(), "the slots of removed rows are used again");
  }

  @Test
  void aTreeThatAWriterBuildsMeanwhileStays() {
    doubled();
    AtomicReference<VectorCodec> writers = new AtomicReference<>();
    meanwhile(() -> {
      index.remove(3);
      addAtOnce(25_000);
      writers.set(index.state().codec());
    });
    index.maintain();

    assertSame(writers.get(), index.state().codec());
    assertEquals(added - 1, index.size());
    TreeChecks.check(index);
  }

  @Test
  void aBuildThatFailsLeavesTheOldTreeAndIsTriedAgain() {
    doubled();
    VectorCodec old = index.state().codec();
    duringNextBuild.set(() -> {
      index.remove(3);
      throw new IllegalStateException("no room");
    });
    assertThrows(IllegalStateException.class, index::maintain);
    assertSame(old, index.state().codec());
    TreeChecks.check(index);

    index.maintain();
    assertNotSame(old, index.state().codec());
    TreeChecks.check(index);
  }

  @Test
  void aVectorThatIsTooLongForTheTreeDoesNotMakeItsWriterBuild() {
    create(Distance.DOT);
    VectorCodec old = index.state().codec();
    float[] longest = new float[DIMENSION];
    longest[0] = 1000;
    System.arraycopy(longest, 0, rows, BUILT * DIMENSION, DIMENSION);
    add(2_000);
    assertSame(old, index.state().codec());
    assertEquals(BUILT, index.nearest(longest, 1, 90, RowFilter.ALL).rowIds()[0]);

    index.maintain();
    assertNotSame(old, index.state().codec());
    index.maintain();
    assertEquals(0, index.state().fresh().count());
    assertEquals(BUILT, index.nearest(longest, 1, 90, RowFilter.ALL).rowIds()[0]);
    TreeChecks.check(index);
  }

  private void create(Distance distance) {
    index = (RpiIndex) RpiIndex.create(DIMENSION, distance, new Stopping(), Accelerators.NONE);
    addAtOnce(BUILT);
  }

  private void doubled() {
    create(Distance.EUCLIDEAN);
    add(BUILT);
  }

  private void meanwhile(Runnable writer) {
    duringNextBuild.set(
        () -> CompletableFuture.runAsync(writer, Thread.ofPlatform().daemon()::start).join());
  }

  private void add(int count) {
    for (int done = 0; done < count; done += BATCH) {
      addAtOnce(BATCH);
    }
  }

  private void addAtOnce(int count) {
    float[] values = Arrays.copyOfRange(rows, added * DIMENSION, (added + count) * DIMENSION);
    index.add(LongStream.range(added, added + count).toArray(), values, count);
    added += count;
  }

  private float[] vector(int row) {
    return Arrays.copyOfRange(rows, row * DIMENSION, (row + 1) * DIMENSION);
  }

  /** RPI's method, which runs a step between the partition and the encoding. */
  private final class Stopping implements TreeMethod {
    private final TreeMethod usual = RpiOptions.defaults().method();

    @Override
    public TreeShape shape(long vectors) {
      return usual.shape(vectors);
    }

    @Override
    public VectorCodec train(int dimension, float[] mean, Supplier<float[]> residuals) {
      duringNextBuild.getAndSet(() -> {}).run();
      return usual.train(dimension, mean, residuals);
    }

    @Override
    public VectorCodec read(StructureReader in, int dimension) {
      return usual.read(in, dimension);
    }
  }
}
