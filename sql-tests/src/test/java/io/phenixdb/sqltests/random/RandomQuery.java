package io.phenixdb.sqltests.random;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A random query and what its answer has to equal.
 *
 * @param sql the query
 * @param other the same question in H2's dialect, or else a question to PhenixDB itself
 * @param oracle who answers the other question
 */
record RandomQuery(String sql, String other, Oracle oracle) {
  private static final Pattern COMPARED_NUMBER = Pattern.compile("(?<=[=<>] )-?\\d+(?![\\d.])");

  /** The source of the expected answer. */
  enum Oracle {
    H2("H2"),
    PARTITIONS("ternary logic partitioning");

    private final String title;

    Oracle(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  /** A query that H2 understands as it stands. */
  static RandomQuery of(String sql) {
    return new RandomQuery(sql, sql, Oracle.H2);
  }

  /**
   * All rows of a query, to be found again as those for which a condition is true, false and
   * unknown.
   *
   * @param head the query up to where WHERE may follow
   */
  static RandomQuery partitioned(String head, String condition) {
    String where = head + " WHERE ";
    return new RandomQuery(
        head,
        String.join(
            " UNION ALL ",
            where + "(" + condition + ")",
            where + "NOT (" + condition + ")",
            where + "(" + condition + ") IS NULL"),
        Oracle.PARTITIONS);
  }

  /**
   * The query with parameters in place of the whole numbers that something is compared with; none
   * when it groups by such a comparison, which two parameters would not make the same.
   */
  WithParameters withParameters() {
    List<Integer> values = new ArrayList<>();
    if (COMPARED_NUMBER.matcher(sql.substring(sql.lastIndexOf(" GROUP BY ") + 1)).find()
        && sql.contains(" GROUP BY ")) {
      return new WithParameters(sql, values);
    }
    Matcher numbers = COMPARED_NUMBER.matcher(sql);
    String text =
        numbers.replaceAll(number -> {
          values.add(Integer.valueOf(number.group()));
          return "?";
        });
    return new WithParameters(text, values);
  }

  /** A text with parameters, and their values. */
  record WithParameters(String sql, List<Integer> values) {
    WithParameters {
      values = List.copyOf(values);
    }
  }
}
