package io.phenixdb.benchmarks.features;

import io.phenixdb.sqltests.expression.CallForms;
import io.phenixdb.sqltests.expression.CallForms.Form;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A call of a function on the columns {@code a1}, {@code a2}, ... of a table.
 *
 * @param columns the expression of each column, over the row number {@code n}
 * @param rows the large size, which is smaller for a costly function
 */
record ColumnCall(Form form, List<String> columns, int rows) {
  /** The name of a form's feature, such as {@code round(numeric, integer)}. */
  static String name(Form form) {
    boolean plain = form.own().matches("\"?\\w+\"?\\((\\$?a?\\d(, )?)*\\)( OVER .*)?");
    return form.function()
        + "("
        + String.join(", ", form.kinds())
        + ")"
        + (plain ? "" : " as " + form.own());
  }

  /** Whether PostgreSQL has the function itself, and not only an equivalent. */
  static boolean isInPostgres(Form form) {
    return form.own().equals(form.plain());
  }

  /** A query for the rows of the table with the numbers 1, 1 + step, ... */
  static String rows(List<String> columns, int count, int step) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> ", " + columns.get(i) + " AS a" + (i + 1))
        .collect(
            Collectors.joining(
                "", "SELECT n", " FROM generate_series(1, %s, %s) n".formatted(count, step)));
  }

  /** A query for the results. */
  String results(String table) {
    String call = "SELECT " + CallForms.filled(form.own(), i -> "a" + i);
    return form.isOverRows() || !columns.isEmpty() ? call + " FROM " + table : call;
  }

  /**
   * The query that is timed. Both systems compute the rows that an offset skips, so the time
   * includes every call, but no conversion to text. {@code COUNT} would not do: a planner may drop
   * a call whose result cannot be NULL.
   */
  String timed(String table) {
    boolean oneRow = form.isOverRows() ? !form.own().contains(" OVER ") : columns.isEmpty();
    return results(table) + (oneRow ? "" : " OFFSET 1000000000");
  }
}
