package io.phenixdb.planner.bind.scope;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** Records the columns that an unqualified name or a star stands for in a scope. */
  public void add(SqlIdentifier name, List<Column> columns, Scope scope) {
    List<@Nullable List<String>> names =
        columns.stream().<@Nullable List<String>>map(column -> nameOf(column, scope)).toList();
    references.put(
        name,
        names.stream().anyMatch(Objects::isNull)
            ? null
            : names.stream().map(Objects::requireNonNull).toList());
  }

  /** Records the columns of an item of FROM. */
  public void add(SqlNode item, Namespace names) {
    items.put(
        item,
        new Item(
            names.columns().stream()
                .filter(column -> !column.isHidden())
                .map(Column::name)
                .toList(),
            names.sources().size() == 1 && names.sources().getFirst().scalar()));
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

  /** A column's name with the alias of its item, or else alone; null if neither finds it. */
  private static @Nullable List<String> nameOf(Column column, Scope innermost) {
    for (Scope scope = innermost; scope != null; scope = scope.parent()) {
      for (Source source : scope.names().sources()) {
        if (!source.alias().isEmpty()
            && isOnlyOfItsName(column, source.columns())
            && isOnlyOfItsAlias(source, innermost)) {
          return List.of(source.alias(), column.name());
        }
      }
      if (scope.names().columns().stream().anyMatch(each -> each.name().equals(column.name()))) {
        return isOnlyOfItsName(column, scope.names().columns()) ? List.of(column.name()) : null;
      }
    }
    return null;
  }

  private static boolean isOnlyOfItsName(Column column, List<Column> columns) {
    return columns.stream()
        .filter(each -> each.name().equals(column.name()))
        .toList()
        .equals(List.of(column));
  }

  private static boolean isOnlyOfItsAlias(Source source, Scope innermost) {
    for (Scope scope = innermost; scope != null; scope = scope.parent()) {
      List<Source> named =
          scope.names().sources().stream()
              .filter(each -> each.alias().equals(source.alias()))
              .toList();
      if (!named.isEmpty()) {
        return named.equals(List.of(source));
      }
    }
    return false;
  }
}
