package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.ParallelRanges;
import io.phenixdb.storage.index.vector.RoutingWork;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.transaction.Branch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the leaves that stored vectors belong into: by the store's accelerator as far as that does
 * it, else on all cores, with the same result.
 */
final class LeafAssignment implements RoutingWork {
  /**
   * From this dimension on, the processor routes by the codes of the centroids, which take a
   * twentieth of their memory.
   */
  private static final int CODES_FROM_DIMENSION = 384;

  private static final SearchEffort BY_CODES = new SearchEffort(1, 8, 0);

  private final VectorStore store;
  private final IndexSpace space;
  private final InnerNode root;
  private final int[] slots;
  private final LeafRouting routing;

  private LeafAssignment(VectorStore store, IndexSpace space, InnerNode root, int[] slots) {
    this.store = store;
    this.space = space;
    this.root = root;
    this.slots = slots;
    this.routing = new LeafRouting(space.dimension());
  }

  /** As below, for a tree whose nodes have codes. */
  static int[] of(LeafEncoding encoding, Node root, int[] slots, int from, int to) {
    VectorStore store = encoding.store();
    IndexSpace space = encoding.space();
    if (space.dimension() < CODES_FROM_DIMENSION) {
      return of(store, space, root, slots, from, to);
    }
    int[] leaves = new int[to - from];
    ParallelRanges.run(
        leaves.length,
        (start, end) -> {
          LeafRouting routing = new LeafRouting(space.dimension());
          CodeQuery query = new CodeQuery(encoding.codec().routing());
          float[] image = new float[space.dimension()];
          for (int i = start; i < end; i++) {
            space.project(store, slots[from + i], image, 0);
            query.prepare(image);
            routing.collect(root, image, query, BY_CODES);
            leaves[i] = routing.leaf(0).id();
          }
        });
    return leaves;
  }

  /** The number of the leaf for each of the slots from {@code from} to before {@code to}. */
  static int[] of(VectorStore store, IndexSpace space, Node root, int[] slots, int from, int to) {
    Accelerator accelerator = store.accelerator();
    int[] proposed =
        root instanceof InnerNode inner && accelerator.routes(to - from)
            ? accelerator.route(
                new LeafAssignment(store, space, inner, Arrays.copyOfRange(slots, from, to)))
            : null;
    int[] leaves = proposed == null ? new int[to - from] : proposed;
    ParallelRanges.run(
        leaves.length,
        (start, end) -> {
          LeafRouting routing = new LeafRouting(space.dimension());
          float[] image = new float[space.dimension()];
          for (int i = start; i < end; i++) {
            if (proposed == null || leaves[i] == Accelerator.UNDECIDED) {
              space.project(store, slots[from + i], image, 0);
              leaves[i] = routing.nearest(root, image, 0, BEAM).id();
            }
          }
        });
    return leaves;
  }

  @Override
  public List<Branch> nodes() {
    List<InnerNode> found = new ArrayList<>(List.of(root));
    List<Branch> branches = new ArrayList<>();
    for (int at = 0; at < found.size(); at++) {
      Node[] children = found.get(at).children();
      int[] links = new int[children.length];
      for (int i = 0; i < links.length; i++) {
        switch (children[i]) {
          case Leaf leaf -> links[i] = ~leaf.id();
          case InnerNode inner -> {
            links[i] = found.size();
            found.add(inner);
          }
        }
      }
      branches.add(new Branch(found.get(at).centroids(), links));
    }
    return branches;
  }

  @Override
  public int dimension() {
    return space.dimension();
  }

  @Override
  public int count() {
    return slots.length;
  }

  @Override
  public void read(int index, float[] out, int offset) {
    space.project(store, slots[index], out, offset);
  }

  @Override
  public int leaf(float[] vectors, int offset) {
    return routing.nearest(root, vectors, offset, BEAM).id();
  }
}
