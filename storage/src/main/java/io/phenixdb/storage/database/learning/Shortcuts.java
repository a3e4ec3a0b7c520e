package io.phenixdb.storage.database.learning;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.batch.SameValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.database.learning.LearnerWrites.Turn;
import io.phenixdb.storage.engine.EdgeLearning.MissingEdge;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.learned.EdgeCounts;
import io.phenixdb.storage.table.search.EdgeKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Inserts an edge between two vertices of one tenant that were often used together. The pairs
 * without an edge are counted in memory, and the least recent are forgotten. Confined to the
 * learner.
 */
final class Shortcuts {
  /** Uses from which on a pair gets an edge. */
  private static final int MIN_USES = 3;

  private static final int MAX_PAIRS = 1 << 17;

  private final LearnerWrites writes;
  private final LinkedHashMap<MissingEdge, Integer> uses = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<MissingEdge> due = new LinkedHashSet<>();

  Shortcuts(LearnerWrites writes) {
    this.writes = writes;
  }

  void add(MissingEdge pair) {
    if (uses.merge(pair, 1, Integer::sum) >= MIN_USES) {
      due.add(pair);
    }
    if (uses.size() > MAX_PAIRS) {
      due.remove(uses.pollFirstEntry().getKey());
    }
  }

  /** Inserts the edges that are due. A pair that fails starts to count again. */
  void insert(long nowMillis) {
    List<MissingEdge> pairs = List.copyOf(due);
    due.clear();
    var _ = writes.write(pairs, (turn, some) -> insert(turn, some, nowMillis));
    pairs.forEach(uses::remove);
  }

  private void insert(Turn turn, List<MissingEdge> pairs, long nowMillis) {
    Transaction transaction = turn.transaction();
    EdgeTable edges = turn.graph().edgeTables().get(turn.edgeTable());
    if (LearnedTable.obstacleToShortcuts(edges, transaction.catalog()) != null) {
      return;
    }
    EdgeCounts counts = turn.counts();
    int position = transaction.position();
    LongStream.Builder inserted = LongStream.builder();
    List<MissingEdge> joined = new ArrayList<>();
    for (MissingEdge pair : pairs) {
      if (row(turn, counts.edges(), pair) instanceof Batch row) {
        inserted.add(transaction.insert(counts.edges(), row)[0]);
        joined.add(pair);
      }
    }
    transaction.completeStatement(position);
    counts.change(
        inserted.build().toArray(),
        (i, _) ->
            EdgeUse.NONE
                .used(requireNonNull(uses.get(joined.get(i))), nowMillis)
                .unlikelySince(EdgeUse.LIKELY));
  }

  /** The new edge; null if a vertex has changed, or if the ends have no tenant in common. */
  private static @Nullable Batch row(Turn turn, TableDefinition edges, MissingEdge pair) {
    Catalog catalog = turn.transaction().catalog();
    ColumnVector[] row =
        edges.columns().stream()
            .map(column -> NullColumns.of(column.type(), 1))
            .toArray(ColumnVector[]::new);
    List<ColumnVector> tenants = new ArrayList<>();
    for (boolean isSource : new boolean[] {true, false}) {
      EdgeEnd end = new EdgeEnd(turn.graph(), turn.edgeTable(), isSource);
      TableReader vertices =
          turn.transaction().read(requireNonNull(catalog.table(end.vertices().tableId())));
      long rowId = isSource ? pair.sourceRowId() : pair.destinationRowId();
      if (!vertices.visible(rowId)) {
        return null;
      }
      for (int i = 0; i < end.columns().size(); i++) {
        if (!assign(row, end.columns().get(i), value(vertices, rowId, end.targets().get(i)))) {
          return null;
        }
      }
      int tenant = EdgeKeys.tenantOrdinal(vertices.table().id(), catalog);
      if (tenant >= 0) {
        tenants.add(value(vertices, rowId, tenant));
      }
    }
    int own = EdgeKeys.tenantOrdinal(edges.id(), catalog);
    boolean agree =
        tenants.stream().map(tenant -> EdgeKeys.hashes(tenant)[0]).distinct().count() <= 1;
    boolean complete =
        own < 0 || (tenants.isEmpty() ? !row[own].isNull(0) : assign(row, own, tenants.getFirst()));
    return agree && complete ? Batch.of(1, row) : null;
  }

  private static ColumnVector value(TableReader table, long rowId, int ordinal) {
    return table.peek(new long[] {rowId}, 1, new int[] {ordinal}, new ScanStatistics()).column(0);
  }

  /** Sets a column. Both ends may share one, and must then agree in it. */
  private static boolean assign(ColumnVector[] row, int ordinal, ColumnVector value) {
    DataType type = row[ordinal].type();
    if (type.layout() != value.type().layout()) {
      return false;
    }
    ColumnBuilder column = new ColumnBuilder(type, 1);
    column.appendFrom(PaddedTexts.converted(value, type), 0);
    ColumnVector before = row[ordinal];
    row[ordinal] = column.build();
    return before.isNull(0) || SameValues.at(before, row[ordinal], 0);
  }

  /** Deletes some shortcuts. Their counts follow them. */
  static void delete(Transaction transaction, TableDefinition edges, long[] rowIds) {
    if (rowIds.length > 0) {
      int position = transaction.position();
      transaction.delete(edges, rowIds, rowIds.length);
      transaction.completeStatement(position);
    }
  }
}
