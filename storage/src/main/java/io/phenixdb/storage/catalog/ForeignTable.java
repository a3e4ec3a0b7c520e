package io.phenixdb.storage.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The remote location of a foreign table.
 *
 * @param serverId the id of its {@link ForeignServer}
 * @param options such as {@code table_name}
 * @param columns the columns that have options
 */
public record ForeignTable(long serverId, Map<String, String> options, List<Column> columns) {
  public ForeignTable {
    options = Collections.unmodifiableMap(new TreeMap<>(options));
    columns = List.copyOf(columns);
  }

  /** The options of the column with an id. */
  public record Column(int id, Map<String, String> options) {
    public Column {
      options = Collections.unmodifiableMap(new TreeMap<>(options));
    }
  }

  /** The options of a column. */
  public Map<String, String> optionsOf(ColumnDefinition column) {
    return columns.stream()
        .filter(each -> each.id() == column.id())
        .map(Column::options)
        .findAny()
        .orElse(Map.of());
  }

  /** The same with other options of the table. */
  public ForeignTable withOptions(Map<String, String> others) {
    return new ForeignTable(serverId, others, columns);
  }

  /** The same with other options of a column. */
  public ForeignTable withOptions(ColumnDefinition column, Map<String, String> others) {
    List<Column> changed = new ArrayList<>(columns);
    changed.removeIf(each -> each.id() == column.id());
    if (!others.isEmpty()) {
      changed.add(new Column(column.id(), others));
    }
    return new ForeignTable(serverId, options, changed);
  }

  /** The same without the options of columns that were dropped. */
  public ForeignTable retaining(List<ColumnDefinition> existing) {
    return new ForeignTable(
        serverId,
        options,
        columns.stream()
            .filter(each -> existing.stream().anyMatch(column -> column.id() == each.id()))
            .toList());
  }
}
