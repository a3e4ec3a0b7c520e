package io.phenixdb.migration.step;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.KeyFilter;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.ValueKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * The rows that a verification has to compare again. Read by several threads once it is complete.
 */
final class ChangedKeys {
  /** With more keys than this, a table is compared as a whole. */
  private static final int MOST_KEYS = 50_000;

  private static final int KEYS_PER_QUERY = 500;

  private final Map<Table, Set<String>> keys = new HashMap<>();
  private final Set<Table> whole = new HashSet<>();

  void add(Table table, Row row) {
    if (whole.contains(table)) {
      return;
    }
    int position = table.identifying()[0];
    ValueKind kind = table.columns().get(position).type().kind();
    Set<String> values = keys.computeIfAbsent(table, _ -> new HashSet<>());
    values.add(row.text(position));
    if (!table.hasKey()
        || !kind.isCanonical()
        || kind == ValueKind.PRINTED
        || values.size() > MOST_KEYS) {
      whole.add(table);
      keys.remove(table);
    }
  }

  boolean contains(Table table) {
    return whole.contains(table) || keys.containsKey(table);
  }

  /** Filters on the first column of the key, or none if the whole table must be compared. */
  List<KeyFilter> filters(Table table) {
    Column column = table.columns().get(table.identifying()[0]);
    return keys.getOrDefault(table, Set.of()).stream()
        .gather(Gatherers.windowFixed(KEYS_PER_QUERY))
        .map(values -> new KeyFilter(column, values))
        .toList();
  }
}
