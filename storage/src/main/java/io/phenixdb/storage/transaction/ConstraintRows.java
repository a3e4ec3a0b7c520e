package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.List;

/**
 * The rows that constraints read and that referential actions change. Confined to the transaction's
 * thread.
 */
public interface ConstraintRows {
  /** Finds visible rows by the values of some columns. Its row ids are those of {@link #reader}. */
  interface KeyLookup {
    /** For each row of some values of a unique key, the row that has them, or 0. */
    @MethodId(2038071497)
    long[] find(Batch keys);

    /** For each row of some values, all rows that have them. */
    @MethodId(1325104708)
    long[][] findAll(Batch keys);

    /**
     * Like {@link #find} for the parents of new rows. It takes KEY SHARE locks, and leaves out
     * parents that are gone by then.
     */
    @MethodId(1103)
    long[] shareParents(Batch keys);

    /**
     * Like {@link #findAll} for the children of removed keys, as they are committed now.
     *
     * @param changes whether the rows will be changed; then it raises 40001 unless the snapshot has
     *     the same ones
     */
    @MethodId(1104)
    long[][] findChildren(Batch keys, boolean changes);
  }

  /** A table in the transaction. What it reads is no part of a serializable read set. */
  @MethodId(2058336757)
  TableReader reader(TableDefinition table);

  /** A lookup by some columns of a table. */
  @MethodId(-1308814934)
  KeyLookup lookup(TableDefinition table, List<Integer> ordinals);

  /** As {@link RowRules#apply}. */
  @MethodId(507459172)
  Batch applyRules(RowRules.Change change, Batch rows);

  /** As {@link RowRules#update}. */
  @MethodId(816963720)
  void update(RowRules.Change change, long[] rowIds, Batch rows);

  /** As {@link RowRules#delete}. */
  @MethodId(1357761787)
  void delete(TableDefinition table, long[] rowIds);
}
