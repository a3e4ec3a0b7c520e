package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

/**
 * The leading columns, or all columns, of a key, a foreign key or a secondary index.
 *
 * @param description what the columns belong to, for EXPLAIN
 * @param interval whether its last key column is kept as an {@link IntervalKey}
 */
@WireName("IndexPrefix")
public record IndexPrefix(List<Integer> columns, String description, @NotSent boolean interval)
    implements LookupIndex {
  public IndexPrefix {
    columns = List.copyOf(columns);
  }

  /** Columns in the order of their values. */
  public IndexPrefix(List<Integer> columns, String description) {
    this(columns, description, false);
  }

  /** The position of the last key column, which the condition of a partial index may follow. */
  public int lastKey(TableDefinition table) {
    return columns.size() - (table.columns().get(columns.getLast()).isIndexCondition() ? 2 : 1);
  }
}
