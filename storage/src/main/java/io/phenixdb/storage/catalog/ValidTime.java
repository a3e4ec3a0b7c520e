package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;

/**
 * The period of a table that its users fill: from when to when each row holds outside of the
 * database. The start belongs to it, the end does not.
 *
 * @param startColumnId id of the column with the start
 * @param endColumnId id of the column with the end, of the same type
 * @param keys constraints by which rows that agree in some columns do not overlap in time
 */
public record ValidTime(String name, int startColumnId, int endColumnId, List<Key> keys) {
  public ValidTime {
    keys = List.copyOf(keys);
  }

  /**
   * PRIMARY KEY or UNIQUE with {@code WITHOUT OVERLAPS}. A key of the same name over the columns
   * and the start of the period goes with it.
   *
   * @param columnIds the columns besides the period, at least one
   */
  public record Key(String name, List<Integer> columnIds) {
    public Key {
      columnIds = List.copyOf(columnIds);
    }
  }

  /** The period with other keys. */
  public ValidTime withKeys(List<Key> others) {
    return new ValidTime(name, startColumnId, endColumnId, others);
  }

  /** Whether the period or one of its keys is over a column. */
  public boolean needs(ColumnDefinition column) {
    return column.id() == startColumnId
        || column.id() == endColumnId
        || keys.stream().anyMatch(key -> key.columnIds().contains(column.id()));
  }

  /** The interval index of a key: its columns, then the start and the end. */
  public IndexPrefix intervalIndex(TableDefinition table, Key key) {
    return new IndexPrefix(
        Stream.concat(key.columnIds().stream(), Stream.of(startColumnId, endColumnId))
            .map(table::ordinalOf)
            .toList(),
        "periods of key " + key.name(),
        true);
  }
}
