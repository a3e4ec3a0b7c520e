package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A proximity graph and the steps that build it. One thread builds and extends it.
 *
 * <p>The first nodes are numbered in the order of the tree's leaves, so that neighbours are close
 * in memory. They are linked from coarse to fine: every 64th node, then every 8th, then the rest.
 * The early passes make the long links, and the last one finds most codes in the cache.
 */
final class Graph {
  private static final int[] STRIDES = {64, 8, 1};

  /** Encoding a node costs about this fraction of linking it. */
  private static final int ENCODED_PER_LINKED = 4;

  /** Pairs of near vectors from which the subspace is learned. */
  private static final int SAMPLED_PAIRS = 3072;

  /** Limits the memory of that sample for very long vectors. */
  private static final int SAMPLED_FLOATS = 6 << 20;

  private final VectorStore store;
  private final CodeSpace space;
  private final @Nullable Subspace subspace;
  private final Nodes nodes;
  private final Linker linker;

  /** The slots and rows of the first nodes, until they are encoded. */
  private Backlog initial;

  private int pass;
  private int cursor;
  private int[] entries = {0};

  /** A graph that is to be built over these rows, in their order. */
  Graph(VectorStore store, Distance distance, Backlog rows) {
    this.store = store;
    this.initial = rows;
    this.space = new CodeSpace(store, distance, rows.copyOfSlots());
    this.subspace = Subspace.of(nearPairs(store, space, rows));
    this.nodes = new Nodes(space.length(), subspace == null ? 0 : subspace.length());
    this.linker = new Linker(store, space, subspace, nodes);
  }

  /** The images of rows that follow each other, which are nearly always in the same leaf. */
  private static float[][] nearPairs(VectorStore store, CodeSpace space, Backlog rows) {
    SplittableRandom random = new SplittableRandom(rows.count());
    float[] vector = new float[store.dimension()];
    int pairs = Math.min(SAMPLED_PAIRS, SAMPLED_FLOATS / 2 / space.length());
    float[][] images = new float[2 * pairs][space.length()];
    for (int pair = 0; pair < pairs; pair++) {
      int first = random.nextInt(rows.count() - 1);
      for (int i = 0; i < 2; i++) {
        store.read(rows.slot(first + i), vector, 0);
        space.project(vector, images[2 * pair + i]);
      }
    }
    return images;
  }

  Nodes nodes() {
    return nodes;
  }

  /** The nodes from which walks start, spread over all linked nodes. Never modified. */
  int[] entries() {
    return entries;
  }

  /** Makes a search for one thread. */
  GraphSearch newSearch() {
    return new GraphSearch(store, space, new Query(space, subspace), nodes);
  }

  boolean isBuilt() {
    return pass == STRIDES.length;
  }

  /** Does the work of linking about so many of the first nodes. */
  void build(int budget) {
    if (initial.count() > 0) {
      int count = Math.min(initial.count(), budget * ENCODED_PER_LINKED);
      encode(initial, count);
      initial = initial.withoutFirst(count);
      return;
    }
    for (int linked = 0; linked < budget && !isBuilt(); ) {
      if (cursor >= nodes.count()) {
        entries = spreadEntries();
        cursor = 0;
        pass++;
        continue;
      }
      if (pass == 0 || cursor % STRIDES[pass - 1] != 0) {
        int previous = Math.max(0, cursor - STRIDES[pass]);
        linker.link(cursor, pass == 0 ? new int[] {0, previous} : nearbyEntries(previous));
        linked++;
      }
      cursor += STRIDES[pass];
    }
  }

  /** The previous node of the pass, and the following one of the pass before. */
  private int[] nearbyEntries(int previous) {
    int following = Math.ceilDiv(cursor, STRIDES[pass - 1]) * STRIDES[pass - 1];
    return new int[] {previous, following < nodes.count() ? following : previous};
  }

  /** Adds and links the first rows of a backlog, once the graph is built. */
  void extend(Backlog rows, int count) {
    int first = nodes.count();
    encode(rows, count);
    for (int node = first; node < nodes.count(); node++) {
      linker.link(node, entries);
    }
    entries = spreadEntries();
  }

  private void encode(Backlog rows, int count) {
    for (int i = 0; i < count; i++) {
      linker.encode(rows.slot(i), rows.rowId(i));
    }
  }

  private int[] spreadEntries() {
    int coarse = Math.ceilDiv(nodes.count(), STRIDES[0]);
    int[] spread = new int[Math.min(coarse, (int) Math.sqrt(nodes.count()) / 4 + 1)];
    Arrays.setAll(spread, i -> (int) ((long) i * coarse / spread.length) * STRIDES[0]);
    return spread;
  }
}
