package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.FreshSlots;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.IndexUpkeep;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorMemory;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The HNSW index.
 *
 * <ol>
 *   <li>{@link #add} puts vectors into the store and on a fresh list, which every search ranks
 *       exactly; {@link #maintain} makes them nodes of the graph, a bounded number at a time.
 *   <li>{@link #remove} empties a slot: the row is gone for searches, the node still leads on. Once
 *       an eighth of the nodes is removed, {@code maintain} repairs the links around them and frees
 *       the slots.
 *   <li>A search walks the graph with an effort that was measured on the index's own vectors, or
 *       with {@code ef_search}. When a filter accepts few of the rows met, it walks again with an
 *       effort that is larger in proportion; when that comes near a scan, it scans.
 * </ol>
 *
 * <p>Searches never block. {@link IndexUpkeep}'s lock guards the graph's writer, {@code writeLock},
 * taken inside, the store and the fresh list.
 */
public final class HnswIndex implements VectorIndex {
  /** Vectors up to which every search is exact. */
  private static final int EXACT_UP_TO = 1024;

  /** Nodes that one call of {@link #maintain} adds, so that other indexes get their turn. */
  private static final int INSERTS_AT_ONCE = 1024;

  /** Effort, as a share of the vectors, from which on a scan is cheaper than a walk. */
  private static final int SCAN_FROM_SHARE = 64;

  private static final int REPAIR_SHARE = 8;

  /** Nodes that are remembered to tell how searches for the latest fare. */
  private static final int RECENT_NODES = 1024;

  private final Distance distance;
  private final HnswOptions options;
  private final VectorStore store;

  // Written under the graph's lock; replaced only while a restore fails.
  private volatile LinkGraph graph;
  private GraphBuilder builder;

  private final IndexUpkeep upkeep;
  private final ReentrantLock writeLock = new ReentrantLock();
  private final ConcurrentLinkedQueue<GraphWalk> walks = new ConcurrentLinkedQueue<>();

  // Guarded by the graph's lock.
  private final BitSet nodes = new BitSet();
  private final BitSet removed = new BitSet();
  private final int[] recent = new int[RECENT_NODES];
  private long inserted;

  private volatile FreshSlots fresh = FreshSlots.none();
  private volatile EffortCalibration calibration = EffortCalibration.assumed();

  /** An empty index. */
  public HnswIndex(int dimension, Distance distance, HnswOptions options, VectorMemory memory) {
    this.distance = distance;
    this.options = options;
    this.store = new VectorStore(dimension, memory);
    this.upkeep = new IndexUpkeep(store, this::removeNow);
    this.graph = new LinkGraph(options.links());
    this.builder = new GraphBuilder(store, graph, distance, options);
  }

  @Override
  public int dimension() {
    return store.dimension();
  }

  @Override
  public Distance distance() {
    return distance;
  }

  @Override
  public long size() {
    return upkeep.size();
  }

  @Override
  public long memoryBytes() {
    return store.memoryBytes() + graph.memoryBytes() + fresh.memoryBytes();
  }

  @Override
  public VectorIndexStatus status(int accuracyPercent) {
    long size = size();
    if (accuracyPercent >= 100 || size <= EXACT_UP_TO) {
      return VectorIndexStatus.exact(size);
    }
    EffortCalibration measured = calibration;
    boolean byHand = options.searchEffort() > 0;
    double recall = byHand ? Double.NaN : measured.recall(accuracyPercent);
    int effort =
        byHand ? options.searchEffort() : measured.effort(accuracyPercent, HeldBackQueries.K);
    long waiting = fresh.live();
    VectorIndexStatus.State state =
        waiting > INSERTS_AT_ONCE
            ? VectorIndexStatus.State.BUILDING
            : measured.isAssumed()
                ? VectorIndexStatus.State.MEASURING
                : VectorIndexStatus.State.READY;
    return new VectorIndexStatus(
        state, size - waiting, recall, effort == EffortCalibration.SCAN ? 0 : effort);
  }

  @Override
  public void add(long[] rowIds, float[] values, int count) {
    writeLock.lock();
    try {
      int[] slots = new int[count];
      for (int i = 0; i < count; i++) {
        slots[i] = store.add(rowIds[i], values, i * store.dimension());
      }
      fresh = fresh.with(slots);
    } finally {
      writeLock.unlock();
    }
  }

  /**
   * While the graph is being changed the removal is noted, and made up for by {@link #maintain}.
   */
  @Override
  public void remove(long rowId) {
    upkeep.remove(rowId);
  }

  private void removeNow(long rowId, int slot) {
    writeLock.lock();
    try {
      if (nodes.get(slot)) {
        store.retire(rowId, slot);
        removed.set(slot);
        upkeep.changed(1);
      } else {
        fresh = fresh.retire(rowId, slot, store);
      }
    } finally {
      writeLock.unlock();
    }
  }

  /** A graph needs no training, so only the effort of its searches is measured again. */
  @Override
  public void retrain() {
    upkeep.lock();
    try {
      upkeep.rebuilt(0);
    } finally {
      upkeep.unlock();
    }
  }

  @Override
  public void maintain() {
    int @Nullable [] measured = null;
    upkeep.lock();
    try {
      if (store.size() <= EXACT_UP_TO && graph.entry().slot() == LinkGraph.NONE) {
        return;
      }
      if (removed.cardinality() * REPAIR_SHARE > nodes.cardinality()) {
        repair();
      }
      insertFresh();
      boolean settled = fresh.count() == 0;
      if (settled && upkeep.takeMeasurementDue(nodes.cardinality())) {
        measured = Arrays.copyOf(recent, (int) Math.min(inserted, recent.length));
      }
    } finally {
      upkeep.unlock();
    }
    if (measured != null) {
      // It walks the graph as searches do: nobody waits for it.
      calibrate(measured);
    }
  }

  /** The graph's lock keeps the slots from being removed meanwhile; each becomes a node first. */
  private void insertFresh() {
    FreshSlots current = fresh;
    int drained = Math.min(current.count(), INSERTS_AT_ONCE);
    int[] slots = current.liveAmongFirst(drained, store);
    for (int slot : slots) {
      builder.insert(slot);
      nodes.set(slot);
      recent[(int) (inserted++ % recent.length)] = slot;
    }
    upkeep.changed(slots.length);
    writeLock.lock();
    try {
      fresh = fresh.withoutFirst(drained, store);
    } finally {
      writeLock.unlock();
    }
  }

  private void repair() {
    BitSet gone = (BitSet) removed.clone();
    builder.repair(nodes, gone);
    writeLock.lock();
    try {
      for (int slot = gone.nextSetBit(0); slot >= 0; slot = gone.nextSetBit(slot + 1)) {
        store.free(slot);
      }
    } finally {
      writeLock.unlock();
    }
    removed.clear();
  }

  /** Measures with vectors of the index itself, each walked around as if it were not there. */
  private void calibrate(int[] latest) {
    SplittableRandom random = new SplittableRandom(latest.length);
    int end = store.end();
    int wanted = HeldBackQueries.wanted(store);
    HeldBackQueries all = queries(wanted, () -> random.nextInt(end));
    HeldBackQueries last =
        queries(latest.length == 0 ? 0 : wanted, () -> latest[random.nextInt(latest.length)]);
    calibration = new EffortCalibrator(all, last, store.size(), this::measuredSearch).measure();
  }

  private HeldBackQueries queries(int wanted, IntSupplier slots) {
    return HeldBackQueries.draw(store, distance, 1, wanted, slots);
  }

  /** The fresh list is left out: the measurement is of the graph. */
  private HeldBackQueries.Search measuredSearch(int nodes, LongAdder ranked) {
    WalkEffort effort = WalkEffort.of(nodes, HeldBackQueries.K, distance);
    return (query, filter, rows) ->
        ranked.add(
            walk(query.ranking(), effort, filter, rows, FreshSlots.none(), query.slot()).ranked());
  }

  @Override
  public long structureChanges() {
    return upkeep.allChanges();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    upkeep.lock();
    try {
      calibration.write(out);
      SavedGraph.write(out, store, graph, nodes);
    } finally {
      upkeep.unlock();
    }
  }

  @Override
  public void restore(StructureReader in, Runnable rows) {
    upkeep.lock();
    try {
      rows.run();
      EffortCalibration measured = EffortCalibration.read(in);
      SavedGraph.read(in, store, graph, nodes, removed);
      if (!removed.isEmpty()) {
        repair();
      }
      calibration = measured;
      upkeep.changed(1); // There is a structure now.
      fresh = FreshSlots.none().with(slotsOutsideOfTheGraph());
    } catch (DatabaseException e) {
      graph = new LinkGraph(options.links());
      builder = new GraphBuilder(store, graph, distance, options);
      nodes.clear();
      removed.stream().forEach(store::free);
      removed.clear();
      throw e;
    } finally {
      upkeep.unlock();
    }
  }

  private int[] slotsOutsideOfTheGraph() {
    return IntStream.range(0, store.end())
        .filter(slot -> store.rowId(slot) != VectorStore.EMPTY && !nodes.get(slot))
        .toArray();
  }

  /** Vectors that are not yet nodes. */
  int freshCount() {
    return fresh.count();
  }

  /**
   * What a walk has met.
   *
   * @param acceptedShare share of the rows met that the filter accepted
   * @param ranked vectors ranked
   */
  private record Walked(double acceptedShare, long ranked) {}

  /** Ranks what is fresh and walks the graph. */
  private Walked walk(
      Ranking ranking,
      WalkEffort effort,
      RowFilter filter,
      NearestRows rows,
      FreshSlots unlinked,
      int avoided) {
    GraphWalk walk = walks.poll();
    if (walk == null) {
      walk = new GraphWalk(store, graph);
    }
    walk.begin();
    walk.collect(unlinked.slots(), unlinked.from(), unlinked.to(), ranking, filter, rows);
    LinkGraph.Entry entry = graph.entry();
    if (avoided != LinkGraph.NONE) {
      walk.avoid(avoided);
    }
    if (entry.slot() != LinkGraph.NONE) {
      walk.descend(ranking, entry, 0, effort.above());
      walk.search(ranking, 0, effort, filter, rows);
    }
    Walked walked = new Walked(walk.acceptedShare(), walk.ranked());
    walks.offer(walk);
    return walked;
  }

  @Override
  public boolean holds(long rowId) {
    return store.find(rowId) >= 0;
  }

  @Override
  public VectorMatches nearest(float[] query, int k, int accuracyPercent, RowFilter filter) {
    store.checkDimension(query);
    Ranking ranking = new Ranking(distance, query);
    long size = store.size();
    boolean directionless =
        ranking.squaredNorm() == 0 && (distance == Distance.COSINE || distance == Distance.ANGULAR);
    if (accuracyPercent >= 100 || size <= EXACT_UP_TO || k * 4L >= size || directionless) {
      return store.nearest(ranking, k, filter);
    }
    // Taken before the walk: what becomes a node meanwhile is found here.
    FreshSlots unlinked = fresh;
    WalkEffort usual =
        options.searchEffort() > 0
            ? WalkEffort.plain(Math.max(k, options.searchEffort()))
            : WalkEffort.of(calibration.effort(accuracyPercent, k), k, distance);
    int effort = usual.nodes();
    long ranked = unlinked.count();
    for (boolean first = true; effort < size / SCAN_FROM_SHARE; first = false) {
      NearestRows rows = new NearestRows(k);
      Walked walked =
          walk(ranking, usual.withNodes(effort), filter, rows, unlinked, LinkGraph.NONE);
      ranked += walked.ranked();
      long wider = (long) Math.min(size, effort / walked.acceptedShare());
      if (rows.size() == k && (!first || wider < 2L * effort)) {
        return rows.drain(ranking, ranked, ranked);
      }
      effort = (int) Math.max(first ? wider : 4L * effort, 2L * effort);
    }
    return store.nearest(ranking, k, filter);
  }

  @Override
  public VectorMatches nearestAmong(
      float[] query, int k, long[] rowIds, int count, RowFilter filter) {
    store.checkDimension(query);
    return store.nearestAmong(new Ranking(distance, query), k, rowIds, count, filter);
  }

  @Override
  public VectorMatches within(float[] query, double radius, RowFilter filter) {
    store.checkDimension(query);
    return store.within(new Ranking(distance, query), radius, filter);
  }

  @Override
  public Accelerator accelerator() {
    return store.accelerator();
  }

  @Override
  public void close() {
    store.accelerator().close();
    walks.clear();
  }
}
