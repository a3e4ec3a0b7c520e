package io.phenixdb.storage.catalog;

import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A vector index.
 *
 * @param column ordinal of the VECTOR column
 * @param includedColumns ordinals of the columns of INCLUDE, which only the catalog shows
 * @param targetAccuracyPercent recall@k that a search without a wish of its own aims for, 1 to 100
 * @param options method-specific settings, as written, lower-case keys
 * @param predicate the rows of a partial index; null for all
 */
public record VectorIndexDefinition(
    long id,
    QualifiedName name,
    long tableId,
    int column,
    List<Integer> includedColumns,
    Method method,
    Distance distance,
    int targetAccuracyPercent,
    Map<String, String> options,
    @NotSent @Nullable IndexPredicate predicate)
    implements SearchIndexDefinition {
  public VectorIndexDefinition {
    includedColumns = List.copyOf(includedColumns);
    options = Map.copyOf(options);
  }

  @Override
  public List<Integer> readColumns() {
    return Stream.concat(Stream.of(column), IndexPredicate.columns(predicate).stream()).toList();
  }

  /** The kinds of vector index. */
  public enum Method {
    RPI,
    HNSW,
    IVF_PQ
  }

  /** A copy with a new identity, so that the index is rebuilt. */
  public VectorIndexDefinition renewed(long newId, QualifiedName newName) {
    return new VectorIndexDefinition(
        newId,
        newName,
        tableId,
        column,
        includedColumns,
        method,
        distance,
        targetAccuracyPercent,
        options,
        predicate);
  }
}
