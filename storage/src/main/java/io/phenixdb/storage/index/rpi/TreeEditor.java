package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.ParallelRanges;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer's side of the tree: inserts, splits, removals and merges by copying the path to the
 * root, so that every root it has handed out stays as it was. Confined to one thread at a time;
 * editors of several trees over one store do not disturb each other.
 *
 * <p>A leaf splits in two and is dissolved into its neighbours as {@link TreeShape} says.
 */
final class TreeEditor {
  private static final Logger LOGGER = LoggerFactory.getLogger(TreeEditor.class);

  private final VectorStore store;
  private final TreeShape shape;
  private final LeafEncoding encoding;
  private final Clustering clustering;
  private final List<@Nullable Node> nodes = new ArrayList<>();
  private int[] parents = new int[64];

  /** By slot: the number of its leaf plus one, 0 for a vector that is not in the tree. */
  private int[] tags = {};

  private final ArrayList<Integer> freeIds = new ArrayList<>();
  private final TreeSet<Integer> underfull = new TreeSet<>();
  private int rootId;
  private int leafCount;
  private long nodeBytes;

  /** An editor of a tree of one empty leaf. */
  TreeEditor(VectorStore store, IndexSpace space, VectorCodec codec, TreeShape shape) {
    this.store = store;
    this.shape = shape;
    this.encoding = new LeafEncoding(store, space, codec);
    this.clustering = new Clustering(space.dimension());
    this.rootId = newId();
    put(Leaf.empty(rootId, new float[space.dimension()]), -1);
    leafCount = 1;
  }

  /** An editor of a tree that was built elsewhere, whose nodes have no numbers yet. */
  TreeEditor(VectorStore store, IndexSpace space, VectorCodec codec, TreeShape shape, Node root) {
    this.store = store;
    this.shape = shape;
    this.encoding = new LeafEncoding(store, space, codec);
    this.clustering = new Clustering(space.dimension());
    reserveTags();
    this.rootId = adopt(root, -1).id();
    splitOversized();
  }

  /** An editor of a version of this tree, refined after many vectors were added. Thread-safe. */
  TreeEditor refined(Node version) {
    return new TreeEditor(
        store, space(), codec(), shape, BulkBuild.refined(version, encoding, shape));
  }

  IndexSpace space() {
    return encoding.space();
  }

  VectorCodec codec() {
    return encoding.codec();
  }

  /** Whether a slot's vector is in the tree. */
  boolean holds(int slot) {
    return leafOf(slot) >= 0;
  }

  /** The number of the leaf that holds a slot's vector, or -1. */
  int leafOf(int slot) {
    return slot < tags.length ? tags[slot] - 1 : -1;
  }

  /** The slots of the vectors in the tree, ascending. */
  int[] slots() {
    return IntStream.range(0, tags.length).filter(this::holds).toArray();
  }

  private void reserveTags() {
    int end = store.end();
    if (tags.length < end) {
      tags = Arrays.copyOf(tags, Math.max(end, tags.length + tags.length / 4));
    }
  }

  /** The tree as it is now. */
  Node root() {
    return node(rootId);
  }

  /** Leaves in the tree. */
  int leafCount() {
    return leafCount;
  }

  /** Bytes of memory. */
  long memoryBytes() {
    return nodeBytes + 4L * tags.length;
  }

  /** Corrects {@link #memoryBytes} after pages have left the heap. O(nodes). */
  void recountBytes() {
    nodeBytes = nodes.stream().filter(Objects::nonNull).mapToLong(TreeEditor::bytes).sum();
  }

  /** Whether {@link #mergeUnderfull} has something to do. */
  boolean hasUnderfull() {
    return !underfull.isEmpty();
  }

  /** Moves vectors, given by their slots, into the tree: many at a time on all cores. */
  void insert(int[] slots, int from, int to) {
    reserveTags();
    for (Leaf leaf : store.reading(slots, from, to, () -> grownLeaves(slots, from, to))) {
      for (int i = ((Leaf) node(leaf.id())).count(); i < leaf.count(); i++) {
        tags[leaf.slots()[i]] = leaf.id() + 1;
      }
      replace(leaf);
      splitWhileOversized(leaf);
    }
  }

  /** Changes nothing, so that the tree stays as it is if the table cannot be read. */
  private Leaf[] grownLeaves(int[] slots, int from, int to) {
    long[] routed = route(slots, from, to);
    int[] starts = groups(routed);
    Leaf[] grown = new Leaf[starts.length - 1];
    ParallelRanges.run(
        grown.length,
        (start, end) -> {
          LeafEncoding own = new LeafEncoding(store, encoding.space(), encoding.codec());
          for (int group = start; group < end; group++) {
            grown[group] = grown(slots, from, routed, starts[group], starts[group + 1], own);
          }
        });
    return grown;
  }

  /** The leaf of each vector, and behind it the vector's place after {@code from}; in order. */
  private long[] route(int[] slots, int from, int to) {
    int[] leaves = LeafAssignment.of(encoding, root(), slots, from, to);
    long[] routed = new long[leaves.length];
    Arrays.setAll(routed, i -> (long) leaves[i] << 32 | i);
    Arrays.sort(routed);
    return routed;
  }

  /** Where the vectors of each leaf begin, and the end. */
  private static int[] groups(long[] routed) {
    int[] starts = new int[routed.length + 1];
    int count = 0;
    for (int i = 0; i < routed.length; i++) {
      if (i == 0 || routed[i] >>> 32 != routed[i - 1] >>> 32) {
        starts[count++] = i;
      }
    }
    starts[count] = routed.length;
    return Arrays.copyOf(starts, count + 1);
  }

  /** A leaf with the vectors that were routed to it. */
  private Leaf grown(int[] slots, int from, long[] routed, int start, int end, LeafEncoding own) {
    int leafId = (int) (routed[start] >>> 32);
    int[] added = new int[end - start];
    for (int i = 0; i < added.length; i++) {
      added[i] = slots[from + (int) routed[start + i]];
    }
    Leaf leaf = (Leaf) node(leafId);
    Leaf base = leaf.count() > 0 ? leaf : Leaf.empty(leafId, own.mean(added, 0, added.length));
    return base.with(added, 0, added.length, own);
  }

  /** Takes a slot's vector out of its leaf. */
  void remove(int slot) {
    Leaf leaf = (Leaf) node(leafOf(slot));
    tags[slot] = 0;
    Leaf smaller = leaf.without(slot);
    replace(smaller);
    if (smaller.count() < shape.minLeaf()) {
      underfull.add(leaf.id());
    }
  }

  /** Dissolves leaves that have become too small: their vectors go to the nearest other leaves. */
  void mergeUnderfull() {
    while (!underfull.isEmpty()) {
      int leafId = underfull.pollFirst();
      if (nodes.get(leafId) instanceof Leaf leaf && leaf.count() < shape.minLeaf()) {
        var _ = store.reading(leaf.slots(), 0, leaf.count(), () -> dissolve(leaf));
      }
    }
  }

  /** Returns false if the leaf has no siblings. */
  private boolean dissolve(Leaf leaf) {
    int parentId = parents[leaf.id()];
    if (parentId < 0) {
      return false;
    }
    InnerNode parent = (InnerNode) node(parentId);
    if (parent.children().length == 1) {
      return false;
    }
    // An unreadable vector must fail before its leaf is gone.
    var _ = encoding.mean(leaf.slots(), 0, leaf.count());
    replaceInner(parentId, parent.childrenWithout(leaf.id()));
    drop(leaf);
    if (leaf.count() > 0) {
      insert(leaf.slots(), 0, leaf.count());
    }
    return true;
  }

  private void splitOversized() {
    for (int id = 0; id < nodes.size(); id++) {
      if (nodes.get(id) instanceof Leaf leaf) {
        splitWhileOversized(leaf);
      }
    }
  }

  private void splitWhileOversized(Leaf leaf) {
    ArrayList<Leaf> pending = new ArrayList<>(List.of(leaf));
    while (!pending.isEmpty()) {
      Leaf candidate = pending.removeLast();
      if (candidate.count() > shape.maxLeaf()) {
        try {
          pending.addAll(
              store.reading(candidate.slots(), 0, candidate.count(), () -> split(candidate)));
        } catch (DatabaseException e) {
          LOGGER.debug("a leaf is split by its next insert: {}", e.getMessage());
        }
      }
    }
  }

  private List<Leaf> split(Leaf leaf) {
    int count = leaf.count();
    int dimension = encoding.space().dimension();
    int sampled = Math.min(count, Math.max(2, Clustering.MAX_SAMPLE_FLOATS / dimension));
    boolean[] second = halve(leaf, sampled);
    int[] left = new int[count];
    int[] right = new int[count];
    int lefts = 0;
    int rights = 0;
    for (int i = 0; i < count; i++) {
      if (second[i]) {
        right[rights++] = leaf.slots()[i];
      } else {
        left[lefts++] = leaf.slots()[i];
      }
    }
    Leaf first =
        Leaf.empty(leaf.id(), encoding.mean(left, 0, lefts)).with(left, 0, lefts, encoding);
    Leaf other =
        Leaf.empty(newId(), encoding.mean(right, 0, rights)).with(right, 0, rights, encoding);
    for (int i = 0; i < rights; i++) {
      tags[right[i]] = other.id() + 1;
    }
    leafCount++;
    addSibling(first, other);
    return List.of(first, other);
  }

  private boolean[] halve(Leaf leaf, int sampled) {
    int dimension = encoding.space().dimension();
    float[] rows = new float[Math.multiplyExact(sampled, dimension)];
    for (int i = 0; i < sampled; i++) {
      encoding.space().project(store, leaf.slots()[i], rows, i * dimension);
    }
    long seed = leaf.id() * 31L + leaf.count();
    boolean[] sampledHalves = clustering.halve(rows, sampled, seed);
    if (sampled == leaf.count()) {
      return sampledHalves;
    }
    boolean[] halves = Arrays.copyOf(sampledHalves, leaf.count());
    for (int i = sampled; i < halves.length; i++) {
      halves[i] = (i & 1) == 1;
    }
    return halves;
  }

  /** Puts a new version of a node and a new node beside it into the parent, splitting upwards. */
  private void addSibling(Node first, Node other) {
    int parentId = parents[first.id()];
    if (parentId < 0) {
      int newRoot = newId();
      put(first, newRoot);
      put(other, newRoot);
      put(InnerNode.over(newRoot, new Node[] {first, other}, encoding), -1);
      rootId = newRoot;
      return;
    }
    put(first, parentId);
    put(other, parentId);
    Node[] children = ((InnerNode) node(parentId)).childrenWith(first, other);
    if (children.length <= shape.fanout()) {
      replaceInner(parentId, children);
      return;
    }
    boolean[] second = halveChildren(children, parentId);
    InnerNode left = InnerNode.over(parentId, select(children, second, false), encoding);
    InnerNode right = InnerNode.over(newId(), select(children, second, true), encoding);
    for (Node child : right.children()) {
      parents[child.id()] = right.id();
    }
    addSibling(left, right);
  }

  private boolean[] halveChildren(Node[] children, int seed) {
    int dimension = encoding.space().dimension();
    float[] rows = new float[children.length * dimension];
    for (int i = 0; i < children.length; i++) {
      System.arraycopy(children[i].centroid(), 0, rows, i * dimension, dimension);
    }
    return clustering.halve(rows, children.length, seed);
  }

  private static Node[] select(Node[] children, boolean[] second, boolean wanted) {
    ArrayList<Node> selected = new ArrayList<>();
    for (int i = 0; i < children.length; i++) {
      if (second[i] == wanted) {
        selected.add(children[i]);
      }
    }
    return selected.toArray(Node[]::new);
  }

  private void replaceInner(int id, Node[] children) {
    replace(InnerNode.over(id, children, encoding));
  }

  /** Puts a new version of a node into its place and copies the path above it. */
  private void replace(Node changed) {
    Node current = changed;
    put(current, parents[current.id()]);
    for (int parentId = parents[current.id()]; parentId >= 0; parentId = parents[parentId]) {
      current = ((InnerNode) node(parentId)).withChild(current, encoding);
      put(current, parents[parentId]);
    }
  }

  private Node adopt(Node built, int parentId) {
    int id = newId();
    switch (built) {
      case Leaf leaf -> {
        Leaf numbered = leaf.withId(id);
        put(numbered, parentId);
        leafCount++;
        for (int i = 0; i < leaf.count(); i++) {
          tags[leaf.slots()[i]] = id + 1;
        }
        return numbered;
      }
      case InnerNode inner -> {
        Node[] children = new Node[inner.children().length];
        for (int i = 0; i < children.length; i++) {
          children[i] = adopt(inner.children()[i], id);
        }
        InnerNode numbered = InnerNode.over(id, children, encoding);
        put(numbered, parentId);
        return numbered;
      }
    }
  }

  private int newId() {
    if (!freeIds.isEmpty()) {
      return freeIds.removeLast();
    }
    nodes.add(null);
    if (nodes.size() > parents.length) {
      parents = Arrays.copyOf(parents, parents.length * 2);
    }
    return nodes.size() - 1;
  }

  private Node node(int id) {
    Node node = nodes.get(id);
    assert node != null : "no node " + id;
    return node;
  }

  private void put(Node node, int parentId) {
    Node before = nodes.set(node.id(), node);
    nodeBytes += bytes(node) - (before == null ? 0 : bytes(before));
    parents[node.id()] = parentId;
  }

  private void drop(Leaf leaf) {
    nodeBytes -= bytes(leaf);
    nodes.set(leaf.id(), null);
    freeIds.add(leaf.id());
    underfull.remove(leaf.id());
    leafCount--;
  }

  private static long bytes(Node node) {
    return switch (node) {
      case Leaf leaf -> leaf.memoryBytes();
      case InnerNode inner -> inner.memoryBytes();
    };
  }
}
