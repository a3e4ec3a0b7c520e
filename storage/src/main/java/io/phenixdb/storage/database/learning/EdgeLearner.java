package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.RowLockMode;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.learned.EdgeCounts;
import io.phenixdb.storage.table.search.CountKey;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Counts the uses of edges: those that sessions report in transactions of its own, and stated ones
 * in the caller's. Thread-safe.
 *
 * <ol>
 *   <li>About every second the readings are taken, and their neighbours are prefetched.
 *   <li>Every 10 seconds their uses are written, and shortcuts are inserted.
 *   <li>Every hour a {@link Sweep} deletes what has decayed.
 * </ol>
 *
 * <p>The readings that wait are bounded, so a very busy database is sampled. The learner never
 * waits for a lock.
 */
public final class EdgeLearner implements EdgeLearning {
  /** How long it is gathered before it is written. */
  private static final long TURN_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private static final long SWEEP_MILLIS = TimeUnit.HOURS.toMillis(1);

  /** Readings between two steps; more are dropped. */
  private static final int MAX_READINGS = 1 << 15;

  private final Supplier<Catalog> catalog;
  private final Transactions transactions;
  private final Clock clock;
  private final boolean takesReads;
  private final BlockingQueue<Reading> readings = new LinkedBlockingQueue<>(MAX_READINGS);
  private final Map<Long, List<PendingUses>> pendingOfGraph = new HashMap<>();
  private long lastTurnMillis;
  private long lastSweepMillis;

  /** Begins transactions whose reads are not recorded. */
  @FunctionalInterface
  public interface Transactions {
    Transaction begin(boolean readOnly);
  }

  /**
   * A learner.
   *
   * @param catalog gives the latest committed one
   */
  public EdgeLearner(
      Supplier<Catalog> catalog, Transactions transactions, Clock clock, boolean takesReads) {
    this.catalog = catalog;
    this.transactions = transactions;
    this.clock = clock;
    this.takesReads = takesReads;
    this.lastTurnMillis = clock.millis();
  }

  @Override
  public boolean takesReads() {
    return takesReads;
  }

  @Override
  public void offer(Reading reading) {
    var _ = readings.offer(reading);
  }

  /**
   * Does what is due; to be called about every second.
   *
   * @param leads whether this node is the one that sweeps
   */
  public synchronized void run(boolean leads) {
    if (clock.millis() - lastTurnMillis >= TURN_MILLIS) {
      learn(leads);
    } else {
      gather();
    }
  }

  /** Drops the readings, on a node that cannot write. */
  public void discard() {
    readings.clear();
  }

  /**
   * Learns from everything that was read so far.
   *
   * @return how many edges were strengthened
   */
  public synchronized long learn(boolean leads) {
    gather();
    lastTurnMillis = clock.millis();
    long strengthened = 0;
    for (List<PendingUses> tables : pendingOfGraph.values()) {
      strengthened += tables.stream().mapToLong(uses -> uses.write(lastTurnMillis)).sum();
    }
    if (leads && lastTurnMillis - lastSweepMillis >= SWEEP_MILLIS) {
      sweep();
    }
    return strengthened;
  }

  /** Deletes the counts that have decayed or lost their edge, and prunes shortcuts. */
  public synchronized void sweep() {
    lastSweepMillis = clock.millis();
    for (PropertyGraphDefinition graph : learningGraphs()) {
      for (int i = 0; i < graph.edgeTables().size(); i++) {
        if (graph.edgeTables().get(i).isLearned()) {
          new Sweep(new LearnerWrites(transactions, graph, i), lastSweepMillis).run();
        }
      }
    }
  }

  private List<PropertyGraphDefinition> learningGraphs() {
    return catalog.get().graphs().values().stream()
        .filter(PropertyGraphDefinition::learns)
        .toList();
  }

  private void gather() {
    List<Reading> taken = new ArrayList<>();
    readings.drainTo(taken);
    List<PropertyGraphDefinition> graphs = learningGraphs();
    pendingOfGraph.keySet().retainAll(graphs.stream().map(PropertyGraphDefinition::id).toList());
    for (PropertyGraphDefinition graph : graphs) {
      List<Reading> own = taken.stream().filter(each -> each.graphId() == graph.id()).toList();
      if (!own.isEmpty()) {
        List<PendingUses> tables = pendingOfGraph.computeIfAbsent(graph.id(), _ -> pending(graph));
        for (Reading reading : own) {
          reading
              .edges()
              .forEach(edge -> tables.get(edge.edgeTable()).add(edge, reading.atMillis()));
          reading.missing().forEach(edge -> tables.get(edge.edgeTable()).add(edge));
        }
        prefetch(graph, own);
      }
    }
  }

  private List<PendingUses> pending(PropertyGraphDefinition graph) {
    return IntStream.range(0, graph.edgeTables().size())
        .mapToObj(i -> new PendingUses(new LearnerWrites(transactions, graph, i)))
        .toList();
  }

  private void prefetch(PropertyGraphDefinition graph, List<Reading> read) {
    try (Transaction transaction = transactions.begin(true)) {
      if (graph.equals(transaction.catalog().graph(graph.name()))
          && NeighbourPrefetch.canHelp(transaction, graph)) {
        read.reversed().forEach(new NeighbourPrefetch(transaction, graph)::around);
      }
      transaction.commit();
    }
  }

  @Override
  public void reinforce(
      Transaction transaction, EdgeEnd edges, long[] rowIds, double amount, long atMillis) {
    EdgeCounts counts = new EdgeCounts(transaction, edges.graph(), edges.edgeTable());
    for (long rowId : rowIds) {
      if (!transaction.lockRow(counts.edges(), rowId, RowLockMode.KEY_SHARE, true)) {
        throw new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "another transaction has deleted the edge; run the transaction again");
      }
    }
    counts.change(rowIds, (_, before) -> before.used(amount, atMillis));
  }

  @Override
  public void forget(Transaction transaction, EdgeEnd edges, long[] rowIds, boolean halfLives) {
    EdgeCounts counts = new EdgeCounts(transaction, edges.graph(), edges.edgeTable());
    if (halfLives) {
      LearnedEdges learned = transaction.read(edges.graph()).learnedEdges(edges.edgeTable(), 0);
      counts.remove(
          Arrays.stream(learned.tenants(rowIds)).mapToObj(CountKey::ofHalfLives).toList());
    }
    EdgeUse[] uses = counts.of(rowIds);
    long[] shortcuts =
        IntStream.range(0, uses.length)
            .filter(i -> uses[i].isShortcut())
            .mapToLong(i -> rowIds[i])
            .toArray();
    counts.forget(rowIds);
    Shortcuts.delete(transaction, counts.edges(), shortcuts);
  }

  @Override
  public List<byte[]> export(Transaction transaction, EdgeEnd edges) {
    return CountsFormat.write(new EdgeCounts(transaction, edges.graph(), edges.edgeTable()));
  }

  @Override
  public void restore(Transaction transaction, EdgeEnd edges, byte[] piece) {
    new EdgeCounts(transaction, edges.graph(), edges.edgeTable()).put(CountsFormat.read(piece));
  }
}
