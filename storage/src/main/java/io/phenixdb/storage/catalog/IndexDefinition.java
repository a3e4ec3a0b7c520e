package io.phenixdb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A secondary index over scalar columns. A unique one also appears among the table's unique keys
 * under its name.
 *
 * @param columns ordinals in the table; those of hidden columns for expressions, and last that of
 *     the condition of a partial index
 */
public record IndexDefinition(
    long id, QualifiedName name, long tableId, List<Integer> columns, boolean unique)
    implements LookupIndex {
  public IndexDefinition {
    columns = List.copyOf(columns);
  }

  @Override
  public String description() {
    return "index " + name.name();
  }

  /** The columns that it is over, without that of its condition. */
  public List<ColumnDefinition> keyColumns(TableDefinition table) {
    return columns.stream()
        .map(table.columns()::get)
        .filter(column -> !column.isIndexCondition())
        .map(column -> column.isIndexTerms() ? source(column, table) : column)
        .toList();
  }

  /** The column whose terms a hidden column keeps, or the hidden one for those of an expression. */
  private static ColumnDefinition source(ColumnDefinition terms, TableDefinition table) {
    String sql = String.valueOf(terms.generationSql());
    boolean bare = sql.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '_');
    return table.columns().stream()
        .filter(column -> sql.equals(bare ? column.name() : '"' + column.name() + '"'))
        .findFirst()
        .orElse(terms);
  }

  /** Whether it is an inverted index, as {@code USING gin} creates over JSON and arrays. */
  public boolean isInverted(TableDefinition table) {
    return table.columns().get(columns.getFirst()).isIndexTerms();
  }

  /** The SQL text of what rows must satisfy to be in it; null for an index of all rows. */
  public @Nullable String condition(TableDefinition table) {
    return columns.stream()
        .map(table.columns()::get)
        .filter(ColumnDefinition::isIndexCondition)
        .map(ColumnDefinition::generationSql)
        .findFirst()
        .orElse(null);
  }

  /** The same as another object, which is built anew. */
  public IndexDefinition renewed(long newId, QualifiedName newName) {
    return new IndexDefinition(newId, newName, tableId, columns, unique);
  }
}
