package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index.
 *
 * @param columns ordinals of the columns whose texts are searched as one
 * @param language name of the {@code TextLanguage} of the texts
 * @param predicate the rows of a partial index; null for all
 */
public record TextIndexDefinition(
    long id,
    QualifiedName name,
    long tableId,
    List<Integer> columns,
    String language,
    @NotSent @Nullable IndexPredicate predicate)
    implements SearchIndexDefinition {
  public TextIndexDefinition {
    columns = List.copyOf(columns);
  }

  /** An index of all rows. */
  public TextIndexDefinition(
      long id, QualifiedName name, long tableId, List<Integer> columns, String language) {
    this(id, name, tableId, columns, language, null);
  }

  @Override
  public List<Integer> readColumns() {
    return Stream.concat(columns.stream(), IndexPredicate.columns(predicate).stream()).toList();
  }

  /** Whether another index of its table makes the same terms of a row. */
  public boolean hasSameTerms(TextIndexDefinition other) {
    return columns.equals(other.columns) && language.equals(other.language);
  }

  /** A copy with a new identity, so that the index is rebuilt. */
  public TextIndexDefinition renewed(long newId, QualifiedName newName) {
    return new TextIndexDefinition(newId, newName, tableId, columns, language, predicate);
  }
}
