package io.phenixdb.storage.index.gpu;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.ExactVectorIndex;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.LongStream;

/** An index with a card and one without, which get the same rows and must give the same answers. */
final class TwinIndexes implements AutoCloseable {
  final VectorIndex helped;
  final VectorIndex plain;
  private long nextRowId = 1;

  TwinIndexes(Gpu gpu, Function<Accelerators, VectorIndex> make) {
    this.helped = make.apply(gpu.accelerators());
    this.plain = make.apply(Accelerators.NONE);
  }

  /** Indexes without a structure, whose next search goes to the card. */
  static TwinIndexes exact(Gpu gpu, int dimension, Distance distance, float[] rows) {
    TwinIndexes twins =
        new TwinIndexes(gpu, memory -> new ExactVectorIndex(dimension, distance, memory));
    twins.add(rows);
    twins.warmUp();
    return twins;
  }

  /** The two searches that are the processor's. */
  void warmUp() {
    float[] query = new float[plain.dimension()];
    query[0] = 0.5f;
    within(query, 0);
    within(query, 0);
  }

  void add(float[] rows) {
    int count = rows.length / plain.dimension();
    long[] rowIds = LongStream.range(nextRowId, nextRowId + count).toArray();
    nextRowId += count;
    helped.add(rowIds, rows, count);
    plain.add(rowIds, rows, count);
  }

  void remove(long rowId) {
    helped.remove(rowId);
    plain.remove(rowId);
  }

  VectorMatches nearest(float[] query, int k, RowFilter filter) {
    return same(index -> index.nearest(query, k, 100, filter));
  }

  VectorMatches within(float[] query, double radius) {
    return same(index -> index.within(query, radius, RowFilter.ALL));
  }

  /** What the index with the card finds, which must be the other's rows and distances. */
  VectorMatches same(Function<VectorIndex, VectorMatches> search) {
    VectorMatches expected = search.apply(plain);
    VectorMatches found = search.apply(helped);
    int count = expected.count();
    assertEquals(count, found.count());
    assertArrayEquals(
        Arrays.copyOf(expected.rowIds(), count), Arrays.copyOf(found.rowIds(), count));
    assertArrayEquals(
        Arrays.copyOf(expected.distances(), count), Arrays.copyOf(found.distances(), count));
    return found;
  }

  String status() {
    return helped.accelerator().status();
  }

  @Override
  public void close() {
    helped.close();
    plain.close();
  }
}
