package io.phenixdb.storage.table.learned;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.table.search.CountKey;
import io.phenixdb.storage.table.search.EdgeKeys;
import io.phenixdb.storage.table.search.LearnedRows;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The counts of one learned edge table, as one transaction changes them. A change locks its keys,
 * so it waits for other writers of them, and raises 40001 if they committed after the snapshot.
 * Confined to the transaction's thread.
 */
public final class EdgeCounts {
  private final Transaction transaction;
  private final EdgeEnd source;
  private final TableDefinition edges;
  private final TableDefinition learned;
  private final EdgeKeys keys;

  /** The counts of the edge table at a position of a graph. */
  public EdgeCounts(Transaction transaction, PropertyGraphDefinition graph, int edgeTable) {
    Catalog catalog = transaction.catalog();
    this.transaction = transaction;
    this.source = new EdgeEnd(graph, edgeTable, true);
    this.edges = requireNonNull(catalog.table(source.definition().tableId()));
    this.learned = requireNonNull(catalog.table(source.definition().learnedTableId()));
    this.keys = new EdgeKeys(graph, edgeTable, catalog);
  }

  /** The edge table. */
  public TableDefinition edges() {
    return edges;
  }

  /** Gives every row of the learned table to a consumer. */
  public void forEach(BiConsumer<CountKey, EdgeUse> consumer) {
    LearnedRows.forEach(transaction.read(learned), consumer);
  }

  /** What is remembered of some edges. */
  public EdgeUse[] of(long[] edgeRows) {
    return LearnedRows.read(transaction.read(learned), keys, ends(edgeRows));
  }

  /** What the rows of some keys remember. */
  public EdgeUse[] of(List<CountKey> some) {
    return LearnedRows.read(transaction.read(learned), some);
  }

  /** The only one of some edges that is counted under a key; nothing if there are several. */
  public LongStream withKey(CountKey key, long[] edgeRows) {
    List<@Nullable CountKey> all = keys.of(ends(edgeRows));
    int first = all.indexOf(key);
    return first >= 0 && first == all.lastIndexOf(key)
        ? LongStream.of(edgeRows[first])
        : LongStream.empty();
  }

  /**
   * Changes the counts of some edges. Of parallel edges, which share a count, the first decides.
   *
   * @param change gets the position of an edge and what is remembered of it
   */
  public void change(long[] edgeRows, BiFunction<Integer, EdgeUse, EdgeUse> change) {
    change(edgeRows, change, Map.of(), this::lock);
  }

  /**
   * As {@link #change}, but the keys are locked only by the writes, which saves their lookups. A
   * count that another transaction has inserted meanwhile gives 23505.
   *
   * @param others further rows, which are written in the same batches
   */
  public void tryChange(
      long[] edgeRows,
      BiFunction<Integer, EdgeUse, EdgeUse> change,
      Map<CountKey, EdgeUse> others) {
    change(edgeRows, change, others, some -> LearnedRows.find(transaction.read(learned), some));
  }

  private void change(
      long[] edgeRows,
      BiFunction<Integer, EdgeUse, EdgeUse> change,
      Map<CountKey, EdgeUse> others,
      Function<List<@Nullable CountKey>, long[]> finder) {
    Batch ends = ends(edgeRows);
    List<@Nullable CountKey> all = keys.of(ends);
    all.addAll(others.keySet());
    long[] rows = finder.apply(all);
    EdgeUse[] before =
        LearnedRows.read(
            transaction.read(learned), keys, ends, Arrays.copyOf(rows, edgeRows.length));
    Map<CountKey, EdgeUse> added = LinkedHashMap.newLinkedHashMap(rows.length);
    Map<CountKey, EdgeUse> updated = LinkedHashMap.newLinkedHashMap(rows.length);
    for (int i = 0; i < rows.length; i++) {
      if (all.get(i) instanceof CountKey key) {
        EdgeUse after =
            i < before.length ? change.apply(i, before[i]) : requireNonNull(others.get(key));
        if (rows[i] == TableReader.NO_ROW) {
          added.putIfAbsent(key, after);
        } else if (updated.putIfAbsent(key, after) == null) {
          rows[updated.size() - 1] = rows[i];
        }
      }
    }
    if (!updated.isEmpty()) {
      // The keys stay as they are, so they need no check.
      BitSet values = new BitSet();
      values.set(LearnedTable.DESTINATION + 1, learned.columns().size());
      var _ =
          transaction.update(
              learned, Arrays.copyOf(rows, updated.size()), LearnedRows.rows(updated), values);
    }
    if (!added.isEmpty()) {
      transaction.insert(learned, LearnedRows.rows(added));
    }
  }

  /** Writes rows in the place of those that have the same keys. */
  public void put(Map<CountKey, EdgeUse> rows) {
    if (!rows.isEmpty()) {
      remove(List.copyOf(rows.keySet()));
      transaction.insert(learned, LearnedRows.rows(rows));
    }
  }

  /** Deletes the rows of some keys, of which each may be given several times or be null. */
  public void remove(List<? extends @Nullable CountKey> some) {
    long[] rows =
        Arrays.stream(lock(some.stream().filter(Objects::nonNull).distinct().toList()))
            .filter(row -> row != TableReader.NO_ROW)
            .toArray();
    if (rows.length > 0) {
      transaction.delete(learned, rows, rows.length);
    }
  }

  /** Locks some keys, and returns the row of each or {@link TableReader#NO_ROW}. */
  private long[] lock(List<? extends @Nullable CountKey> some) {
    if (some.isEmpty()) {
      return new long[0];
    }
    Batch values = LearnedRows.keys(some);
    transaction.lockKeys(learned, 0, values, DuplicateAction.UPDATE);
    return LearnedRows.find(transaction.read(learned), values);
  }

  /** Deletes the counts of some edges. */
  public void forget(long[] edgeRows) {
    Batch ends = ends(edgeRows);
    remove(keys.of(ends));
    if (keys.includeTenant()) {
      remove(keys.withoutTenant(ends));
    }
  }

  Batch ends(long[] edgeRows) {
    return keys.ends(transaction.read(edges), edgeRows);
  }

  /** Gives the counts of edges that were updated to their new keys. */
  void moved(Batch oldEnds, Batch newRows) {
    List<@Nullable CountKey> from = keys.of(oldEnds);
    List<@Nullable CountKey> to = keys.of(keys.ends(newRows));
    int[] changed =
        IntStream.range(0, from.size())
            .filter(i -> !Objects.equals(from.get(i), to.get(i)))
            .toArray();
    Batch left = oldEnds.select(changed, changed.length);
    EdgeUse[] uses = LearnedRows.read(transaction.read(learned), keys, left);
    Map<CountKey, EdgeUse> rows = new LinkedHashMap<>();
    for (int i = 0; i < changed.length; i++) {
      if (to.get(changed[i]) instanceof CountKey key && !uses[i].equals(EdgeUse.NONE)) {
        rows.putIfAbsent(key, uses[i]);
      }
    }
    ended(left);
    put(rows);
  }

  /** Deletes the counts of edges that are gone, except those that a parallel edge still has. */
  void ended(Batch ends) {
    remove(unclaimed(ends, keys::of));
    if (keys.includeTenant()) {
      remove(unclaimed(ends, keys::withoutTenant));
    }
  }

  private List<@Nullable CountKey> unclaimed(
      Batch ends, Function<Batch, List<@Nullable CountKey>> keysOf) {
    List<@Nullable CountKey> ended = keysOf.apply(ends);
    if (keys.areUnique()) {
      return ended;
    }
    long[] counted = LearnedRows.find(transaction.read(learned), ended);
    Batch sources =
        Batch.of(ends.size(), Arrays.stream(keys.positions(true)).mapToObj(ends::column).toList());
    Set<ByteBuffer> searched = new HashSet<>();
    Set<@Nullable CountKey> claimed = new HashSet<>();
    for (int row = 0; row < counted.length; row++) {
      if (counted[row] != TableReader.NO_ROW
          && searched.add(ByteBuffer.wrap(requireNonNull(ended.get(row)).source()))) {
        claimed.addAll(keysOf.apply(ends(transaction.read(edges).lookupAll(source, sources, row))));
      }
    }
    ended.removeIf(claimed::contains);
    return ended;
  }
}
