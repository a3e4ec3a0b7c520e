package io.phenixdb.graphql;

import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A table or view under its GraphQL names. Immutable once {@link CatalogModel} has built it.
 *
 * @param sql its quoted name
 * @param key the primary key; empty if it has none
 * @param textIndexes the columns of each full-text index
 */
record Table(
    String name,
    String sql,
    Set<Privilege> privileges,
    Map<String, Column> columns,
    List<Column> key,
    Map<String, Relation> relations,
    Map<String, List<Column>> textIndexes) {

  /**
   * A column.
   *
   * @param sql its quoted name
   * @param required whether an insert must give a value
   * @param metric the distance of its vector index, or the default distance
   */
  record Column(
      String name,
      String sql,
      DataType type,
      boolean nullable,
      boolean writable,
      boolean required,
      String metric) {}

  /**
   * A field that leads to the rows of another table.
   *
   * @param own the columns of this table that identify those rows
   * @param matching the columns with the same values, in the edge table if there is one
   */
  record Relation(
      Table target, boolean many, List<Column> own, List<Column> matching, @Nullable Edges edges) {}

  /** An edge table whose columns {@code far} refer to the columns {@code targetKey}. */
  record Edges(Table table, List<Column> far, List<Column> targetKey) {}

  boolean may(Privilege privilege) {
    return privileges.contains(privilege);
  }

  Column column(Object field) {
    return Objects.requireNonNull(columns.get(field.toString()));
  }
}
