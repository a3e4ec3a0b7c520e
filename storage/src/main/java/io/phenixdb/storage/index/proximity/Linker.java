package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.VectorKernels;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Encodes vectors as nodes and links them into the graph. Confined to the graph's writer. */
final class Linker {
  /** The candidates among which the links of a node are chosen. */
  private static final int WIDTH = 48;

  /** A candidate is pruned if a chosen link is nearer to it by this factor of squared distance. */
  private static final float ALPHA = 1.1f;

  /** The links that pruning keeps at most; the rest of the list is room for backlinks. */
  private static final int CHOSEN = 24;

  private final VectorStore store;
  private final CodeSpace space;
  private final @Nullable Subspace subspace;
  private final Nodes nodes;
  private final Query query;
  private final BeamSearch search;
  private final float[] vector;
  private final float[] image;
  private final float[] coordinates;

  /** Ascending {@link NodeKey}s. */
  private final long[] candidates = new long[Math.max(WIDTH, Nodes.DEGREE + 1)];

  private final int[] chosen = new int[CHOSEN];

  Linker(VectorStore store, CodeSpace space, @Nullable Subspace subspace, Nodes nodes) {
    this.subspace = subspace;
    this.coordinates = new float[subspace == null ? 0 : subspace.length()];
    this.store = store;
    this.space = space;
    this.nodes = nodes;
    this.query = new Query(space, subspace);
    this.search = new BeamSearch(nodes);
    this.vector = new float[store.dimension()];
    this.image = new float[space.length()];
  }

  /** Adds a node for the row in a slot, unless the row is gone. */
  void encode(int slot, long rowId) {
    if (!read(slot, rowId)) {
      return;
    }
    float squaredNorm = space.project(vector, image);
    nodes.full().add(image, squaredNorm, squaredNorm);
    if (subspace != null) {
      subspace.project(image, coordinates);
      float inside = VectorKernels.best().dot(coordinates, 0, coordinates, 0, coordinates.length);
      nodes.coarse().add(coordinates, inside, subspace.offset(inside, squaredNorm));
    }
    nodes.add(slot, rowId);
  }

  private boolean read(int slot, long rowId) {
    if (rowId == VectorStore.EMPTY || store.rowId(slot) != rowId) {
      return false;
    }
    store.read(slot, vector, 0);
    return store.holds(slot, rowId);
  }

  /** Links a node with its nearest nodes, which a walk from the entries finds. */
  void link(int node, int[] entries) {
    if (!read(nodes.slot(node), nodes.rowId(node)) || !query.prepare(vector)) {
      return;
    }
    search.begin(WIDTH, 1);
    search.avoid(node);
    search.run(query.coarse(), entries);
    for (int i = 0; i < search.size(); i++) {
      candidates[i] = NodeKey.of(search.estimate(i), search.node(i));
    }
    int count = choose(node, search.size());
    for (int neighbour : Arrays.copyOf(chosen, count)) {
      linkBack(neighbour, node);
    }
  }

  private void linkBack(int node, int added) {
    int[] links = nodes.links(node);
    int start = Nodes.linksStart(node);
    for (int at = start; at < start + Nodes.DEGREE; at++) {
      if (links[at] == Nodes.NONE || links[at] == added) {
        links[at] = added;
        return;
      }
    }
    for (int i = 0; i <= Nodes.DEGREE; i++) {
      int link = i < Nodes.DEGREE ? links[start + i] : added;
      candidates[i] = NodeKey.of(nodes.coarse().estimate(node, link), link);
    }
    Arrays.sort(candidates, 0, Nodes.DEGREE + 1);
    choose(node, Nodes.DEGREE + 1);
  }

  /** Makes the candidates that lead in different directions the links of a node. */
  private int choose(int node, int candidateCount) {
    int count = 0;
    for (int i = 0; i < candidateCount && count < CHOSEN; i++) {
      int candidate = NodeKey.node(candidates[i]);
      float distance = NodeKey.estimate(candidates[i]);
      boolean apart = true;
      for (int j = 0; j < count && apart; j++) {
        apart = ALPHA * nodes.coarse().estimate(chosen[j], candidate) > distance;
      }
      if (apart) {
        chosen[count++] = candidate;
      }
    }
    int start = Nodes.linksStart(node);
    for (int i = 0; i < Nodes.DEGREE; i++) {
      nodes.links(node)[start + i] = i < count ? chosen[i] : Nodes.NONE;
    }
    return count;
  }
}
