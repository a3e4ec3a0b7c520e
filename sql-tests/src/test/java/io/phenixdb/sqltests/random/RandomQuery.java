package io.phenixdb.sqltests.random;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A query and the values of its parameters. */
record RandomQuery(String sql, List<Integer> values) {
  private static final Pattern COMPARED_NUMBER = Pattern.compile("(?<=[=<>] )-?\\d+(?![\\d.])");

  RandomQuery {
    values = List.copyOf(values);
  }

  /**
   * A query with parameters in place of the integers that something is compared with. One that
   * groups by such a comparison keeps them, because two parameters are different expressions.
   */
  static RandomQuery withParameters(String sql) {
    List<Integer> values = new ArrayList<>();
    if (COMPARED_NUMBER.matcher(sql.substring(sql.lastIndexOf(" GROUP BY ") + 1)).find()
        && sql.contains(" GROUP BY ")) {
      return new RandomQuery(sql, values);
    }
    String text =
        COMPARED_NUMBER
            .matcher(sql)
            .replaceAll(number -> {
              values.add(Integer.valueOf(number.group()));
              return "?";
            });
    return new RandomQuery(text, values);
  }
}
