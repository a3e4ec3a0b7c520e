package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The leading columns, or all columns, of a key, a foreign key or a secondary index.
 *
 * @param description what the columns belong to, for EXPLAIN
 * @param interval whether its last key column, or the period in its last two, is kept as an {@link
 *     IntervalKey}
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

  /** The interval indexes of a table: those of its definitions, and those of its period keys. */
  public static Stream<IndexPrefix> intervals(
      TableDefinition table, Collection<IndexDefinition> definitions) {
    return Stream.concat(
        definitions.stream().flatMap(index -> index.intervalIndexes(table).stream()),
        Stream.ofNullable(table.validTime())
            .flatMap(
                period -> period.keys().stream().map(key -> period.intervalIndex(table, key))));
  }

  /**
   * The position of the interval, which the end of a period or the condition of a partial index may
   * follow.
   */
  public int intervalPosition(TableDefinition table) {
    return columns.size()
        - (IntervalKey.supports(table.columns().get(columns.getLast()).type()) ? 1 : 2);
  }
}
