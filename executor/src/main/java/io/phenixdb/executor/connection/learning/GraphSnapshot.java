package io.phenixdb.executor.connection.learning;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A graph as a transaction sees it, which its statements share while nothing changes. Confined to
 * the transaction's thread.
 *
 * @param timestamp of the transaction's snapshot
 * @param position in its write set
 * @param outgoing follows the learned edge tables forwards
 * @param incoming follows them backwards
 */
record GraphSnapshot(
    PropertyGraphDefinition graph,
    long timestamp,
    int position,
    GraphReader reader,
    EdgeFilter outgoing,
    EdgeFilter incoming) {

  static GraphSnapshot of(PropertyGraphDefinition graph, Transaction transaction) {
    List<Integer> tables = new ArrayList<>();
    for (int table = 0; table < graph.edgeTables().size(); table++) {
      if (graph.edgeTables().get(table).isLearned()) {
        tables.add(table);
      }
    }
    EdgeFilter outgoing = new EdgeFilter(tables, Direction.OUT, Map.of());
    return new GraphSnapshot(
        graph,
        transaction.snapshotTimestamp(),
        position(transaction),
        transaction.read(graph),
        outgoing,
        outgoing.reversed());
  }

  private static int position(Transaction transaction) {
    return Math.min(transaction.position(), transaction.readPosition());
  }

  /** Whether the transaction that it was made for still sees a graph in this state. */
  @SuppressWarnings("ReferenceEquality")
  boolean isCurrent(PropertyGraphDefinition other, Transaction transaction) {
    return other == graph
        && timestamp == transaction.snapshotTimestamp()
        && position == position(transaction);
  }
}
