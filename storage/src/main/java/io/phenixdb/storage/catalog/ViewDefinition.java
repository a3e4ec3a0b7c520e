package io.phenixdb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A view.
 *
 * @param sql canonical text of its query
 * @param columnNames names that replace those of the query, or empty
 * @param invoker whether it reads with the rights of who uses it, not of its owner
 * @param check which rows may be written through it, or null for any
 * @param barrier whether its own conditions are evaluated before those of a query that reads it
 */
public record ViewDefinition(
    long id,
    QualifiedName name,
    String sql,
    List<String> columnNames,
    boolean invoker,
    @Nullable CheckOption check,
    boolean barrier)
    implements SchemaMember {

  public ViewDefinition {
    columnNames = List.copyOf(columnNames);
  }

  /** Which rows may be written through a view. */
  public enum CheckOption {
    /** Those that it shows. */
    LOCAL,
    /** Those that it and the views below it show. */
    CASCADED
  }

  /** The same with another name and text. */
  public ViewDefinition with(QualifiedName otherName, String otherSql) {
    return new ViewDefinition(id, otherName, otherSql, columnNames, invoker, check, barrier);
  }

  /** A view that reads with the rights of its owner. */
  public ViewDefinition(long id, QualifiedName name, String sql, List<String> columnNames) {
    this(id, name, sql, columnNames, false, null, false);
  }

  /** The same with other names of its columns. */
  public ViewDefinition withColumnNames(List<String> names) {
    return new ViewDefinition(id, name, sql, names, invoker, check, barrier);
  }
}
