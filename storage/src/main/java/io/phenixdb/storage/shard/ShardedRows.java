package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.ConstraintRows;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The rows of all shards, for the constraints of one branch. It runs at the coordinator.
 *
 * @param shard of the branch, whose copies of replicated tables are used
 */
record ShardedRows(ShardedTransaction transaction, int shard) implements ConstraintRows {
  private ConstraintRows consult(int other) {
    Branches branches = transaction.branches();
    return (other == shard ? branches.consultOwn(other) : branches.consult(other)).rows();
  }

  @Override
  public TableReader reader(TableDefinition table) {
    return new ShardedTableReader(
        transaction.routing().relyingOn(table), other -> consult(other).reader(table));
  }

  @Override
  public KeyLookup lookup(TableDefinition table, List<Integer> ordinals) {
    return new Lookup(transaction.routing().relyingOn(table), ordinals);
  }

  @Override
  public Batch applyRules(RowRules.Change change, Batch rows) {
    return transaction.rowRules().apply(transaction, change, rows);
  }

  @Override
  public void update(RowRules.Change change, long[] rowIds, Batch rows) {
    transaction.rowRules().update(transaction, change, rowIds, rows);
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds) {
    transaction.rowRules().delete(transaction, table, rowIds);
  }

  /** It consults every shard that may have a key: by the commit, the row may be in another. */
  private final class Lookup implements KeyLookup {
    private final Router router;
    private final List<Integer> ordinals;
    private final Map<Integer, KeyLookup> lookups = new HashMap<>();

    Lookup(Router router, List<Integer> ordinals) {
      this.router = router;
      this.ordinals = ordinals;
    }

    private KeyLookup on(RowGroup group) {
      return lookups.computeIfAbsent(
          group.shard(), other -> consult(other).lookup(router.table(), ordinals));
    }

    /** The keys that each shard is asked for. A key with a NULL matches no row. */
    private List<RowGroup> route(Batch keys, int[] candidates) {
      ColumnVector[] values = keys.columns();
      IntPredicate complete = row -> Arrays.stream(values).noneMatch(column -> column.isNull(row));
      IntStream rows = IntStream.range(0, keys.size());
      if (router.isDeterminedBy(ordinals) && hasOneSpelling(values)) {
        return RowGroup.of(
            rows.map(row -> complete.test(row) ? router.shardOf(ordinals, values, row) : Router.ANY)
                .toArray());
      }
      int[] asked = rows.filter(complete).toArray();
      return asked.length == 0
          ? List.of()
          : Arrays.stream(candidates).mapToObj(other -> new RowGroup(other, asked)).toList();
    }

    /** VARCHAR values that differ in trailing blanks equal one CHAR, but have different hashes. */
    private boolean hasOneSpelling(ColumnVector[] key) {
      return IntStream.range(0, key.length)
          .noneMatch(i ->
              router.key().contains(ordinals.get(i))
                  && PaddedTexts.onlyFirstIsPadded(
                      key[i].type(), router.table().columns().get(ordinals.get(i)).type()));
    }

    @Override
    public long[] find(Batch keys) {
      return find(keys, KeyLookup::find);
    }

    @Override
    public long[] shareParents(Batch keys) {
      return find(keys, KeyLookup::shareParents);
    }

    private long[] find(Batch keys, BiFunction<KeyLookup, Batch, long[]> onShard) {
      long[] found = new long[keys.size()];
      for (RowGroup group :
          route(keys, router.isReplicated() ? new int[] {shard} : router.shards())) {
        long[] local = onShard.apply(on(group), group.select(keys));
        for (int i = 0; i < local.length; i++) {
          if (local[i] != 0) {
            found[group.positions()[i]] = ShardRowIds.global(group.shard(), local[i]);
          }
        }
      }
      return found;
    }

    @Override
    public long[][] findAll(Batch keys) {
      return findAll(keys, KeyLookup::findAll);
    }

    @Override
    public long[][] findChildren(Batch keys, boolean changes) {
      return findAll(keys, (lookup, some) -> lookup.findChildren(some, changes));
    }

    private long[][] findAll(Batch keys, BiFunction<KeyLookup, Batch, long[][]> onShard) {
      long[][] found = new long[keys.size()][0];
      for (RowGroup group : route(keys, router.shards())) {
        long[][] local = onShard.apply(on(group), group.select(keys));
        for (int i = 0; i < local.length; i++) {
          int row = group.positions()[i];
          found[row] = ShardedTableReader.merged(found[row], group.shard(), local[i]);
        }
      }
      return found;
    }
  }
}
