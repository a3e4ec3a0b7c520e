package io.phenixdb.storage.index.gpu;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.Distances;
import io.phenixdb.storage.index.vector.RoutingWork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Random vectors and a tree of random centroids, with leaves on several levels below the first. */
final class RandomTree implements RoutingWork {
  private final int dimension;
  private final float[][] vectors;
  private final List<Branch> nodes = new ArrayList<>();

  private record Child(double distance, int link) {}

  RandomTree(Random random, int dimension, int fanout, int levels, int count) {
    this.dimension = dimension;
    this.vectors = draw(random, count);
    List<Integer> depths = new ArrayList<>(List.of(1));
    int leaves = 0;
    for (int node = 0; node < depths.size(); node++) {
      int[] links = new int[node == 0 ? fanout : 1 + random.nextInt(fanout)];
      for (int i = 0; i < links.length; i++) {
        if (depths.get(node) == levels || (node > 0 && random.nextInt(8) == 0)) {
          links[i] = ~leaves++;
        } else {
          links[i] = depths.size();
          depths.add(depths.get(node) + 1);
        }
      }
      nodes.add(new Branch(draw(random, links.length), links));
    }
  }

  private float[][] draw(Random random, int count) {
    float[][] drawn = new float[count][dimension];
    for (float[] vector : drawn) {
      for (int i = 0; i < dimension; i++) {
        vector[i] = random.nextFloat();
      }
    }
    return drawn;
  }

  @Override
  public List<Branch> nodes() {
    return nodes;
  }

  @Override
  public int dimension() {
    return dimension;
  }

  @Override
  public int count() {
    return vectors.length;
  }

  @Override
  public void read(int index, float[] out, int offset) {
    System.arraycopy(vectors[index], 0, out, offset, dimension);
  }

  @Override
  public int leaf(float[] rows, int offset) {
    List<Child> leaves = new ArrayList<>();
    List<Child> open = List.of(new Child(0, 0));
    while (!open.isEmpty()) {
      List<Child> inner = new ArrayList<>();
      for (Child parent : open) {
        Branch node = nodes.get(parent.link());
        for (int i = 0; i < node.links().length; i++) {
          double distance =
              Distances.distance(
                  Distance.EUCLIDEAN_SQUARED, rows, offset, node.centroids()[i], 0, dimension);
          (node.links()[i] < 0 ? leaves : inner).add(new Child(distance, node.links()[i]));
        }
      }
      open =
          inner.stream().sorted(Comparator.comparingDouble(Child::distance)).limit(BEAM).toList();
    }
    leaves.sort(Comparator.comparingDouble(Child::distance));
    return ~leaves.getFirst().link();
  }

  /** Checks the leaves that a card has decided on; returns how many they are. */
  int assertRouted(int[] leaves) {
    int decided = 0;
    for (int i = 0; i < vectors.length; i++) {
      if (leaves[i] != Accelerator.UNDECIDED) {
        assertEquals(leaf(vectors[i], 0), leaves[i], "the leaf of vector " + i);
        decided++;
      }
    }
    return decided;
  }
}
