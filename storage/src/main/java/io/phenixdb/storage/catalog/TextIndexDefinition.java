package io.phenixdb.storage.catalog;

import java.util.List;

/**
 * A full-text index.
 *
 * @param columns ordinals of the columns whose texts are searched as one
 * @param language name of the {@code TextLanguage} of the texts
 */
public record TextIndexDefinition(
    long id, QualifiedName name, long tableId, List<Integer> columns, String language) {
  public TextIndexDefinition {
    columns = List.copyOf(columns);
  }

  /** A copy with a new identity, so that the index is rebuilt. */
  public TextIndexDefinition renewed(long newId, QualifiedName newName) {
    return new TextIndexDefinition(newId, newName, tableId, columns, language);
  }
}
