package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/**
 * The value of one grouping column for each group. Texts from a join stay encoded by its
 * dictionary, so merges and later operators work on their codes. Confined to one thread.
 */
final class GroupColumn {
  private final DataType type;

  /** The values of the first groups. */
  private final List<ColumnVector> parts = new ArrayList<>();

  /** The values of the groups after them. */
  private final ColumnBuilder rest;

  private int size;

  GroupColumn(DataType type) {
    this.type = type;
    this.rest = new ColumnBuilder(type);
  }

  /** Adds the values of new groups. */
  void append(ColumnVector values) {
    if (rest.size() == 0 && values instanceof BytesColumn texts && texts.isPinned()) {
      parts.add(texts.withType(type));
    } else {
      rest.appendAll(values);
    }
    size += values.size();
  }

  /** The values of all groups so far. */
  ColumnVector values() {
    if (rest.size() > 0 || parts.isEmpty()) {
      parts.add(rest.build());
    }
    if (parts.size() > 1) {
      ColumnVector all = Columns.concat(type, parts.toArray(ColumnVector[]::new), size);
      parts.clear();
      parts.add(all);
    }
    return parts.getFirst();
  }
}
