package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A query whose columns are named {@code c0}, {@code c1} and so on.
 *
 * @param sorted whether it ends with ORDER BY
 */
record Relation(Sql sql, List<Type> types, boolean sorted) {
  Relation(Sql sql, List<Type> types) {
    this(sql, types, false);
  }

  /** The list of the names of some columns. */
  static String names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
  }

  /** A select list. */
  static Sql items(List<Sql> values) {
    return Sql.joined(
        ", ",
        IntStream.range(0, values.size())
            .mapToObj(i -> Sql.of("{} AS c{}", values.get(i), i))
            .toList());
  }
}
