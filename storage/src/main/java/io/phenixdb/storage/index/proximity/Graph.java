package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.ParallelRanges;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, codes and links of a proximity graph. A new row gets its node and code at once.
 * Searches estimate its distance until the background has linked it.
 *
 * <p>Thread-safe. This object's lock guards changes to nodes and codes, and {@link #linking} is
 * taken before it. A reader may see a list of links that mixes two versions, which is harmless to a
 * search.
 */
final class Graph {
  /** The sketches take at most one part in this many of the heap. */
  private static final int SKETCH_HEAP_SHARE = 16;

  private final VectorStore store;
  private final GraphOptions options;
  private final IndexSpace space;
  private final Nodes nodes;

  /** Null if distances are computed from the vectors. */
  private final @Nullable CodeSpace codeSpace;

  private final Records codes;
  private final Sketches sketches;
  private final @Nullable CodeEstimator encoder;
  private final Object linking = new Object();
  private volatile Links links;

  /**
   * The links of the first {@code count} nodes, which is 0 for a graph that has only codes.
   *
   * @param records for each node the numbers of its neighbours plus one, and then zeros
   * @param entries the nodes from which walks start
   */
  record Links(Records records, int count, int[] entries) {}

  /** A graph whose nodes have neither codes nor links yet. */
  Graph(
      VectorStore store,
      GraphOptions options,
      IndexSpace space,
      @Nullable CodeSpace codeSpace,
      Nodes nodes) {
    this.store = store;
    this.options = options;
    this.space = space;
    this.codeSpace = codeSpace;
    this.nodes = nodes;
    this.codes = new Records(codeSpace == null ? 0 : Codes.intsPerCode(codeSpace.codeLength()));
    this.sketches =
        new Sketches(
            nodes,
            codes,
            codeSpace == null ? 0 : codeSpace.codeLength(),
            HeapLimit.bytes() / SKETCH_HEAP_SHARE);
    this.encoder = codeSpace == null ? null : new CodeEstimator(space, codeSpace, codes);
    this.links = new Links(new Records(options.degree()), 0, new int[0]);
  }

  VectorStore store() {
    return store;
  }

  GraphOptions options() {
    return options;
  }

  IndexSpace space() {
    return space;
  }

  Nodes nodes() {
    return nodes;
  }

  Sketches sketches() {
    return sketches;
  }

  Links links() {
    return links;
  }

  boolean hasCodes() {
    return codeSpace != null;
  }

  boolean hasLinks() {
    return links.count > 0;
  }

  /** The nodes that wait for their links. */
  int unlinked() {
    int linked = links.count;
    return linked == 0 ? 0 : nodes.count() - linked;
  }

  /** The size of a node outside the heap. */
  int nodeBytes() {
    return Integer.BYTES * (codes.stride() + options.degree());
  }

  /** Makes an estimator for one thread. */
  Estimator newEstimator() {
    return codeSpace == null
        ? new ExactEstimator(store, space, nodes)
        : new CodeEstimator(space, codeSpace, codes);
  }

  /** Adds a node for a row, unless it has one. */
  synchronized void add(long rowId, float[] values, int offset) {
    if (nodes.find(rowId) == Nodes.NONE) {
      if (encoder != null) {
        codes.reserve(nodes.count() + 1);
        encoder.encode(nodes.count(), values, offset);
      }
      nodes.add(rowId);
    }
  }

  synchronized void remove(long rowId) {
    nodes.remove(rowId);
    sketches.remove(rowId);
  }

  /** Applies the changes of the store of which the graph was not told. O(rows). */
  void catchUp() {

    float[] vector = new float[store.dimension()];
    nodes.compareWith(
        store,
        this::remove,
        rowId -> {
          if (nodes.find(rowId) == Nodes.NONE && store.vectors().read(rowId, vector, 0)) {
            add(rowId, vector, 0);
          }
        });
  }

  /** Writes the codes of rows that have nodes, on all cores. Only before the graph is used. */
  void encode(long[] rowIds) {
    codes.reserve(nodes.count());
    ParallelRanges.run(
        rowIds.length,
        (start, end) -> {
          CodeEstimator own = (CodeEstimator) newEstimator();
          float[] vector = new float[store.dimension()];
          for (int i = start; i < end; i++) {
            int node = nodes.find(rowIds[i]);
            if (node != Nodes.NONE && store.vectors().read(rowIds[i], vector, 0)) {
              own.encode(node, vector, 0);
            }
          }
        });
  }

  /** Runs work that writes links, and publishes its result. */
  void link(Function<Records, Links> work) {
    synchronized (linking) {
      links = work.apply(links.records);
    }
  }

  /** Starts or stops keeping copies of the codes and links on the heap. */
  void cacheOnHeap(boolean wanted) {
    synchronized (linking) {
      links.records.cacheOnHeap(wanted);
      synchronized (this) {
        codes.cacheOnHeap(wanted);
      }
    }
  }

  long heapBytes() {
    return nodes.memoryBytes()
        + codes.heapBytes()
        + sketches.memoryBytes()
        + links.records.heapBytes();
  }

  void dropLinks() {
    link(_ -> new Links(new Records(options.degree()), 0, new int[0]));
  }

  /** Writers wait only while the pages are listed. */
  void save(StructureWriter out) throws IOException {
    Links saved;
    int count;
    synchronized (linking) {
      saved = links;
      saved.records.save(out, saved.count);
      synchronized (this) {
        count = nodes.count();
        codes.save(out, hasCodes() ? count : 0);
      }
    }
    out.writeDouble(space.squaredNormBound());
    out.writeInt(hasCodes() ? 1 : 0);
    if (codeSpace != null) {
      codeSpace.write(out);
    }
    nodes.save(out, count);
    out.writeInt(saved.count);
    out.writeInt(saved.entries.length);
    out.writeInts(saved.entries, saved.entries.length);
  }

  static Graph read(
      StructureReader in, VectorStore store, Distance distance, GraphOptions options) {
    IndexSpace space = new IndexSpace(distance, store.dimension(), (float) in.readDouble());
    CodeSpace codeSpace = in.readInt(0, 1) == 0 ? null : CodeSpace.read(in, space.dimension());
    Graph graph = new Graph(store, options, space, codeSpace, Nodes.read(in));
    int linked = in.readInt(0, graph.nodes.count());
    int[] entries = new int[in.readInt(0, linked)];
    in.readInts(entries, entries.length);
    graph.links.records.restore(in, linked);
    graph.links = new Links(graph.links.records, linked, entries);
    graph.codes.restore(in, graph.hasCodes() ? graph.nodes.count() : 0);
    return graph;
  }
}
