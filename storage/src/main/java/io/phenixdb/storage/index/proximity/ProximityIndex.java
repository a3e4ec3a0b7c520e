package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.NibbleKernels;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An optional proximity graph over the vectors of an index. It answers a search only if it is
 * built, is current, and was measured to be cheaper than the index's tree. Otherwise the caller
 * searches the tree, so the graph can be dropped at any time.
 *
 * <p>Added rows wait in a backlog, which searches rank exactly, until {@link #maintain} links them.
 * The node of a removed row stays as a tombstone that walks pass through. The graph is rebuilt when
 * a fifth of its nodes are tombstones.
 *
 * <p>Thread-safe. One thread at a time calls {@link #maintain}; searches and writers never wait for
 * its work.
 */
public final class ProximityIndex {
  /** Below this, ranking a vector exactly costs little more than estimating its distance. */
  private static final int MIN_DIMENSION = 192;

  /** Searches for more rows, or under filters that accept less, are left to the tree. */
  private static final int MAX_ROWS = 100;

  private static final double MIN_ACCEPTED = 0.9;

  /** The rows of the backlog that a search ranks beyond those that the tree's search would. */
  private static final int MAX_EXTRA_BACKLOG = 128;

  private static final int LINKED_AT_ONCE = 4_096;
  private static final int TOMBSTONE_SHARE = 5;
  private static final int REMEASURE_SHARE = 10;
  private static final int POOLED = 32;

  /** What a search sees. The calibration is null until the graph is built and measured. */
  private record Version(
      Graph graph,
      int[] entries,
      Backlog backlog,
      @Nullable ReachCalibration calibration,
      Queue<GraphSearch> pool) {
    Version with(Backlog rows) {
      return new Version(graph, entries, rows, calibration, pool);
    }
  }

  private final VectorStore store;
  private final Distance distance;
  private final GraphBudget budget;
  private final AtomicLong removed = new AtomicLong();

  /** Replaced under this object's lock. */
  private volatile @Nullable Version version;

  /** Rows that are added while {@link #begin} runs; guarded by this object's lock. */
  private @Nullable Backlog early;

  /** The size of the store when a graph was last measured to be useless; 0 if none was. */
  private volatile long uselessAtSize;

  // Confined to the maintaining thread.
  private int measuredNodes;
  private long measuredRemoved;

  /** No graph yet. */
  public ProximityIndex(VectorStore store, Distance distance, GraphBudget budget) {
    this.budget = budget;
    this.store = store;
    this.distance = distance;
  }

  /**
   * Whether a graph can serve the store's vectors, fits the budget, and has not recently proved
   * useless.
   */
  public boolean isPossible() {
    int dimension = store.dimension();
    return distance != Distance.DOT
        && dimension >= MIN_DIMENSION
        && dimension <= NibbleKernels.MAX_COMPONENTS
        && store.size() >= 2 * uselessAtSize
        && store.holdsAllVectors()
        && budget.allows(this, neededBytes());
  }

  private long neededBytes() {
    return Math.max(memoryBytes(), store.size() * Nodes.maxBytesPerNode(store.dimension()));
  }

  /** Whether there is a graph, finished or not. */
  public boolean exists() {
    return version != null;
  }

  /** Whether there is a graph that is built and measured. */
  public boolean isReady() {
    Version current = version;
    return current != null && current.calibration != null;
  }

  /** The measured recall of the graph's searches of an accuracy, or NaN if the tree serves them. */
  public double recall(int accuracyPercent) {
    ReachCalibration.Level level = level(version, accuracyPercent);
    return level == null ? Double.NaN : level.recall();
  }

  private static ReachCalibration.@Nullable Level level(@Nullable Version of, int accuracyPercent) {
    return of == null || of.calibration == null ? null : of.calibration.level(accuracyPercent);
  }

  /** Bytes of memory. */
  public long memoryBytes() {
    Version current = version;
    return current == null
        ? 0
        : current.graph.nodes().memoryBytes() + current.backlog.memoryBytes();
  }

  /** Notes rows that the store has just taken; {@code rowIds} may be longer than {@code slots}. */
  public synchronized void added(int[] slots, long[] rowIds) {
    Version current = version;
    if (early != null) {
      early = early.with(slots, rowIds);
    } else if (current != null) {
      // Writers that outrun the graph this far are served by a new one later.
      boolean hopeless = current.backlog.count() > store.size();
      version = hopeless ? null : current.with(current.backlog.with(slots, rowIds));
    }
  }

  /** Notes that a row has left the store. */
  public void removed() {
    removed.incrementAndGet();
  }

  /** Discards the graph. */
  public synchronized void drop() {
    version = null;
    budget.reserve(this, 0);
  }

  /**
   * Begins a graph over all rows of the store. Only the maintaining thread calls it.
   *
   * @param order slots in an order in which near vectors follow each other; it may omit some
   */
  public void begin(int[] order) {
    synchronized (this) {
      version = null;
      early = Backlog.EMPTY;
    }
    removed.set(0);
    measuredNodes = 0;
    measuredRemoved = 0;
    Graph graph = null;
    try {
      graph = new Graph(store, distance, allRows(order));
    } finally {
      synchronized (this) {
        if (graph != null && early != null) {
          version = new Version(graph, new int[0], early, null, new ArrayBlockingQueue<>(POOLED));
        }
        early = null;
      }
    }
  }

  private Backlog allRows(int[] order) {
    BitSet rest = new BitSet();
    rest.set(0, store.end());
    Arrays.stream(order).forEach(rest::clear);
    int[] slots = IntStream.concat(Arrays.stream(order), rest.stream()).toArray();
    return Backlog.EMPTY.with(slots, Arrays.stream(slots).mapToLong(store::rowId).toArray());
  }

  /**
   * Does a bounded part of the work that is due.
   *
   * @param treeCodes the codes that the tree scans for an accuracy in percent
   */
  public void maintain(IntToDoubleFunction treeCodes) {
    Version current = version;
    if (current == null) {
      return;
    }
    budget.reserve(this, neededBytes());
    Graph graph = current.graph;
    if (!graph.isBuilt()) {
      graph.build(LINKED_AT_ONCE);
      return;
    }
    int linked = Math.min(current.backlog.count(), LINKED_AT_ONCE);
    if (linked > 0) {
      graph.extend(current.backlog, linked);
      publish(graph, linked, current.calibration);
    }
    int nodes = graph.nodes().count();
    long changes = nodes - measuredNodes + removed.get() - measuredRemoved;
    if (nodes == 0 || removed.get() * TOMBSTONE_SHARE > nodes) {
      drop();
    } else if (changes * REMEASURE_SHARE > nodes && linked < LINKED_AT_ONCE) {
      measure(graph, treeCodes);
    }
  }

  private void measure(Graph graph, IntToDoubleFunction treeCodes) {
    measuredRemoved = removed.get();
    ReachCalibration measured =
        ReachCalibration.measure(store, distance, graph, measuredNodes, treeCodes);
    measuredNodes = graph.nodes().count();
    if (measured.isUseful()) {
      publish(graph, 0, measured);
    } else {
      uselessAtSize = store.size();
      drop();
    }
  }

  private synchronized void publish(
      Graph graph, int linked, @Nullable ReachCalibration calibration) {
    Version current = version;
    if (current != null) {
      Backlog rest = current.backlog.withoutFirst(linked);
      version = new Version(graph, graph.entries(), rest, calibration, current.pool);
    }
  }

  /**
   * The k nearest rows that a filter accepts, or null if the tree should answer.
   *
   * @param unindexed the vectors that the tree's search would have to rank exactly
   */
  public @Nullable VectorMatches nearest(
      Ranking ranking, int k, int accuracyPercent, RowFilter filter, int unindexed) {
    Version current = version;
    ReachCalibration.Level level = level(current, accuracyPercent);
    if (current == null
        || level == null
        || k > MAX_ROWS
        || filter.share() < MIN_ACCEPTED
        || current.backlog.count() > unindexed + MAX_EXTRA_BACKLOG) {
      return null;
    }
    GraphSearch search =
        Objects.requireNonNullElseGet(current.pool.poll(), current.graph::newSearch);
    NearestRows nearest = new NearestRows(k);
    VectorMatches matches = null;
    search.walk(ranking, k, current.entries, level.reach(), Nodes.NONE);
    if (search.rankCandidates(ranking, filter, nearest)) {
      search.rankBacklog(current.backlog, ranking, filter, nearest);
      matches =
          nearest.drain(ranking, search.estimated() + current.backlog.count(), search.ranked());
    }
    current.pool.offer(search);
    return matches;
  }
}
