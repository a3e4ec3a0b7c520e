package io.phenixdb.executor.udf;

import java.util.Locale;
import java.util.Objects;

/**
 * A column of a table function.
 *
 * @param name is folded to lower case
 */
public record TableColumn(String name, SqlType<?> type) {
  public TableColumn {
    name = name.toLowerCase(Locale.ROOT);
    Objects.requireNonNull(type, "type");
  }
}
