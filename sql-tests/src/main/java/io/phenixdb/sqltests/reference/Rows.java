package io.phenixdb.sqltests.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The result of an operator, with what SQL leaves open about it. Immutable.
 *
 * @param ties in their order. A result without an order is a single tie.
 */
record Rows(List<Tie> ties) {
  /**
   * Rows that may come in any order.
   *
   * @param taken how many of the candidates are in the result; fewer than all where a limit cuts
   */
  record Tie(List<Row> candidates, int taken) {
    Tie(List<Row> rows) {
      this(rows, rows.size());
    }
  }

  static Rows unordered(List<Row> rows) {
    return of(List.of(rows));
  }

  static Rows ordered(List<Row> rows) {
    return of(rows.stream().map(List::of).toList());
  }

  static Rows of(List<List<Row>> ties) {
    return new Rows(ties.stream().filter(tie -> !tie.isEmpty()).map(Tie::new).toList());
  }

  int size() {
    return ties.stream().mapToInt(Tie::taken).sum();
  }

  Rows map(UnaryOperator<Row> function) {
    return new Rows(
        ties.stream()
            .map(tie -> new Tie(tie.candidates().stream().map(function).toList(), tie.taken()))
            .toList());
  }

  Rows limit(long offset, long count) {
    long end = count > Long.MAX_VALUE - offset ? Long.MAX_VALUE : offset + count;
    List<Tie> kept = new ArrayList<>();
    long start = 0;
    for (Tie tie : ties) {
      long taken = Math.min(end, start + tie.taken()) - Math.max(offset, start);
      if (taken > 0) {
        kept.add(new Tie(tie.candidates(), (int) taken));
      }
      start += tie.taken();
    }
    return new Rows(kept);
  }

  /** The ties, after choosing the rows that a limit keeps. */
  List<List<Row>> settled(Choices choices) {
    return ties.stream().map(tie -> choices.subset(tie.candidates(), tie.taken())).toList();
  }

  /** The rows, for a consumer that does not depend on their order. */
  List<Row> all(Choices choices) {
    return settled(choices).stream().flatMap(List::stream).toList();
  }

  /** The rows in one of their possible orders. */
  List<Row> inSomeOrder(Choices choices) {
    return settled(choices).stream()
        .flatMap(tie -> choices.permutation(tie, row -> row).stream())
        .toList();
  }

  /** Replaces each row by any number of rows, which take its place in the order. */
  Rows flatMap(Choices choices, Function<Row, List<Row>> function) {
    return of(
        settled(choices).stream()
            .map(tie -> tie.stream().flatMap(row -> function.apply(row).stream()).toList())
            .toList());
  }
}
