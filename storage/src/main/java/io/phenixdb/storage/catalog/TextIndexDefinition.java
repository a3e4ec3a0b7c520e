package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index.
 *
 * @param columns ordinals of the columns whose texts are searched as one
 * @param language name of the {@code TextLanguage} of the texts
 * @param options null for an index over lists of words, and for one that awaits its migration
 * @param predicate the rows of a partial index; null for all
 */
public record TextIndexDefinition(
    long id,
    QualifiedName name,
    long tableId,
    List<Integer> columns,
    String language,
    @NotSent @Nullable TextOptions options,
    @NotSent @Nullable IndexPredicate predicate)
    implements SearchIndexDefinition {
  public TextIndexDefinition {
    columns = List.copyOf(columns);
  }

  @Override
  public List<Integer> readColumns() {
    return Stream.concat(columns.stream(), IndexPredicate.columns(predicate).stream()).toList();
  }

  /** Whether another index of its table makes the same terms of a row. */
  public boolean hasSameTerms(TextIndexDefinition other) {
    return columns.equals(other.columns)
        && language.equals(other.language)
        && Objects.equals(options, other.options);
  }

  /** A copy with a new identity, so that the index is rebuilt. */
  public TextIndexDefinition renewed(long newId, QualifiedName newName) {
    return new TextIndexDefinition(newId, newName, tableId, columns, language, options, predicate);
  }

  /** The same index with another analysis of its texts. */
  public TextIndexDefinition withOptions(@Nullable TextOptions others) {
    return new TextIndexDefinition(id, name, tableId, columns, language, others, predicate);
  }

  /** Whether its column has values of the type tsvector. */
  public boolean isOfWordLists() {
    return TextLanguage.TSVECTOR.title().equals(language);
  }

  /** Whether it has all lexemes that {@code to_tsvector} finds in its columns joined by blanks. */
  public boolean hasAllLexemes() {
    return options == null || options.hasUsualWords();
  }

  /** Whether it has no other lexemes, and has them at the same distances. */
  public boolean hasExactLexemes() {
    return columns.size() == 1 && (isOfWordLists() || (options != null && options.hasUsualWords()));
  }

  /** The analyzer of its texts and queries. */
  public TextAnalyzer analyzer() {
    return TextAnalyzer.ofIndex(TextLanguage.of(language), options);
  }
}
