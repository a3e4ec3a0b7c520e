package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.proximity.ProximityIndex.Extent;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A proximity graph without a tree, for vectors that no tree can partition. An exact scan answers
 * what the graph declines.
 */
public final class GraphOnlyIndex implements VectorIndex {
  private final Distance distance;
  private final VectorStore store;
  private final ProximityIndex graph;

  /** Whether a mapped page was damaged. Searches are exact until the graph is rebuilt. */
  private volatile boolean damaged;

  /** An empty index. */
  public GraphOnlyIndex(
      int dimension, Distance distance, GraphOptions options, Accelerators accelerators) {
    this.distance = distance;
    this.store = new VectorStore(dimension, accelerators);
    this.graph = new ProximityIndex(store, distance, options);
  }

  @Override
  public VectorStore store() {
    return store;
  }

  @Override
  public Distance distance() {
    return distance;
  }

  @Override
  public long size() {
    return store.size();
  }

  @Override
  public long memoryBytes() {
    return store.memoryBytes() + graph.memoryBytes();
  }

  private Extent wanted() {
    return size() > EXACT_UP_TO && graph.fitsBudget() ? Extent.LINKS : Extent.NOTHING;
  }

  @Override
  public VectorIndexStatus status(int accuracyPercent) {
    Extent wanted = wanted();
    boolean ready = graph.isReady(wanted);
    if (accuracyPercent >= 100 || (ready && !graph.walks(accuracyPercent, HeldBackQueries.K))) {
      return VectorIndexStatus.exact(size());
    }
    return new VectorIndexStatus(
        ready ? VectorIndexStatus.State.READY : VectorIndexStatus.State.BUILDING,
        size() - graph.waiting(wanted),
        graph.recall(accuracyPercent),
        graph.searchEffort() > 0 ? graph.searchEffort() : graph.visits(accuracyPercent));
  }

  @Override
  public void add(long[] rowIds, float[] values, int count) {
    for (int i = 0; i < count; i++) {
      store.add(rowIds[i], values, i * dimension());
    }
    graph.added(rowIds, values, count);
  }

  @Override
  public void remove(long rowId) {
    int slot = store.find(rowId);
    if (slot >= 0) {
      store.remove(rowId, slot);
      graph.removed(rowId);
    }
  }

  @Override
  public void maintain() {
    if (damaged) {
      graph.drop();
      damaged = false;
    }
    // A scan reads a vector in about half the time of a walk.
    graph.maintain(
        wanted(),
        () -> store.rowIds().toArray(),
        _ -> size() * ReachCalibration.ESTIMATE_COST / 2.0);
  }

  @Override
  public void retrain() {
    graph.remeasure();
  }

  @Override
  public VectorMatches nearest(float[] query, int k, SearchTarget target, RowFilter filter) {
    Ranking ranking = ranking(query);
    VectorMatches found = walk(SearchGoal.of(ranking, filter, new NearestRows(k)), target);
    return found != null ? found : store.nearest(ranking, k, filter);
  }

  @Override
  public @Nullable VectorMatches nearestAsking(
      float[] query, int k, SearchTarget target, RowFilter filter, BatchFilter asked) {
    return walk(SearchGoal.asking(ranking(query), filter, asked, k, size()), target);
  }

  private @Nullable VectorMatches walk(SearchGoal goal, SearchTarget target) {
    VectorMatches found =
        needsAll(goal.ranking(), goal.nearest().limit(), target.accuracyPercent())
            ? null
            : graph.nearest(goal, target, _ -> 0);
    return damaged ? null : found;
  }

  @Override
  public long structureChanges() {
    return graph.changes();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    out.observePages(() -> {}, () -> damaged = true);
    graph.save(out);
    if (damaged) {
      throw new IOException("it is being rebuilt");
    }
  }

  @Override
  public void restore(StructureReader in, Runnable rows) {
    rows.run();
    in.mapPages(() -> damaged = true);
    graph.restore(in);
  }

  @Override
  public void importGraph(StructureReader in) {
    graph.importHnsw(in);
  }

  @Override
  public void close() {
    store.accelerator().close();
    graph.drop();
  }
}
