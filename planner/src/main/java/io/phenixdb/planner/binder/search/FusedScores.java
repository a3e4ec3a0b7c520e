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
 * SELECT key, sum + related + strength(key) FROM (
 *   SELECT key, SUM(part) AS sum, ... AS related
 *   FROM (rankings UNION ALL answers to similar questions UNION ALL related rows) GROUP BY key)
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

  /** Null unless answers to earlier questions count. */
  private final @Nullable RelatedRows related;

  FusedScores(FusedRanks ranks, FusedRanks.Rows rows, @Nullable FeedbackTerms feedback) {
    this.ranks = ranks;
    this.rows = rows;
    this.feedback = feedback;
    this.keys = names(numbered("$key", rows.keys().size()));
    this.related =
        feedback != null
                && feedback.hasQuestion()
                && ranks.weightOfTerm("ANSWERS", DEFAULT_ANSWERS) instanceof SqlNode weight
            ? new RelatedRows(ranks, rows, feedback, weight)
            : null;
  }

  /** The columns {@code $key0}, {@code $key1}, ..., {@code $rank} and {@code $explanation}. */
  SqlNode query(boolean explained) {
    SqlNode weight = ranks.weightOfTerm("STRENGTH", DEFAULT_STRENGTH);
    SqlNode none = cast(number(0), DataType.DOUBLE);
    List<String> kept = new ArrayList<>(numbered("$key", keys.size()));
    kept.add("$sum");
    kept.addAll(ranks.hasTail() ? List.of("$tail") : List.of());
    kept.addAll(explained ? List.of("$rankings", "$answers") : List.of());
    SelectBuilder scaled =
        select(names(kept))
            .item(
                related == null ? nullOf(DataType.DOUBLE) : related.term(name("$given")),
                "$related")
            .from(sums(explained), "s")
            .where(name("$found"));
    kept.add("$related");
    SelectBuilder found = select(names(kept)).from(scaled.build(), "g");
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
    SqlNode parts =
        call("coalesce", plus(name("$sum"), name("$related")), name("$sum"), name("$related"));
    SqlNode sum = plus(parts, name("$strength"));
    SqlNode score =
        ranks.score(
            feedback == null
                ? sum
                : when(isNotNull(parts), call("greatest", sum, ranks.leastScore()), null),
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
              text("related"),
              call("coalesce", name("$related"), none),
              text("strength"),
              when(isNotNull(parts), name("$strength"), none));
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
    if (related != null) {
      sums.item(related.sum(call("sum", when(Trees.not(isAnswer), name("$part"), null))), "$given");
    }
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
    List<SelectBuilder> parts = new ArrayList<>();
    SqlNode noQuestion = nullOf(DataType.VARCHAR);
    for (int i = 0; i < ranks.rankings().size(); i++) {
      parts.add(
          ranks.candidates(i, rows).item(number(i), "$ranking").item(noQuestion, "$question"));
    }
    if (related != null) {
      SqlNode vote = times(related.weight(), name("$vote"));
      parts.add(asPart(related.feedback().answers(), vote, name("$question")));
      for (SelectBuilder part : parts) {
        RelatedRows.COLUMNS.forEach(column -> part.item(nullOf(DataType.DOUBLE), column));
      }
      parts.add(
          RelatedRows.addColumns(asPart(related.answers(), nullOf(DataType.DOUBLE), noQuestion)));
    }
    return parts.stream().<SqlNode>map(SelectBuilder::build).toList();
  }

  /** Gives a query of feedback the columns of a ranking. */
  private SelectBuilder asPart(SelectBuilder query, SqlNode part, SqlNode question) {
    query.items(keys).item(part, "$part");
    if (ranks.hasTail()) {
      query.item(nullOf(DataType.DOUBLE), "$tail");
    }
    return query.item(number(-1), "$ranking").item(question, "$question");
  }
}
