package io.phenixdb.planner.query;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * What the binder found for the names in a query's text. Nodes are known by the identity of their
 * positions, which copies share and the nodes of other texts do not. A node that was bound twice
 * with different results has no entry. Confined to one statement.
 */
public final class ResolvedNames {
  private final Entries<List<List<String>>> references = new Entries<>();
  private final Entries<Item> items = new Entries<>();

  /**
   * An item of FROM.
   *
   * @param columns the names of its visible columns
   * @param scalar whether it is a function with one column
   */
  public record Item(List<String> columns, boolean scalar) {}

  private static final class Entries<T> {
    private final Map<SqlParserPos, Map<Object, Optional<T>>> byPosition = new IdentityHashMap<>();

    void put(SqlNode node, @Nullable T value) {
      if (!node.getParserPosition().equals(SqlParserPos.ZERO)) {
        byPosition
            .computeIfAbsent(node.getParserPosition(), _ -> new HashMap<>())
            .merge(
                key(node),
                Optional.ofNullable(value),
                (first, second) -> first.equals(second) ? first : Optional.empty());
      }
    }

    @Nullable T get(SqlNode node) {
      return byPosition
          .getOrDefault(node.getParserPosition(), Map.of())
          .getOrDefault(key(node), Optional.empty())
          .orElse(null);
    }

    /** Tells apart the nodes that share a position. */
    private static Object key(SqlNode node) {
      return node instanceof SqlIdentifier name ? name.names : node.getKind();
    }
  }

  /** Records the result for {@link #columnsOf}. */
  public void addColumns(SqlIdentifier name, @Nullable List<List<String>> columns) {
    references.put(name, columns);
  }

  /** Records an item of FROM. */
  public void addItem(SqlNode written, Item item) {
    items.put(written, item);
  }

  /**
   * The most specific names of the columns that an unqualified name or a star stands for; null if
   * they are unknown, or if one has no name of its own.
   */
  public @Nullable List<List<String>> columnsOf(SqlIdentifier name) {
    return references.get(name);
  }

  /** An item of FROM; null if the binder did not see it as it is written. */
  public @Nullable Item item(SqlNode item) {
    return items.get(item);
  }
}
