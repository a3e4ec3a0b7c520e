package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/**
 * The rows that will exist in some engines once a transaction has committed. It is asked while
 * their sequencers are locked.
 */
public interface CommitParty {
  /** No engine. */
  CommitParty NONE = new All(List.of());

  /** Whether others have changed a table since the transaction's first snapshot. */
  @MethodId(45656750)
  boolean contended(long tableId);

  /** The positions of those values of a unique key that a row will have. */
  @MethodId(989107220)
  BitSet existing(TableDefinition table, List<Integer> ordinals, Batch keys);

  /** The positions of those values of a foreign key that a row will have. */
  @MethodId(1062268443)
  BitSet referring(TableDefinition table, List<Integer> ordinals, Batch keys);

  /** Raises 23505 if another transaction has committed one of some values of a unique key. */
  @MethodId(-1840347067)
  void requireUnique(TableDefinition table, KeyDefinition key, Batch values);

  /** All of some parties but one. */
  static CommitParty others(List<CommitParty> parties, int except) {
    List<CommitParty> others = new ArrayList<>(parties);
    others.remove(except);
    return new All(others);
  }

  /** Several engines together. */
  record All(List<CommitParty> parties) implements CommitParty {
    @Override
    public boolean contended(long tableId) {
      for (CommitParty party : parties) {
        if (party.contended(tableId)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public BitSet existing(TableDefinition table, List<Integer> ordinals, Batch keys) {
      return union(party -> party.existing(table, ordinals, keys));
    }

    @Override
    public BitSet referring(TableDefinition table, List<Integer> ordinals, Batch keys) {
      return union(party -> party.referring(table, ordinals, keys));
    }

    private BitSet union(Function<CommitParty, BitSet> ask) {
      BitSet found = new BitSet();
      parties.forEach(party -> found.or(ask.apply(party)));
      return found;
    }

    @Override
    public void requireUnique(TableDefinition table, KeyDefinition key, Batch values) {
      parties.forEach(party -> party.requireUnique(table, key, values));
    }
  }
}
