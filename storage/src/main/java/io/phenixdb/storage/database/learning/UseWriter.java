package io.phenixdb.storage.database.learning;

import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.database.learning.UsedEdges.Edge;
import io.phenixdb.storage.database.learning.UsedEdges.Use;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.LearnedEdges;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.HalfLives;
import io.phenixdb.storage.table.search.LearnedRows;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Counts uses of the edges of one edge table in its {@link LearnedTable}, and how well they were
 * predicted. Used for one transaction.
 */
final class UseWriter {
  /** Edges a turn that the half-lives have to tell; more would cost more than they show. */
  private static final int MAX_TOLD = 64;

  private final Transaction transaction;
  private final TableDefinition table;
  private final LearnedEdges edges;

  UseWriter(Transaction transaction, TableDefinition table, LearnedEdges edges) {
    this.transaction = transaction;
    this.table = table;
    this.edges = edges;
  }

  void write(List<Map.Entry<Edge, Use>> used) {
    int[] sources = used.stream().mapToInt(use -> use.getKey().source()).toArray();
    int[] destinations = used.stream().mapToInt(use -> use.getKey().destination()).toArray();
    EdgeUse[] before = edges.uses(sources, destinations, used.size());
    List<EdgeUse> after =
        IntStream.range(0, used.size())
            .mapToObj(i -> {
              Use use = used.get(i).getValue();
              return before[i].used(use.times(), use.lastMillis());
            })
            .toList();
    HalfLives halfLives = edges.halfLives();
    for (int i = 0; i < Math.min(MAX_TOLD, sources.length); i++) {
      halfLives = halfLives.told(edges.told(sources[i], destinations[i]));
    }
    long lastMillis = after.getFirst().lastMillis();
    write(LearnedRows.keyOfHalfLives(), List.of(LearnedRows.use(halfLives, lastMillis)));
    write(edges.keys(sources, destinations, used.size()), after);
  }

  /** Writes rows in the place of those that have the same keys. */
  private void write(Batch keys, List<EdgeUse> uses) {
    long[] rowIds = new long[uses.size()];
    transaction.read(table).lookup(0, keys, rowIds);
    int[] known =
        IntStream.range(0, rowIds.length).filter(i -> rowIds[i] != TableReader.NO_ROW).toArray();
    int[] added =
        IntStream.range(0, rowIds.length).filter(i -> rowIds[i] == TableReader.NO_ROW).toArray();
    if (known.length > 0) {
      long[] knownIds = IntStream.of(known).mapToLong(i -> rowIds[i]).toArray();
      transaction.update(table, knownIds, rows(keys, uses, known));
    }
    if (added.length > 0) {
      transaction.insert(table, rows(keys, uses, added));
    }
  }

  private static Batch rows(Batch keys, List<EdgeUse> uses, int[] places) {
    Batch chosen =
        Batch.of(
            places.length,
            keys.column(0).gather(places, places.length),
            keys.column(1).gather(places, places.length));
    return LearnedRows.rows(chosen, IntStream.of(places).mapToObj(uses::get).toList());
  }
}
