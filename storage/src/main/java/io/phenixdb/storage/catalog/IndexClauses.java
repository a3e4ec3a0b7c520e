package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How an index was declared. The catalog shows this to migration tools, which compare it with their
 * models. An index serves both directions, so the order of a key changes nothing else.
 *
 * @param method the access method as written; null for btree and for a gin index that is built
 * @param unbuilt whether it has no ordered index; it may have {@link
 *     IndexDefinition#intervalIndexes}
 * @param keys one for each key column; empty if all are {@link Key#PLAIN}
 * @param included ordinals of the columns of INCLUDE
 * @param parameters those of WITH
 */
public record IndexClauses(
    @Nullable String method,
    boolean unbuilt,
    List<Key> keys,
    List<Integer> included,
    Map<String, String> parameters) {
  /** Those of an index that declares none. */
  public static final IndexClauses DEFAULT =
      new IndexClauses(null, false, List.of(), List.of(), Map.of());

  public IndexClauses {
    keys = keys.stream().allMatch(Key.PLAIN::equals) ? List.of() : List.copyOf(keys);
    included = List.copyOf(included);
    parameters = Map.copyOf(parameters);
  }

  /**
   * What follows a key column.
   *
   * @param collation its name in SQL, or null
   */
  public record Key(
      @Nullable String collation,
      @Nullable String operatorClass,
      boolean descending,
      boolean nullsFirst) {
    /** Nothing. */
    public static final Key PLAIN = new Key(null, null, false, false);

    /** The clauses, each with a blank before it. */
    public String sql() {
      return (collation == null ? "" : " COLLATE " + collation)
          + (operatorClass == null ? "" : " " + operatorClass)
          + (descending ? " DESC" : "")
          + (nullsFirst == descending ? "" : nullsFirst ? " NULLS FIRST" : " NULLS LAST");
    }
  }

  /** What follows the key column at a position. */
  public Key key(int position) {
    return keys.isEmpty() ? Key.PLAIN : keys.get(position);
  }

  IndexClauses withIncluded(List<Integer> others) {
    return new IndexClauses(method, unbuilt, keys, others, parameters);
  }
}
