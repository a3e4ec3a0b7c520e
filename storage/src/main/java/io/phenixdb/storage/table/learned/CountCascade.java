package io.phenixdb.storage.table.learned;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lets learned counts follow the rows that a transaction changes, as a cascading foreign key would.
 * A count goes with its edge and with each of its vertices, and moves when the ends of its edge are
 * updated.
 *
 * @param transaction sees all shards
 * @param table holds learned edges, or vertices at which they end
 */
public record CountCascade(Transaction transaction, TableDefinition table) {

  /** Runs a deletion of some rows of the table. */
  public void delete(long[] rowIds, int count, Runnable deletion) {
    long[] rows = Arrays.copyOf(rowIds, count);
    List<Runnable> afterwards = new ArrayList<>();
    for (EdgeEnd end : learnedEnds()) {
      if (end.isSource() && end.definition().tableId() == table.id()) {
        EdgeCounts counts = counts(end);
        Batch ends = counts.ends(rows);
        afterwards.add(() -> counts.ended(ends));
      }
      if (end.vertices().tableId() == table.id()) {
        int[] key = end.targets().stream().mapToInt(Integer::intValue).toArray();
        Batch keys = transaction.read(table).peek(rows, count, key, new ScanStatistics());
        afterwards.add(() -> forgetEdgesAt(end, keys));
      }
    }
    deletion.run();
    atLatest(afterwards);
  }

  /** Runs an update of some rows of the table, and returns its result. */
  public long[] update(long[] rowIds, Batch rows, Supplier<long[]> update) {
    List<Runnable> afterwards = new ArrayList<>();
    for (EdgeEnd end : learnedEnds()) {
      if (end.isSource() && end.definition().tableId() == table.id()) {
        EdgeCounts counts = counts(end);
        Batch ends = counts.ends(Arrays.copyOf(rowIds, rows.size()));
        afterwards.add(() -> counts.moved(ends, rows));
      }
    }
    long[] added = update.get();
    atLatest(afterwards);
    return added;
  }

  /** Without a foreign key, edges outlive their vertex and serve the next one with its key. */
  private void forgetEdgesAt(EdgeEnd end, Batch vertexKeys) {
    EdgeCounts counts = counts(end);
    if (counts.edges().foreignKeys().stream()
        .noneMatch(
            key -> key.referencedTableId() == table.id() && key.columns().equals(end.columns()))) {
      TableReader edges = transaction.read(counts.edges());
      counts.forget(
          IntStream.range(0, vertexKeys.size())
              .filter(row -> !vertexKeys.hasNullAt(row))
              .mapToObj(row -> edges.lookupAll(end, vertexKeys, row))
              .flatMapToLong(Arrays::stream)
              .toArray());
    }
  }

  private List<EdgeEnd> learnedEnds() {
    Catalog catalog = transaction.catalog();
    // A statement that rewrites a table for a new definition keeps its keys.
    return !table.equals(catalog.table(table.id()))
        ? List.of()
        : catalog.graphs().values().stream()
            .flatMap(graph -> graph.ends().stream())
            .filter(end -> end.definition().isLearned())
            .toList();
  }

  private EdgeCounts counts(EdgeEnd end) {
    return new EdgeCounts(transaction, end.graph(), end.edgeTable());
  }

  /** The steps must see what the running statement has written. */
  private void atLatest(List<Runnable> steps) {
    if (steps.isEmpty()) {
      return;
    }
    int position = transaction.readPosition();
    transaction.readAt(Transaction.LATEST);
    try {
      steps.forEach(Runnable::run);
    } finally {
      transaction.readAt(position);
    }
  }
}
