package io.phenixdb.benchmarks.analytics;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rows of a query as texts, to compare those of two databases. */
public record Answer(List<List<String>> rows) {
  /** Databases divide and average decimals to different scales; sums must be equal. */
  private static final double TOLERANCE = 1e-6;

  /** A number with more digits after the point is a quotient, which DuckDB computes as a double. */
  private static final int EXACT_SCALE = 8;

  public Answer {
    rows = List.copyOf(rows);
  }

  /** Reads all rows. */
  public static Answer of(ResultSet result) throws SQLException {
    List<List<String>> rows = new ArrayList<>();
    int width = result.getMetaData().getColumnCount();
    while (result.next()) {
      List<String> row = new ArrayList<>(width);
      for (int i = 1; i <= width; i++) {
        row.add(String.valueOf(result.getString(i)));
      }
      rows.add(row);
    }
    return new Answer(rows);
  }

  /** How another answer differs from this one, rows in any order; empty when it does not. */
  public Optional<String> difference(Answer other) {
    if (rows.size() != other.rows.size()) {
      return Optional.of(other.rows.size() + " rows, expected " + rows.size());
    }
    List<List<String>> expected = sorted();
    List<List<String>> found = other.sorted();
    for (int i = 0; i < expected.size(); i++) {
      for (int column = 0; column < expected.get(i).size(); column++) {
        if (!same(expected.get(i).get(column), found.get(i).get(column))) {
          return Optional.of("row " + found.get(i) + ", expected " + expected.get(i));
        }
      }
    }
    return Optional.empty();
  }

  /** First by the values that are not fractions, since those may differ in their last digits. */
  private List<List<String>> sorted() {
    @SuppressWarnings("ArrayRecordComponent") // never compared for equality
    record Keyed(String[] texts, double[] fractions, List<String> row) {}
    return rows.stream()
        .map(row ->
            new Keyed(
                row.stream().map(Answer::sortText).toArray(String[]::new),
                row.stream().filter(Answer::fraction).mapToDouble(Double::parseDouble).toArray(),
                row))
        .sorted(
            Comparator.comparing(Keyed::texts, Arrays::compare)
                .thenComparing(Keyed::fractions, Arrays::compare))
        .map(Keyed::row)
        .toList();
  }

  /** A whole number sorts alike whether it is written as 2 or as 2.00. */
  private static String sortText(String text) {
    return fraction(text)
        ? ""
        : number(text) ? new BigDecimal(text).toBigInteger().toString() : text;
  }

  private static boolean fraction(String text) {
    return number(text) && new BigDecimal(text).stripTrailingZeros().scale() > 0;
  }

  private static boolean number(String text) {
    return text.matches("-?([0-9]+|[0-9]*\\.[0-9]+)([eE][+-]?[0-9]{1,3})?");
  }

  private static boolean same(String expected, String found) {
    if (expected.equals(found)) {
      return true;
    }
    if (!number(expected) || !number(found)) {
      return false;
    }
    BigDecimal wanted = new BigDecimal(expected);
    BigDecimal had = new BigDecimal(found);
    if (wanted.scale() == had.scale() && wanted.scale() >= 0 && wanted.scale() <= EXACT_SCALE) {
      return wanted.equals(had);
    }
    BigDecimal lastDigit = BigDecimal.ONE.movePointLeft(Math.min(wanted.scale(), had.scale()));
    // One of them may have been rounded to the digits that it shows.
    double allowed =
        Math.max(TOLERANCE * wanted.abs().doubleValue(), 0.5000001 * lastDigit.doubleValue());
    return wanted.subtract(had).abs().doubleValue() <= allowed;
  }
}
