package io.phenixdb.storage.database.learning;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reads the rows that learned edge tables lead to from vertices that were just read, so that the
 * block cache holds those that are COLD. An instance serves one step of the learner, and is
 * confined to its thread.
 */
final class NeighbourPrefetch {
  /** More edges than these say little about the next read. */
  private static final int MAX_DEGREE = 16;

  /** Rows of one step. */
  private static final int MAX_ROWS = 64;

  private final Transaction transaction;
  private final PropertyGraphDefinition graph;
  private final GraphReader reader;
  private final EdgeFilter outgoing;
  private final Set<Integer> fetched = new HashSet<>();

  NeighbourPrefetch(Transaction transaction, PropertyGraphDefinition graph) {
    this.transaction = transaction;
    this.graph = graph;
    this.reader = transaction.read(graph);
    this.outgoing =
        EdgeFilter.of(
            Direction.OUT,
            IntStream.range(0, graph.edgeTables().size())
                .filter(table -> graph.edgeTables().get(table).isLearned())
                .boxed()
                .toArray(Integer[]::new));
  }

  /** Whether a vertex table of a graph has COLD rows. Other rows are read without a fetch. */
  static boolean canHelp(Transaction transaction, PropertyGraphDefinition graph) {
    return graph.vertexTables().stream()
        .map(vertices -> requireNonNull(transaction.catalog().table(vertices.tableId())))
        .flatMap(table -> transaction.read(table).tierUsage().stream())
        .anyMatch(usage -> usage.place().tier() == Tier.COLD);
  }

  void around(EdgeLearning.Reading reading) {
    // The vertices have other ids after the adjacency was rebuilt.
    if (fetched.size() >= MAX_ROWS || !reading.vertexIdSpace().equals(reader.vertexIdSpace())) {
      return;
    }
    for (int vertex : reading.vertices()) {
      if (fetched.size() < MAX_ROWS
          && vertex < reader.vertexLimit()
          && reader.topology().edgesAt(vertex, outgoing) <= MAX_DEGREE) {
        Expansion found = new Expansion();
        reader.expand(new int[] {vertex}, 1, outgoing, found);
        for (int i = 0; i < found.count() && fetched.size() < MAX_ROWS; i++) {
          if (fetched.add(found.neighbors()[i])) {
            fetch(found.neighbors()[i]);
          }
        }
      }
    }
  }

  private void fetch(int vertex) {
    long[] row = new long[1];
    reader.vertexRows(new int[] {vertex}, 1, row);
    TableDefinition table =
        transaction.catalog().table(graph.vertexTables().get(reader.vertexTable(vertex)).tableId());
    if (table != null && row[0] != TableReader.NO_ROW) {
      int[] columns = IntStream.range(0, table.columns().size()).toArray();
      try {
        Batch values = transaction.read(table).peek(row, 1, columns, new ScanStatistics());
        Arrays.stream(columns).forEach(values::column);
      } catch (DatabaseException e) {
        // A statement that needs the row reports the error; learning goes on.
        return;
      }
    }
  }
}
