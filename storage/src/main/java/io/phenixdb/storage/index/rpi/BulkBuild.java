package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.ParallelRanges;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.runtime.schedule.ParallelParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Builds a whole tree over stored vectors.
 *
 * <ol>
 *   <li>Partition: k-means on a sample of the vectors, then on one of each cluster's, until
 *       clusters are as small as leaves.
 *   <li>Assign: every vector to the nearest leaf that a narrow beam meets in a tree over these
 *       leaves; this repairs what the partition tore apart.
 *   <li>Fill: each leaf's centroid becomes the mean of its vectors, which are then encoded. The
 *       tree is rebuilt over these leaves ({@link NodeGrouping}).
 * </ol>
 *
 * All three run on all cores, at most one task a core at a time. Deterministic: the result depends
 * on slots and vectors alone, not on the number of threads.
 */
final class BulkBuild {
  /** Vectors whose residuals a codec is trained with. */
  private static final int TRAINING_SAMPLE = 8192;

  private static final int PARALLEL_FROM = 8192;
  private static final int MAX_DEPTH = 16;

  private final VectorStore store;
  private final IndexSpace space;
  private final TreeShape shape;

  private BulkBuild(VectorStore store, IndexSpace space, TreeShape shape) {
    this.store = store;
    this.space = space;
    this.shape = shape;
  }

  /** A tree whose nodes have no numbers, and its codec. */
  record Built(Node root, VectorCodec codec) {}

  /**
   * Builds a tree. The array is reordered.
   *
   * @param shape how many children and vectors the nodes aim for
   */
  static Built build(
      VectorStore store, IndexSpace space, TreeMethod method, TreeShape shape, int[] slots) {
    BulkBuild build = new BulkBuild(store, space, shape);
    float[] mean = build.sampledMean(slots);
    List<Leaf> leaves = build.partition(slots, 0, slots.length, 7, 0);
    for (int i = 0; i < leaves.size(); i++) {
      leaves.set(i, leaves.get(i).withId(i));
    }
    int[] assignment = build.assign(build.grouping().over(leaves), slots);
    VectorCodec codec =
        method.train(space.dimension(), mean, () -> build.residuals(leaves, slots, assignment));
    List<Leaf> filled = build.fill(codec, leaves.size(), slots, assignment);
    return new Built(build.grouping().over(filled), codec);
  }

  /**
   * The same leaves with their centroids in the middle of their current vectors, next to each other
   * in memory, under new inner nodes. O(n) distances. The result has no numbers.
   */
  static Node refined(Node root, LeafEncoding encoding, TreeShape shape) {
    List<Leaf> leaves = new ArrayList<>();
    collect(root, leaves);
    NodeGrouping grouping = new NodeGrouping(encoding.space().dimension(), shape.fanout());
    long codeBytes = encoding.store().size() * encoding.codec().groups();
    // New codes take the heap a second time, and need all vectors in the order of the leaves.
    if (codeBytes > HeapLimit.bytes() / 8
        || encoding.store().vectors().access() != TableVectors.Access.MEMORY) {
      return grouping.over(leaves);
    }
    Leaf[] refined = new Leaf[leaves.size()];
    ParallelRanges.run(
        refined.length,
        (start, end) -> {
          LeafEncoding own = new LeafEncoding(encoding.store(), encoding.space(), encoding.codec());
          for (int i = start; i < end; i++) {
            Leaf leaf = leaves.get(i);
            float[] mean = own.mean(leaf.slots(), 0, leaf.count());
            refined[i] = Leaf.empty(-1, mean).with(leaf.slots(), 0, leaf.count(), own);
          }
        });
    return grouping.over(List.of(refined));
  }

  private static void collect(Node node, List<Leaf> leaves) {
    switch (node) {
      case Leaf leaf -> {
        if (leaf.count() > 0) {
          leaves.add(leaf);
        }
      }
      case InnerNode inner -> {
        for (Node child : inner.children()) {
          collect(child, leaves);
        }
      }
    }
  }

  private NodeGrouping grouping() {
    return new NodeGrouping(space.dimension(), shape.fanout());
  }

  private float[] sampledMean(int[] slots) {
    int[] sample = new int[Math.min(slots.length, 2 * TRAINING_SAMPLE)];
    for (int i = 0; i < sample.length; i++) {
      sample[i] = slots[(int) ((long) i * slots.length / sample.length)];
    }
    return space.mean(store, sample, 0, sample.length);
  }

  /** Differences of some vectors and the centroids of the leaves that they will be in. */
  private float[] residuals(List<Leaf> leaves, int[] slots, int[] assignment) {
    int dimension = space.dimension();
    int most = Math.max(64, Clustering.MAX_SAMPLE_FLOATS / dimension);
    int sampled = Math.min(slots.length, Math.min(TRAINING_SAMPLE, most));
    float[] rows = new float[sampled * dimension];
    for (int i = 0; i < sampled; i++) {
      int at = (int) ((long) i * slots.length / sampled);
      space.project(store, slots[at], rows, i * dimension);
      float[] centroid = leaves.get(assignment[at]).centroid();
      for (int j = 0; j < dimension; j++) {
        rows[i * dimension + j] -= centroid[j];
      }
    }
    return rows;
  }

  /** Empty leaves over some slots, which are reordered. */
  private List<Leaf> partition(int[] slots, int from, int to, long seed, int depth) {
    int count = to - from;
    if (count <= shape.targetLeaf() * 3 / 2 || depth == MAX_DEPTH) {
      return new ArrayList<>(List.of(emptyLeaf(slots, from, to)));
    }
    int clusters = clusters(count);
    float[][] centroids = sampledClusters(slots, from, to, clusters, seed);
    int[] starts = new int[clusters + 1];
    divide(slots, from, to, centroids, clusters, starts);
    List<List<Leaf>> parts = new ArrayList<>(Collections.nCopies(clusters, List.of()));
    IntConsumer cluster =
        i -> {
          int size = starts[i + 1] - starts[i];
          if (size == count) {
            parts.set(i, List.of(emptyLeaf(slots, from, to))); // Nothing tells them apart.
          } else if (size > 0) {
            int start = from + starts[i];
            parts.set(i, partition(slots, start, start + size, seed * 31 + i, depth + 1));
          }
        };
    if (count >= PARALLEL_FROM) {
      ParallelParts.forEach(clusters, cluster);
    } else {
      IntStream.range(0, clusters).forEach(cluster);
    }
    List<Leaf> leaves = new ArrayList<>();
    parts.forEach(leaves::addAll);
    return leaves;
  }

  /** Clusters of this many vectors: as few as leave full levels below. */
  private int clusters(int count) {
    double leaves = (double) count / shape.targetLeaf();
    double below = 1;
    while (below * shape.fanout() < leaves) {
      below *= shape.fanout();
    }
    return (int) Math.min(shape.fanout(), Math.max(2, Math.ceil(leaves / below)));
  }

  private Leaf emptyLeaf(int[] slots, int from, int to) {
    return Leaf.empty(-1, space.mean(store, slots, from, to));
  }

  private float[][] sampledClusters(int[] slots, int from, int to, int clusters, long seed) {
    int dimension = space.dimension();
    int count = to - from;
    int wanted = Math.min(count, Math.max(1500, clusters * 200));
    int sampled =
        Math.min(wanted, Math.max(clusters * 8, Clustering.MAX_SAMPLE_FLOATS / dimension));
    float[] rows = new float[Math.multiplyExact(sampled, dimension)];
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < sampled; i++) {
      int at = from + (int) ((i + random.nextDouble()) * count / sampled);
      space.project(store, slots[at], rows, i * dimension);
    }
    return new Clustering(dimension).cluster(rows, sampled, clusters, seed);
  }

  /** Sorts slots by nearest cluster; {@code starts} receives where each begins, from zero. */
  private void divide(
      int[] slots, int from, int to, float[][] centroids, int clusters, int[] starts) {
    int count = to - from;
    byte[] nearest = new byte[count];
    ParallelRanges.run(
        count,
        (start, end) -> {
          Clustering clustering = new Clustering(space.dimension());
          float[] image = new float[space.dimension()];
          for (int i = start; i < end; i++) {
            space.project(store, slots[from + i], image, 0);
            nearest[i] = (byte) clustering.nearest(image, 0, centroids, clusters);
          }
        });
    for (byte cluster : nearest) {
      starts[cluster + 1]++;
    }
    for (int i = 0; i < clusters; i++) {
      starts[i + 1] += starts[i];
    }
    int[] next = starts.clone();
    int[] sorted = new int[count];
    for (int i = 0; i < count; i++) {
      sorted[next[nearest[i]]++] = slots[from + i];
    }
    System.arraycopy(sorted, 0, slots, from, count);
  }

  private int[] assign(Node root, int[] slots) {
    return LeafAssignment.of(store, space, root, slots, 0, slots.length);
  }

  /** The leaves with their vectors; those that none was assigned to are left out. */
  private List<Leaf> fill(VectorCodec codec, int leafCount, int[] slots, int[] assignment) {
    int[] starts = new int[leafCount + 1];
    for (int leaf : assignment) {
      starts[leaf + 1]++;
    }
    for (int i = 0; i < leafCount; i++) {
      starts[i + 1] += starts[i];
    }
    int[] next = starts.clone();
    int[] sorted = new int[slots.length];
    for (int i = 0; i < slots.length; i++) {
      sorted[next[assignment[i]]++] = slots[i];
    }
    Leaf[] filled = new Leaf[leafCount];
    ParallelRanges.run(
        leafCount,
        (start, end) -> {
          LeafEncoding encoding = new LeafEncoding(store, space, codec);
          for (int leaf = start; leaf < end; leaf++) {
            float[] mean = encoding.mean(sorted, starts[leaf], starts[leaf + 1]);
            filled[leaf] =
                Leaf.empty(-1, mean).with(sorted, starts[leaf], starts[leaf + 1], encoding);
          }
        });
    return Arrays.stream(filled).filter(leaf -> leaf.count() > 0).toList();
  }
}
