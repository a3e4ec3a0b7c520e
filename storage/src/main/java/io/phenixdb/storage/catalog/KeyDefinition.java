package io.phenixdb.storage.catalog;

import java.util.List;

/**
 * A primary or unique key of a table; enforced and indexed.
 *
 * @param columns ordinals of the key columns in the table
 * @param nullsNotDistinct whether NULL equals NULL
 * @param companion whether it enforces the key of the same name where equal values have different
 *     bytes or are NULL; it is over hidden columns, and is not shown
 */
public record KeyDefinition(
    String name, List<Integer> columns, boolean nullsNotDistinct, boolean companion) {
  public KeyDefinition {
    columns = List.copyOf(columns);
  }

  /** A key in which NULLs are distinct. */
  public KeyDefinition(String name, List<Integer> columns) {
    this(name, columns, false, false);
  }

  /** The same under another name. */
  public KeyDefinition named(String other) {
    return new KeyDefinition(other, columns, nullsNotDistinct, companion);
  }

  /** The same over columns at other places. */
  public KeyDefinition withColumns(List<Integer> others) {
    return new KeyDefinition(name, others, nullsNotDistinct, companion);
  }
}
