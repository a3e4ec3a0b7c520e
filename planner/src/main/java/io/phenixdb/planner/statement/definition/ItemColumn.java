package io.phenixdb.planner.statement.definition;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A column of a FROM item across a change of the catalog. Column aliases are positional, so their
 * lists follow added and dropped columns.
 */
record ItemColumn(String name, Change change) {
  enum Change {
    KEPT,
    ADDED,
    DROPPED
  }

  static List<ItemColumn> kept(List<String> names) {
    return names.stream().map(name -> new ItemColumn(name, Change.KEPT)).toList();
  }

  /** The names after the change. */
  static List<String> names(List<ItemColumn> columns) {
    return columns.stream()
        .filter(column -> column.change != Change.DROPPED)
        .map(ItemColumn::name)
        .toList();
  }

  /** The columns of a join; those of USING come first. */
  static List<ItemColumn> joined(
      List<ItemColumn> left, List<ItemColumn> right, List<String> merged) {
    return Stream.concat(
            kept(merged).stream(),
            Stream.concat(left.stream(), right.stream())
                .filter(column -> !merged.contains(column.name)))
        .toList();
  }

  /**
   * The columns under the aliases that were written before the change.
   *
   * @param reserved names that an added column must not get
   */
  static List<ItemColumn> aliased(
      List<ItemColumn> columns, List<String> written, Set<String> reserved) {
    Iterator<String> aliases = written.iterator();
    Set<String> taken = new HashSet<>(reserved);
    List<ItemColumn> result = new ArrayList<>();
    for (ItemColumn column : columns) {
      String name =
          column.change != Change.ADDED && aliases.hasNext() ? aliases.next() : column.name;
      result.add(new ItemColumn(name, column.change));
      if (column.change == Change.KEPT) {
        taken.add(name);
      }
    }
    result.replaceAll(
        column -> column.change == Change.ADDED ? column.withFreeName(taken) : column);
    return result;
  }

  private ItemColumn withFreeName(Set<String> taken) {
    String free = name;
    for (int number = 1; !taken.add(free); number++) {
      free = name + "_" + number;
    }
    return new ItemColumn(free, change);
  }
}
