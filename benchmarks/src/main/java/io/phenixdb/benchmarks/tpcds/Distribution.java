package io.phenixdb.benchmarks.tpcds;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A table of values with weights, from which the generator and the query templates draw. Rows,
 * columns and sets of weights are numbered from 1, as in the templates.
 */
record Distribution(List<Row> rows) {
  /** The generator's files whose names differ from those in the templates. */
  private static final Map<String, String> FILES =
      Map.of(
          "fips_county", "fips",
          "gender", "genders",
          "i_manager_id", "item_manager_id",
          "marital_status", "marital_statuses");

  /** Values, and a weight for each set of weights. */
  record Row(List<String> values, List<Integer> weights) {}

  /** The generator's distribution that the templates call by a name. */
  static Distribution named(String name) {
    List<Row> rows = new ArrayList<>();
    String file = "io/trino/tpcds/distribution/" + FILES.getOrDefault(name, name) + ".dst";
    for (String line : Resources.lines(file)) {
      int colon = line.lastIndexOf(':');
      rows.add(
          new Row(
              fields(line.substring(0, colon)),
              fields(line.substring(colon + 1)).stream().map(Integer::valueOf).toList()));
    }
    return new Distribution(rows);
  }

  private static List<String> fields(String text) {
    return Arrays.stream(text.split(",")).map(String::strip).toList();
  }

  String member(int row, int column) {
    return rows.get(row - 1).values().get(column - 1);
  }

  /** A column of a row that is drawn by one set of weights. */
  String draw(int column, int weights, Random random) {
    int left = random.nextInt(rows.stream().mapToInt(row -> row.weights().get(weights - 1)).sum());
    for (int row = 1; ; row++) {
      left -= rows.get(row - 1).weights().get(weights - 1);
      if (left < 0) {
        return member(row, column);
      }
    }
  }
}
