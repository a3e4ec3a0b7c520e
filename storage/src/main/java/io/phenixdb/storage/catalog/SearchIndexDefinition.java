package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A vector index or a full-text index. */
public sealed interface SearchIndexDefinition permits TextIndexDefinition, VectorIndexDefinition {
  long id();

  QualifiedName name();

  long tableId();

  /** The rows of a partial index; null for all rows. It is not sent to other nodes in a plan. */
  @Nullable IndexPredicate predicate();

  /** The ordinals of the columns that it indexes or that its predicate reads. */
  List<Integer> readColumns();

  /** The indexes of both kinds that a table has. */
  static Stream<SearchIndexDefinition> allOf(long tableId, Catalog catalog) {
    return Stream.concat(
        catalog.vectorIndexesOf(tableId).stream(), catalog.textIndexesOf(tableId).stream());
  }

  /** The first partial index whose predicate is implied, else the first of all rows, else null. */
  static <T extends SearchIndexDefinition> @Nullable T choose(
      List<T> candidates, Map<Integer, IndexPredicate.Term> known) {
    T whole = null;
    for (T index : candidates) {
      IndexPredicate predicate = index.predicate();
      if (predicate != null && predicate.isImpliedBy(known)) {
        return index;
      }
      whole = whole == null && predicate == null ? index : whole;
    }
    return whole;
  }
}
