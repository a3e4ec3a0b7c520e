package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a place in a statement can read. Immutable.
 *
 * @param own the columns of its own query
 * @param outer the columns of enclosing queries
 * @param named the queries that WITH has named
 * @param mayFail whether an expression may fail for some rows. It may in the select lists of the
 *     statement and of its scalar subqueries, which no plan may compute for other rows.
 */
record Scope(List<Column> own, List<Column> outer, List<Table> named, boolean mayFail) {
  static final Scope EMPTY = new Scope(List.of(), List.of(), List.of(), false);

  static <T> List<T> concat(List<? extends T> first, List<? extends T> second) {
    return Stream.<T>concat(first.stream(), second.stream()).toList();
  }

  Scope with(List<Column> columns) {
    return new Scope(columns, outer, named, mayFail);
  }

  Scope naming(Table query) {
    return new Scope(own, outer, concat(named, List.of(query)), mayFail);
  }

  Scope failing(boolean allowed) {
    return new Scope(own, outer, named, allowed);
  }

  /** The scope of a subquery at this place. */
  Scope nested() {
    List<Column> visible = own.stream().filter(Column::isName).toList();
    return new Scope(List.of(), concat(visible, outer), named, mayFail);
  }

  /** The scope of an aggregate's argument, which would belong to an outer query that it read. */
  Scope local() {
    return new Scope(own, List.of(), named, mayFail);
  }
}
