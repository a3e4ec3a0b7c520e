package io.phenixdb.migration.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows in which a column of the key has one of some values. */
public record KeyFilter(Column column, List<String> values) {
  /** The {@code WHERE} clause for PhenixDB and PostgreSQL, with a leading space, or nothing. */
  public static String where(@Nullable KeyFilter filter) {
    return filter == null
        ? ""
        : " WHERE %s IN (%s)"
            .formatted(
                SqlText.identifier(filter.column.name()),
                SqlText.join(filter.values, SqlText::literal, ", "));
  }
}
