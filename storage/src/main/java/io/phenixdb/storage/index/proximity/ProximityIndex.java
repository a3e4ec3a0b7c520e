package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.NibbleKernels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An optional proximity graph over the rows of an index. It may decline any search, which the index
 * then answers in another way.
 *
 * <p>When a fifth of the nodes are tombstones, or the unlinked ones outnumber the others, a new
 * graph is built while the old one serves.
 *
 * <p>Thread-safe. One thread at a time calls {@link #maintain}; searches and writers never wait for
 * its work.
 */
public final class ProximityIndex {
  private static final Logger LOGGER = LoggerFactory.getLogger(ProximityIndex.class);

  /** Below this, ranking a vector exactly costs little more than estimating its distance. */
  private static final int MIN_CODED_DIMENSION = 192;

  private static final int LINKED_AT_ONCE = 4_096;
  private static final int TOMBSTONE_SHARE = 5;
  private static final int REMEASURE_SHARE = 10;

  /** For DOT, by how much squared norms may exceed the bound of the graph's space. */
  private static final float NORM_TOLERANCE = 1.02f;

  /** How much of a graph there is. */
  public enum Extent {
    NOTHING,
    /** Only the codes, which rank the rows of selective filters. */
    CODES,
    LINKS
  }

  private final VectorStore store;
  private final Distance distance;
  private final GraphOptions options;
  private final AtomicLong changes = new AtomicLong();

  // Replaced under this object's lock.
  private volatile @Nullable GraphSearcher serving;
  private volatile @Nullable GraphBuild next;

  /** The size of the store when links were last measured to be useless; 0 if they never were. */
  private volatile long uselessAtSize;

  private volatile int measuredNodes;
  private volatile int measuredTombstones;

  /** No graph yet. */
  public ProximityIndex(VectorStore store, Distance distance, GraphOptions options) {
    this.store = store;
    this.distance = distance;
    this.options = options;
  }

  /** Whether codes can estimate the distances of the store's vectors. */
  public boolean usesCodes() {
    return IndexSpace.serves(distance)
        && store.dimension() >= MIN_CODED_DIMENSION
        && space().dimension() <= NibbleKernels.MAX_COMPONENTS;
  }

  private IndexSpace space() {
    return new IndexSpace(distance, store.dimension(), store.largestSquaredNorm());
  }

  /** See {@link GraphOptions#searchEffort}. */
  public int searchEffort() {
    return options.searchEffort();
  }

  /** Whether there is memory for a graph over all rows. */
  public boolean fitsBudget() {
    return store.size() < NodeKey.MAX_NODES / 2 && options.budget().allows(this, neededBytes());
  }

  private long neededBytes() {
    int codeInts = usesCodes() ? Codes.intsPerCode(CodeSpace.lengthFor(store.dimension())) : 0;
    return store.size()
        * (graph() instanceof Graph graph
            ? graph.nodeBytes()
            : Integer.BYTES * (codeInts + options.degree()));
  }

  private @Nullable Graph graph() {
    return serving instanceof GraphSearcher searcher ? searcher.graph() : null;
  }

  /** That of the graph that serves. */
  public Extent extent() {
    Graph graph = graph();
    return graph == null ? Extent.NOTHING : graph.hasLinks() ? Extent.LINKS : Extent.CODES;
  }

  private Extent useful(Extent wanted) {
    return wanted != Extent.LINKS || store.size() >= 2 * uselessAtSize
        ? wanted
        : usesCodes() ? Extent.CODES : Extent.NOTHING;
  }

  /** Whether as much as is useful of a wanted graph is built and measured. */
  public boolean isReady(Extent wanted) {
    return extent().compareTo(useful(wanted)) >= 0 && waiting(wanted) <= LINKED_AT_ONCE;
  }

  /** About the number of rows that a wanted graph has yet to link. */
  public long waiting(Extent wanted) {
    if (graph() instanceof Graph graph) {
      return Math.min(store.size(), graph.unlinked());
    }
    return useful(wanted) == Extent.NOTHING
        ? 0
        : Math.max(1, store.size() - (next instanceof GraphBuild build ? build.linked() : 0));
  }

  private @Nullable Effort effort(int accuracyPercent, double width) {
    return serving instanceof GraphSearcher searcher && !isOutgrown(searcher.graph())
        ? searcher.effort(accuracyPercent, width)
        : null;
  }

  /** Whether walks answer searches of an accuracy that have to look at this many nearest rows. */
  public boolean walks(int accuracyPercent, double rows) {
    return effort(accuracyPercent, rows) != null;
  }

  /** The measured recall of the walks for an accuracy, or NaN. */
  public double recall(int accuracyPercent) {
    return effort(accuracyPercent, HeldBackQueries.K) instanceof Effort effort
        ? effort.recall()
        : Double.NaN;
  }

  /** About the nodes that such a walk visits, or 0. */
  public int visits(int accuracyPercent) {
    return effort(accuracyPercent, HeldBackQueries.K) instanceof Effort effort
        ? (int) effort.cost()
        : 0;
  }

  /** Bytes on the heap. */
  public long memoryBytes() {
    return graphs().stream().mapToLong(Graph::heapBytes).sum();
  }

  /** See {@link VectorIndex#structureChanges}. */
  public long changes() {
    return changes.get();
  }

  private synchronized List<Graph> graphs() {
    List<Graph> graphs = new ArrayList<>();
    if (graph() instanceof Graph graph) {
      graphs.add(graph);
    }
    if (next instanceof GraphBuild build) {
      graphs.add(build.graph());
    }
    return graphs;
  }

  /** Takes rows that the store has just taken. */
  public void added(long[] rowIds, float[] values, int count) {
    try {
      for (Graph graph : graphs()) {
        for (int i = 0; i < count; i++) {
          graph.add(rowIds[i], values, i * store.dimension());
        }
      }
    } catch (DatabaseException e) {
      LOGGER.warn(
          "a proximity graph is dropped: {}", e.getMessage()); // The commit cannot be refused.
      drop();
    }
  }

  /** Notes that a row leaves the store. */
  public void removed(long rowId) {
    graphs().forEach(graph -> graph.remove(rowId));
  }

  /** Discards the graph. */
  public synchronized void drop() {
    serving = null;
    next = null;
    options.budget().reserve(this, 0);
  }

  /** Makes {@link #maintain} measure the graph again. */
  public void remeasure() {
    measuredNodes = 0;
  }

  /**
   * Does a bounded part of the work that is due.
   *
   * @param order gives most of the rows, so that near vectors follow each other if there are codes
   * @param treeCodes the codes that the tree scans for an accuracy in percent
   */
  public void maintain(Extent wanted, Supplier<long[]> order, IntToDoubleFunction treeCodes) {
    Extent extent = useful(wanted);
    if (extent == Extent.NOTHING) {
      drop();
      return;
    }
    options.budget().reserve(this, neededBytes());
    Graph current = graph();
    if (next == null && (current == null || extent().compareTo(extent) < 0 || isWornOut(current))) {
      begin(order.get(), extent);
    }
    if (current != null) {
      current.cacheOnHeap(options.budget().fitsHeap());
      changes.addAndGet(GraphBuild.extend(current, LINKED_AT_ONCE));
    }
    if (next instanceof GraphBuild build) {
      build.step();
      if (build.isDone()) {
        GraphBuild.extend(build.graph(), GraphSearcher.MAX_UNLINKED);
        publish(build.graph(), 0, treeCodes);
      }
    } else if (current != null && current.hasLinks() && current.unlinked() < LINKED_AT_ONCE) {
      Nodes nodes = current.nodes();
      long changed = (long) nodes.count() - measuredNodes + nodes.tombstones() - measuredTombstones;
      if (changed * REMEASURE_SHARE > nodes.count()) {
        publish(current, measuredNodes, treeCodes);
      }
    }
  }

  private boolean isWornOut(Graph graph) {
    int count = graph.nodes().count();
    return graph.nodes().tombstones() > count / TOMBSTONE_SHARE
        || graph.unlinked() > count / 2
        || graph.hasCodes() != usesCodes()
        || isOutgrown(graph);
  }

  private boolean isOutgrown(Graph graph) {
    return distance == Distance.DOT
        && store.largestSquaredNorm() > NORM_TOLERANCE * graph.space().squaredNormBound();
  }

  private void begin(long[] order, Extent extent) {
    if (order.length < 2) {
      return;
    }
    Nodes nodes = new Nodes();
    Arrays.stream(order).forEach(nodes::add);
    IndexSpace space = space();
    Graph graph =
        new Graph(
            store,
            options,
            space,
            usesCodes() ? CodeSpace.train(store, space, order) : null,
            nodes);
    synchronized (this) {
      next = new GraphBuild(graph, extent == Extent.LINKS);
    }
  }

  /** Measures a graph and lets it serve, unless too many of its nodes are unlinked. */
  private void publish(Graph graph, int firstRecent, IntToDoubleFunction treeCodes) {
    if (graph.unlinked() > GraphSearcher.MAX_UNLINKED) {
      return;
    }
    boolean measured = graph.hasLinks() && options.searchEffort() == 0;
    ReachCalibration calibration =
        measured ? ReachCalibration.measure(graph, firstRecent, treeCodes) : ReachCalibration.NONE;
    measuredNodes = graph.links().count();
    measuredTombstones = graph.nodes().tombstones();
    if (measured && !calibration.isUseful()) {
      uselessAtSize = store.size();
      graph.dropLinks();
    }
    synchronized (this) {
      if (graphs().contains(graph)) {
        serving = new GraphSearcher(graph, calibration);
        next = null;
        changes.addAndGet(store.size());
      }
    }
  }

  /**
   * The nearest rows for a goal that has none yet, or null if the index should find them in another
   * way.
   *
   * @param treeCodes the codes that the tree scans to look at this many nearest rows
   */
  public @Nullable VectorMatches nearest(
      SearchGoal goal, SearchTarget target, DoubleUnaryOperator treeCodes) {
    return goal.nearest().limit() > 0
            && serving instanceof GraphSearcher searcher
            && !isOutgrown(searcher.graph())
        ? searcher.nearest(goal, target, treeCodes)
        : null;
  }

  /** Writes the graph that serves, if there is one. */
  public void save(StructureWriter out) throws IOException {
    GraphSearcher saved = serving;
    out.writeLong(uselessAtSize);
    out.writeInt(saved == null ? 0 : 1);
    if (saved != null) {
      out.writeInts(new int[] {measuredNodes, measuredTombstones}, 2);
      saved.calibration().write(out);
      saved.graph().save(out);
    }
  }

  /** Reads what was saved, after the store has got its rows. */
  public void restore(StructureReader in) {
    uselessAtSize = in.readLong();
    if (in.readInt(0, 1) == 1) {
      measuredNodes = in.readInt(0, NodeKey.MAX_NODES);
      measuredTombstones = in.readInt(0, NodeKey.MAX_NODES);
      ReachCalibration calibration = ReachCalibration.read(in);
      serve(Graph.read(in, store, distance, options), calibration);
    }
  }

  /** See {@link VectorIndex#importGraph}. */
  public void importHnsw(StructureReader in) {
    serve(HnswImport.read(in, store, space(), options), ReachCalibration.ASSUMED);
  }

  private synchronized void serve(Graph graph, ReachCalibration calibration) {
    graph.catchUp();
    serving = new GraphSearcher(graph, calibration);
    changes.incrementAndGet(); // There is a structure now.
  }
}
