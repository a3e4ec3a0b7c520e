package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.database.learning.UsedEdges.Edge;
import io.phenixdb.storage.database.learning.UsedEdges.Use;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.search.LearnedRows;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import java.time.Clock;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Learns from what transactions read how likely edges are to lead on. Thread-safe.
 *
 * <ol>
 *   <li>About every second the reads are taken, and the edges found that led from one to the next.
 *       An open snapshot keeps the row versions that were read until then.
 *   <li>Every 10 seconds their uses are counted, in one small transaction a graph.
 *   <li>Every hour it deletes the counts that have decayed, which readers skip until then, and
 *       those of vertices that are gone.
 * </ol>
 *
 * <p>Each step examines a bounded number of events and edges, so a busy database is sampled.
 */
public final class EdgeLearner implements AutoCloseable {
  /** How long it is gathered before it is written. */
  private static final long TURN_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private static final long SWEEP_MILLIS = TimeUnit.HOURS.toMillis(1);

  /** Events between two steps; more are dropped. */
  private static final int MAX_EVENTS = 4096;

  private static final int MAX_FORGOTTEN = 1 << 16;

  private final Supplier<Catalog> catalog;
  private final Transactions transactions;
  private final Clock clock;
  private final AccessRecorder reads;
  private final Map<Long, UsedEdges> usedOfGraph = new LinkedHashMap<>();
  private @Nullable Transaction keeper;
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
  public EdgeLearner(Supplier<Catalog> catalog, Transactions transactions, Clock clock) {
    this.catalog = catalog;
    this.transactions = transactions;
    this.clock = clock;
    this.reads = newRecorder(clock);
    this.lastTurnMillis = clock.millis();
  }

  /** A recorder with room for the events of one step. */
  public static AccessRecorder newRecorder(Clock clock) {
    return new AccessRecorder(clock, MAX_EVENTS);
  }

  /** Where transactions record what they read. */
  public AccessRecorder reads() {
    return reads;
  }

  /** Does what is due; to be called about every second. */
  public synchronized void run() {
    gather();
    if (clock.millis() - lastTurnMillis >= TURN_MILLIS) {
      learn();
    }
  }

  /**
   * Learns from everything that was read so far.
   *
   * @return how many edges were strengthened
   */
  public synchronized long learn() {
    gather();
    lastTurnMillis = clock.millis();
    long strengthened = 0;
    for (UsedEdges used : usedOfGraph.values()) {
      strengthened += strengthen(used);
    }
    if (lastTurnMillis - lastSweepMillis >= SWEEP_MILLIS) {
      lastSweepMillis = lastTurnMillis;
      learnedGraphs(catalog.get()).forEach(this::forget);
    }
    return strengthened;
  }

  /** Deletes at once all counts that have decayed or lost a vertex, and releases its snapshot. */
  public synchronized void sweep() {
    var _ = learn();
    for (PropertyGraphDefinition graph : catalog.get().graphs().values()) {
      while (forget(graph) >= MAX_FORGOTTEN) {
        close();
      }
    }
    close();
  }

  private static List<PropertyGraphDefinition> learnedGraphs(Catalog catalog) {
    return catalog.graphs().values().stream().filter(graph -> graph.learnsIn(catalog)).toList();
  }

  /** Finds the edges that were used since the last time. */
  private void gather() {
    List<AccessEvent> events = reads.take();
    if (learnedGraphs(catalog.get()).isEmpty()) {
      usedOfGraph.clear();
      close();
      return;
    }
    Transaction now = transactions.begin(true);
    try {
      Transaction before = keeper;
      long since = before == null ? now.snapshotTimestamp() : before.snapshotTimestamp();
      List<PropertyGraphDefinition> graphs = learnedGraphs(now.catalog());
      usedOfGraph.values().removeIf(used -> !graphs.contains(used.definition()));
      for (PropertyGraphDefinition graph :
          events.isEmpty() ? List.<PropertyGraphDefinition>of() : graphs) {
        gather(graph, events, now, since);
      }
    } finally {
      close();
      keeper = now;
    }
  }

  private void gather(
      PropertyGraphDefinition graph, List<AccessEvent> events, Transaction now, long since) {
    GraphReader reader = now.read(graph);
    UsedEdges used =
        usedOfGraph.compute(
            graph.id(),
            (_, known) ->
                known != null && known.fits(reader)
                    ? known
                    : new UsedEdges(graph, reader.vertexIdSpace()));
    ReadVertices read = new ReadVertices(graph, reader, events);
    for (int i = 0; i < graph.vertexTables().size(); i++) {
      TableDefinition table = now.catalog().table(graph.vertexTables().get(i).tableId());
      read.find(i, now.read(Objects.requireNonNull(table)), since);
    }
    NeighbourPrefetch prefetch = new NeighbourPrefetch(now, graph, reader, used.outgoing());
    for (AccessEvent event : events) {
      int[] vertices = read.of(event);
      long untilMillis = event.atMillis() + event.micros() / 1000;
      used.read(reader.topology(), event.sessionId(), untilMillis, vertices);
      prefetch.around(vertices);
    }
  }

  private long strengthen(UsedEdges used) {
    Map<Edge, Use> uses = used.take();
    if (uses.isEmpty()) {
      return 0;
    }
    PropertyGraphDefinition graph = used.definition();
    try (Transaction transaction = transactions.begin(false)) {
      if (!graph.equals(transaction.catalog().graph(graph.name()))) {
        return 0; // Changed meanwhile: the ids of its vertices may mean others.
      }
      GraphReader reader = transaction.read(graph);
      if (!used.fits(reader)) {
        return 0;
      }
      for (int i = 0; i < graph.edgeTables().size(); i++) {
        int edgeTable = i;
        List<Map.Entry<Edge, Use>> own =
            uses.entrySet().stream().filter(use -> use.getKey().table() == edgeTable).toList();
        if (!own.isEmpty()) {
          long tableId = graph.edgeTables().get(edgeTable).learnedTableId();
          TableDefinition table = Objects.requireNonNull(transaction.catalog().table(tableId));
          new UseWriter(transaction, table, reader.learnedEdges(edgeTable, clock.millis()))
              .write(own);
        }
      }
      transaction.commit();
      return uses.size();
    }
  }

  /** Deletes as many useless counts as one transaction takes, and returns their number. */
  private int forget(PropertyGraphDefinition graph) {
    int deleted = 0;
    for (int i = 0; i < graph.edgeTables().size(); i++) {
      if (graph.edgeTables().get(i).isLearned()) {
        try (Transaction transaction = transactions.begin(false)) {
          if (graph.equals(transaction.catalog().graph(graph.name()))
              && transaction.catalog().table(graph.edgeTables().get(i).learnedTableId())
                  instanceof TableDefinition table) {
            long[] rows =
                forgotten(
                    transaction.read(table),
                    transaction.read(graph).learnedEdges(i, clock.millis()));
            if (rows.length > 0) {
              transaction.delete(table, rows, rows.length);
            }
            deleted += rows.length;
          }
          transaction.commit();
        }
      }
    }
    return deleted;
  }

  private long[] forgotten(TableReader table, LearnedEdges edges) {
    long now = clock.millis();
    long[] rows = new long[16];
    int count = 0;
    int[] columns = LearnedRows.columns();
    int[] all = Arrays.copyOf(columns, columns.length + 3);
    all[columns.length] = ScanRequest.ROW_ID;
    all[columns.length + 1] = LearnedTable.SOURCE;
    all[columns.length + 2] = LearnedTable.DESTINATION;
    try (BatchCursor cursor = table.scan(ScanRequest.of(all), new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int row = 0; row < batch.size() && count < MAX_FORGOTTEN; row++) {
          EdgeUse use = LearnedRows.use(batch, row);
          byte[] source = ((BytesColumn) batch.column(columns.length + 1)).get(row);
          byte[] destination = ((BytesColumn) batch.column(columns.length + 2)).get(row);
          if (use.times() > 0
              && (use.isForgotten(now) || !edges.hasVertices(source, destination))) {
            rows = count == rows.length ? Arrays.copyOf(rows, 2 * count) : rows;
            rows[count++] = ((LongColumn) batch.column(columns.length)).get(row);
          }
        }
      }
    }
    return Arrays.copyOf(rows, count);
  }

  /** Releases row versions that are kept. */
  @Override
  public synchronized void close() {
    Transaction held = keeper;
    keeper = null;
    if (held != null) {
      held.commit();
    }
  }
}
