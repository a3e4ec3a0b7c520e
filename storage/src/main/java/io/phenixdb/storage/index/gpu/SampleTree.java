package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.RoutingWork;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A small tree for the self-test of a GPU: a root, two inner nodes, and two leaves below each. One
 * vector is near each leaf, so that there are no near ties. Immutable.
 */
final class SampleTree implements RoutingWork {
  private static final float[][] INNER = {{-2, 0, 1}, {2, 0, -1}};
  private static final float[][] LEAVES = {{-2, 1, 1}, {-2, -1, 1}, {2, 1, -1}, {2, -1, -1}};
  private static final float SHIFT = 0.125f;

  @Override
  public List<Branch> nodes() {
    return List.of(
        new Branch(INNER, new int[] {1, 2}),
        new Branch(Arrays.copyOfRange(LEAVES, 0, 2), new int[] {~0, ~1}),
        new Branch(Arrays.copyOfRange(LEAVES, 2, 4), new int[] {~2, ~3}));
  }

  @Override
  public int dimension() {
    return LEAVES[0].length;
  }

  @Override
  public int count() {
    return LEAVES.length;
  }

  @Override
  public void read(int index, float[] out, int offset) {
    for (int i = 0; i < dimension(); i++) {
      out[offset + i] = LEAVES[index][i] + SHIFT;
    }
  }

  /** The beam opens both inner nodes, so the nearest of all leaves wins. */
  @Override
  public int leaf(float[] vectors, int offset) {
    return IntStream.range(0, LEAVES.length)
        .boxed()
        .min(
            Comparator.comparingDouble(leaf ->
                VectorKernels.best().squaredL2(vectors, offset, LEAVES[leaf], 0, dimension())))
        .orElseThrow();
  }

  /** The leaf of each vector, as the processor finds it. */
  int[] leaves() {
    int[] leaves = new int[count()];
    float[] vector = new float[dimension()];
    for (int i = 0; i < leaves.length; i++) {
      read(i, vector, 0);
      leaves[i] = leaf(vector, 0);
    }
    return leaves;
  }
}
