package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.TextIndexDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Several full-text queries over one table, which are searched together. They are referred to by
 * their positions in {@code matches}.
 *
 * @param rows the rows that qualify, or null for all rows
 * @param score the score of a row, or null if none is needed
 */
public record MatchCombination(List<Match> matches, @Nullable RowSet rows, @Nullable Score score) {
  public MatchCombination {
    matches = List.copyOf(matches);
  }

  /** A query of one index. */
  public record Match(TextIndexDefinition index, TextQueryPlan query) {}

  /** A set of rows of the table. */
  public sealed interface RowSet {}

  /** The rows that match a query. */
  public record Matching(int match) implements RowSet {}

  /**
   * The rows that pass an ordinary condition.
   *
   * @param rowIds returns exactly their ids
   */
  public record Selected(PhysicalPlan rowIds) implements RowSet {}

  /** The rows that are in any of some sets. */
  public record Union(List<RowSet> sets) implements RowSet {}

  /** The rows that are in all of some sets. */
  public record Intersection(List<RowSet> sets) implements RowSet {}

  /** A weighted sum. It keeps the shape of its SQL expression, so that both round alike. */
  public sealed interface Score {}

  /** The BM25 score of a query, which is 0 for a row that does not match. */
  public record Relevance(int match) implements Score {}

  /** The sum of two scores. */
  public record Sum(Score left, Score right) implements Score {}

  /** A score that is multiplied or divided by a constant or a parameter of type DOUBLE. */
  public record Weighted(Score score, Expression weight, boolean divides) implements Score {}

  /** Whether it is one query, with nothing added to its rows or its score. */
  public boolean isSingle() {
    return matches.size() == 1
        && (rows == null || rows instanceof Matching)
        && (score == null || score instanceof Relevance);
  }

  /** The plans of its ordinary conditions. */
  public List<PhysicalPlan> plans() {
    return rows == null ? List.of() : plans(rows).toList();
  }

  private static Stream<PhysicalPlan> plans(RowSet set) {
    return switch (set) {
      case Matching _ -> Stream.empty();
      case Selected selected -> Stream.of(selected.rowIds());
      case Union union -> union.sets().stream().flatMap(MatchCombination::plans);
      case Intersection all -> all.sets().stream().flatMap(MatchCombination::plans);
    };
  }

  /** Its queries and weights, and the expressions in the plans of its ordinary conditions. */
  Stream<@Nullable Expression> expressions() {
    List<@Nullable Expression> all = new ArrayList<>();
    for (Match match : matches) {
      match.query().expressions().forEach(all::add);
    }
    all.addAll(weights());
    plans().forEach(plan -> addExpressions(plan, all));
    return all.stream();
  }

  /** The weights in its score. */
  public List<Expression> weights() {
    return score == null ? List.of() : weights(score).toList();
  }

  private static Stream<Expression> weights(Score part) {
    return switch (part) {
      case Relevance _ -> Stream.empty();
      case Sum sum -> Stream.concat(weights(sum.left()), weights(sum.right()));
      case Weighted weighted ->
          Stream.concat(Stream.of(weighted.weight()), weights(weighted.score()));
    };
  }

  private static void addExpressions(PhysicalPlan plan, List<@Nullable Expression> all) {
    SubqueryPlans.expressions(plan).forEach(all::add);
    plan.inputs().forEach(input -> addExpressions(input, all));
  }
}
