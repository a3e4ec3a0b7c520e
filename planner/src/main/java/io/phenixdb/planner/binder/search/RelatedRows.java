package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.over;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.unionAll;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlNode;

/**
 * The term of {@code HYBRID_RANK} for rows that have answered the same earlier questions as its
 * hits. This is item-based collaborative filtering, with questions in the place of users. The
 * constants were tuned on Cranfield, CISI and NFCorpus.
 *
 * <ol>
 *   <li>A hit's <em>share</em> is the square of its score, where the greatest possible score is 1.
 *   <li>The <em>support</em> of a question is the sum of the shares of its answers.
 *   <li>A question with {@code n} answers gives each of them {@code (support - own share) /
 *       n^0.75}. So no row supports itself, which would reward wrong feedback on good hits.
 *   <li>The sums are scaled by the greatest one, which bounds the term as feedback grows.
 * </ol>
 *
 * @param weight that of {@code ANSWERS}
 */
record RelatedRows(FusedRanks ranks, FusedRanks.Rows rows, FeedbackTerms feedback, SqlNode weight) {
  /** The columns that {@link #addColumns} adds, and that {@link #sum} aggregates. */
  static final List<String> COLUMNS = List.of("$given", "$reach");

  private static final BigDecimal SHARE_OF_WEIGHT = new BigDecimal("0.4");
  private static final BigDecimal SIZE_EXPONENT = new BigDecimal("-0.75");

  /** Keeps the scaling from inflating weak support. */
  private static final BigDecimal DAMPING = new BigDecimal("0.3");

  /** A smaller sum is the rounding error of a support without the row's own share. */
  private static final BigDecimal NEGLIGIBLE = new BigDecimal("0.000000001");

  /** A query without items, with the key of each answer to a supported question. */
  SelectBuilder answers() {
    List<SqlNode> keys = names(numbered("$key", rows.keys().size()));
    List<SqlNode> parts =
        IntStream.range(0, ranks.rankings().size())
            .<SqlNode>mapToObj(i -> ranks.candidates(i, rows).build())
            .toList();
    SqlNode hits =
        select(keys)
            .item(share(call("sum", name("$part"))), "$share")
            .from(unionAll(parts), "p")
            .where(greater(name("$part"), number(0)))
            .groupBy(keys)
            .build();
    SqlNode size = over(call("count", name("$question")), List.of(name("$question")), List.of());
    SqlNode sized =
        select(keys)
            .items(List.of(name("$support")))
            .item(call("power", cast(size, DataType.DOUBLE), real(SIZE_EXPONENT)), "$reach")
            .from(feedback.answersBeside(hits), "b")
            .build();
    return select().from(sized, "r");
  }

  /** Adds the {@link #COLUMNS} to the query of {@link #answers}. */
  static SelectBuilder addColumns(SelectBuilder answers) {
    return answers
        .item(times(name("$support"), name("$reach")), "$given")
        .items(List.of(name("$reach")));
  }

  /**
   * The aggregate for what the questions give a row; NULL for nothing.
   *
   * @param score the aggregate for the row's score in the rankings
   */
  SqlNode sum(SqlNode score) {
    SqlNode own = times(call("coalesce", share(score), number(0)), call("sum", name("$reach")));
    SqlNode sum = minus(call("sum", name("$given")), own);
    return when(greater(sum, real(NEGLIGIBLE)), sum, null);
  }

  /** The term, from a column with the {@link #sum} of each row. */
  SqlNode term(SqlNode sum) {
    SqlNode scale = plus(over(call("max", sum), List.of(), List.of()), real(DAMPING));
    return times(times(weight, real(SHARE_OF_WEIGHT)), divided(sum, scale));
  }

  private SqlNode share(SqlNode score) {
    SqlNode relative = divided(score, call("nullif", ranks.greatestScore(), number(0)));
    return times(relative, relative);
  }

  private static SqlNode real(BigDecimal value) {
    return cast(number(value), DataType.DOUBLE);
  }
}
