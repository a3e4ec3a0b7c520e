package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.nullOf;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.unionAll;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The scores of {@link FusedRanks} with the terms that feedback adds, and with their explanation.
 * Confined to one call.
 *
 * <pre>{@code
 * SELECT key, sum + strength(key) FROM (
 *   SELECT key, SUM(part) AS sum FROM (rankings UNION ALL answers to similar questions) GROUP BY key)
 * }</pre>
 */
final class FusedScores {
  /** The weights are in units of a first place. They were tuned on LoCoMo and CISI. */
  private static final BigDecimal DEFAULT_ANSWERS = new BigDecimal("5");

  private static final BigDecimal DEFAULT_STRENGTH = BigDecimal.ONE;

  private final FusedRanks ranks;
  private final FusedRanks.Rows rows;
  private final @Nullable FeedbackTerms feedback;
  private final List<SqlNode> keys;

  FusedScores(FusedRanks ranks, FusedRanks.Rows rows, @Nullable FeedbackTerms feedback) {
    this.ranks = ranks;
    this.rows = rows;
    this.feedback = feedback;
    this.keys = names(numbered("$key", rows.keys().size()));
  }

  /** The columns {@code $key0}, {@code $key1}, ..., {@code $rank} and {@code $explanation}. */
  SqlNode query(boolean explained) {
    SqlNode weight = ranks.weightOfTerm("STRENGTH", DEFAULT_STRENGTH);
    SqlNode none = cast(number(0), DataType.DOUBLE);
    List<String> kept = new ArrayList<>(numbered("$key", keys.size()));
    kept.add("$sum");
    kept.addAll(ranks.hasTail() ? List.of("$tail") : List.of());
    kept.addAll(explained ? List.of("$rankings", "$answers") : List.of());
    SelectBuilder found = select(names(kept)).from(sums(explained), "g").where(name("$found"));
    SqlNode strength = none;
    if (feedback != null && weight != null) {
      strength = times(weight, feedback.joinStrength(found.groupBy(names(kept)), "g"));
    }
    for (SqlNode given : ranks.weightsOfTerms()) {
      // A weight may be a parameter, which has to stand somewhere even if its term is missing.
      strength = plus(strength, times(none, call("num_nulls", cast(given, DataType.DOUBLE))));
    }
    SqlNode terms = found.item(strength, "$strength").build();
    // Feedback puts no candidate behind the tail, which would break the pages of a result.
    SqlNode sum = plus(name("$sum"), name("$strength"));
    SqlNode score =
        ranks.score(
            feedback == null
                ? sum
                : when(isNotNull(name("$sum")), call("greatest", sum, ranks.leastScore()), null),
            name("$tail"));
    SelectBuilder scores = select(keys).item(score, "$rank").from(terms, "t");
    if (explained) {
      SqlNode explanation =
          call(
              "jsonb_build_object",
              text("rankings"),
              name("$rankings"),
              text("answers"),
              name("$answers"),
              text("strength"),
              when(isNotNull(name("$sum")), name("$strength"), none));
      scores.item(explanation, "$explanation");
    }
    return scores.build();
  }

  /** A row that only negative feedback names is not {@code $found}. */
  private SqlNode sums(boolean explained) {
    SqlNode isAnswer = isNotNull(name("$question"));
    SqlNode finds = Trees.or(List.of(Trees.not(isAnswer), greater(name("$part"), number(0))));
    SelectBuilder sums =
        select(keys)
            .item(call("sum", name("$part")), "$sum")
            .item(call("bool_or", finds), "$found")
            .from(unionAll(parts()), "p")
            .groupBy(keys);
    if (ranks.hasTail()) {
      sums.item(call("max", name("$tail")), "$tail");
    }
    if (explained) {
      List<SqlNode> shares =
          IntStream.range(0, ranks.rankings().size())
              .mapToObj(i -> when(equal(name("$ranking"), number(i)), name("$part"), null))
              .<SqlNode>map(share -> call("coalesce", call("max", share), number(0)))
              .toList();
      SqlNode answers =
          call(
              "jsonb_object_agg_strict",
              call("coalesce", name("$question"), text("")),
              when(isAnswer, name("$part"), null));
      sums.item(call("jsonb_build_array", shares), "$rankings").item(answers, "$answers");
    }
    return sums.build();
  }

  private List<SqlNode> parts() {
    List<SqlNode> parts = new ArrayList<>();
    for (int i = 0; i < ranks.rankings().size(); i++) {
      parts.add(
          ranks
              .candidates(i, rows)
              .item(number(i), "$ranking")
              .item(nullOf(DataType.VARCHAR), "$question")
              .build());
    }
    SqlNode weight = ranks.weightOfTerm("ANSWERS", DEFAULT_ANSWERS);
    if (weight != null && feedback != null && feedback.answers() instanceof SelectBuilder answers) {
      answers.items(keys).item(times(weight, name("$vote")), "$part");
      if (ranks.hasTail()) {
        answers.item(nullOf(DataType.DOUBLE), "$tail");
      }
      parts.add(answers.item(number(-1), "$ranking").items(List.of(name("$question"))).build());
    }
    return parts;
  }
}
