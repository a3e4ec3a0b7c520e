package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.pairwise;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.times;

import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * The terms of {@code HYBRID_RANK} that come from a {@link FeedbackTable}, as queries. They read
 * only the feedback on rows that pass the ranked query's condition and policies, so the feedback on
 * one tenant's rows cannot change another's results. Immutable.
 */
final class FeedbackTerms {
  /** The pairs of an earlier question and a row that count, by vectors and by words each. */
  private static final int NEAREST_ANSWERS = 100;

  /** The cosine distance at which an earlier question stops counting. */
  private static final BigDecimal FARTHEST_QUESTION = new BigDecimal("0.5");

  /** The earlier questions that count because hits have answered them. */
  private static final int SUPPORTED_QUESTIONS = 5;

  /** An earlier question with more answers divides this many votes among them. */
  private static final int FULL_VOTES = 5;

  private static final int SECONDS_A_DAY = 86_400;

  private final FeedbackTable feedback;
  private final TableDefinition subject;
  private final FusedRanks.Rows rows;
  private final List<String> keys;

  /** The text that the first {@code MATCH} searches for, or null. */
  private final @Nullable SqlNode text;

  /** The vector from which the first distance to a column like the feedback's is taken, or null. */
  private final @Nullable SqlNode vector;

  FeedbackTerms(
      FeedbackTable feedback,
      TableDefinition subject,
      FusedRanks.Rows rows,
      List<SqlNode> rankings) {
    this.feedback = feedback;
    this.subject = subject;
    this.rows = rows;
    this.keys = numbered("$key", rows.keys().size());
    List<SqlCall> calls =
        rankings.stream().filter(SqlCall.class::isInstance).map(SqlCall.class::cast).toList();
    this.text =
        calls.stream()
            .filter(call -> call.getOperator() instanceof MatchFunction)
            .<SqlNode>map(call -> call.operand(0))
            .findFirst()
            .orElse(null);
    this.vector =
        calls.stream()
            .filter(call -> FusedRanks.isDistance(call) && call.operandCount() == 2)
            .flatMap(call -> searchedVector(call))
            .findFirst()
            .orElse(null);
  }

  private Stream<SqlNode> searchedVector(SqlCall distance) {
    ColumnDefinition embedding = feedback.embedding();
    for (int side = 0; embedding != null && side < 2; side++) {
      if (column(distance.operand(side)) instanceof ColumnDefinition column
          && column.type().equals(embedding.type())
          && column(distance.operand(1 - side)) == null) {
        return Stream.of(cast(distance.operand(1 - side), embedding.type()));
      }
    }
    return Stream.of();
  }

  private String alias() {
    return ((SqlIdentifier) rows.keys().getFirst()).names.getFirst();
  }

  private @Nullable ColumnDefinition column(SqlNode node) {
    if (!(node instanceof SqlIdentifier name)
        || !(name.isSimple() || name.names.get(name.names.size() - 2).equals(alias()))) {
      return null;
    }
    int ordinal = subject.columnOrdinal(name.names.getLast());
    return ordinal < 0 ? null : subject.columns().get(ordinal);
  }

  /** Whether the call asks a question, in words or as a vector. */
  boolean hasQuestion() {
    return text != null || vector != null;
  }

  /**
   * A query without items over the earlier questions {@code a} that resemble this one: the key of a
   * row, {@code $question}, and {@code $vote} from -1 to 1. The call must have a question.
   */
  SelectBuilder answers() {
    List<SqlNode> searches = new ArrayList<>();
    if (vector != null) {
      searches.add(byMeaning(vector));
    }
    if (text != null) {
      searches.add(byWords(cast(text, DataType.VARCHAR)));
    }
    List<SqlNode> pair = new ArrayList<>(columns("n", keys));
    pair.add(name("n", "$question"));
    // Concurrent transactions can each store the first row of a pair.
    SqlNode nearest =
        select(pair)
            .item(call("max", name("$similarity")), "$similarity")
            .from(Trees.unionAll(searches), "n")
            .where(greater(name("$similarity"), number(0)))
            .groupBy(pair)
            .build();
    SqlNode verdict =
        call("greatest", number(-1), call("least", number(1), call("sum", name("e", "amount"))));
    SqlNode similarity = call("max", name("$similarity"));
    SqlNode votes =
        select(pair)
            .item(times(times(similarity, similarity), verdict), "$vote")
            .from(nearest, "n")
            .join(
                as(name(feedback.table().name()), "e"),
                Trees.and(isAbout("n"), equal(name("e", "question"), name("n", "$question"))))
            .groupBy(pair)
            .build();
    return select().from(dividedAmongAnswers(votes), "a");
  }

  /**
   * In a collection on one subject, all questions resemble each other. The many answers of broad
   * ones would then displace the search's own hits.
   */
  private SqlNode dividedAmongAnswers(SqlNode votes) {
    SqlNode positive = Trees.when(greater(name("$vote"), number(0)), number(1), null);
    SqlNode answers = Trees.over(call("count", positive), List.of(name("$question")), List.of());
    SqlNode divisor =
        call("greatest", divided(cast(answers, DataType.DOUBLE), number(FULL_VOTES)), number(1));
    return select(names(keys))
        .items(List.of(name("$question")))
        .item(divided(name("$vote"), divisor), "$vote")
        .from(votes, "v")
        .build();
  }

  /**
   * The answers to the earlier questions that some hits have answered, however those were worded:
   * the key of a row, {@code $question} and its {@code $support}.
   *
   * @param hits the keys of rows with their {@code $share}. The shares of a question's answers add
   *     up to its support.
   */
  SqlNode answersBeside(SqlNode hits) {
    List<SqlNode> pair = new ArrayList<>(names(keys));
    pair.add(name("$question"));
    SqlNode answered =
        select(columns("h", keys))
            .item(name("e", "question"), "$question")
            .item(name("e", "amount"), "$amount")
            .item(name("h", "$share"), "$support")
            .from(hits, "h")
            .join(
                as(name(feedback.table().name()), "e"),
                Trees.and(isAbout("h"), isNotNull(name("e", "question"))))
            .build();
    SqlNode supported =
        select(name("$question"))
            .item(call("sum", name("$support")), "$support")
            .from(confirmed(answered, pair), "c")
            .groupBy(List.of(name("$question")))
            .build();
    // Rounding keeps the order of the additions from deciding a tie.
    SqlNode rounded = call("round", times(name("$support"), number(1_000_000_000)));
    SqlNode best =
        new SqlOrderBy(
            hits.getParserPosition(),
            select(Trees.star()).from(supported, "s").build(),
            Trees.list(List.of(apply(SqlStdOperatorTable.DESC, rounded), name("$question"))),
            null,
            number(SUPPORTED_QUESTIONS));
    SelectBuilder all =
        select(name("q", "$support"))
            .item(name("e", "amount"), "$amount")
            .from(best, "q")
            .join(
                as(name(feedback.table().name()), "e"),
                equal(name("e", "question"), name("q", "$question")));
    return confirmed(
        earlier(all).items(columns("$f", List.of("$amount", "$support"))).build(), pair);
  }

  /** The pairs of a row and a question whose amounts have a positive sum, with their support. */
  private static SqlNode confirmed(SqlNode feedback, List<SqlNode> pair) {
    SqlNode sums =
        select(pair)
            .item(call("max", name("$support")), "$support")
            .item(call("sum", name("$amount")), "$verdict")
            .from(feedback, "f")
            .groupBy(pair)
            .build();
    return select(Trees.star()).from(sums, "v").where(greater(name("$verdict"), number(0))).build();
  }

  private SqlNode byMeaning(SqlNode question) {
    SqlNode distance = call("cosine_distance", name("$f", "$embedding"), question);
    SqlNode nearest =
        Trees.ordered(
            earlier().item(distance, "$distance").build(),
            name("$distance"),
            number(NEAREST_ANSWERS));
    return select(names(keys))
        .items(List.of(name("$question")))
        .item(
            minus(number(1), divided(name("$distance"), number(FARTHEST_QUESTION))), "$similarity")
        .from(nearest, "m")
        .where(less(name("$distance"), number(FARTHEST_QUESTION)))
        .build();
  }

  /** The Jaccard similarity of the stems serves where one of the two questions has no vector. */
  private SqlNode byWords(SqlNode question) {
    SqlNode asked = call("to_tsvector", Trees.text("english"), question);
    SqlNode known = name("$f", "$words");
    SqlNode onlyKnown = call("length", call("ts_delete", known, call("tsvector_to_array", asked)));
    SqlNode similarity =
        divided(
            cast(minus(call("length", known), onlyKnown), DataType.DOUBLE),
            call("greatest", number(1), plus(call("length", asked), onlyKnown)));
    SelectBuilder all = earlier().item(similarity, "$similarity").where(isNotNull(known));
    if (vector != null) {
      all.where(Trees.or(List.of(isNull(vector), name("$f", "$lacks_vector"))));
    }
    List<SqlNode> order = new ArrayList<>();
    order.add(
        apply(
            SqlStdOperatorTable.NULLS_LAST, apply(SqlStdOperatorTable.DESC, name("$similarity"))));
    order.addAll(names(keys));
    order.add(name("$question"));
    return select(Trees.star())
        .from(
            new SqlOrderBy(
                question.getParserPosition(),
                all.build(),
                Trees.list(order),
                null,
                number(NEAREST_ANSWERS)),
            "w")
        .build();
  }

  /** The feedback on the ranked rows. Its columns get names that cannot hide the query's own. */
  private SelectBuilder earlier() {
    return earlier(select().from(name(feedback.table().name()), "e"));
  }

  /** A part of {@link #earlier()}, from a query that calls the feedback table {@code e}. */
  private SelectBuilder earlier(SelectBuilder renamed) {
    renamed
        .items(aliased(columns("e", feedback.keys()), numbered("$subject", keys.size())))
        .item(name("e", "question"), "$asked")
        .item(name("e", "words"), "$words");
    if (feedback.embedding() != null) {
      SqlNode embedding = name("e", "embedding");
      renamed.item(embedding, "$embedding").item(isNull(embedding), "$lacks_vector");
    }
    List<SqlNode> about = columns("$f", numbered("$subject", keys.size()));
    SelectBuilder ranked =
        select(number(1))
            .from(rows.from())
            .where(rows.condition())
            .where(pairwise(Trees::equal, rows.keys(), about));
    SelectBuilder earlier = select(aliased(about, keys)).item(name("$f", "$asked"), "$question");
    if (feedback.tenant() instanceof String tenant) {
      renamed.item(name("e", tenant), "$tenant");
      ranked.where(Trees.same(name(alias(), tenant), name("$f", "$tenant")));
      tenantValues(rows.condition())
          .forEach(value -> earlier.where(equal(name("$f", "$tenant"), value)));
    }
    return earlier
        .from(renamed.build(), "$f")
        .where(apply(SqlStdOperatorTable.EXISTS, ranked.build()));
  }

  /** The values that a condition requires of the tenant column. An index finds their feedback. */
  private Stream<SqlNode> tenantValues(@Nullable SqlNode condition) {
    if (!(condition instanceof SqlCall call) || rows.from() instanceof SqlJoin) {
      return Stream.of();
    } else if (call.getKind() == SqlKind.AND) {
      return call.getOperandList().stream().flatMap(this::tenantValues);
    }
    for (int side = 0; call.getKind() == SqlKind.EQUALS && side < 2; side++) {
      SqlNode value = call.operand(1 - side);
      if (column(call.operand(side)) instanceof ColumnDefinition column
          && column.name().equals(feedback.tenant())
          && Calls.names(value).stream()
              .noneMatch(name -> column(name) != null || name.names.contains(alias()))) {
        return Stream.of(value);
      }
    }
    return Stream.of();
  }

  /**
   * Joins the rows of an alias with their uses, and returns the aggregate for their strength, from
   * -1 to 1. A use counts {@code amount / sqrt(1 + days since)}, as in the base-level activation of
   * ACT-R (Anderson and Schooler, 1991).
   */
  SqlNode joinStrength(SelectBuilder query, String alias) {
    query.leftJoin(
        as(name(feedback.table().name()), "e"),
        Trees.and(isAbout(alias), isNull(name("e", "question"))));
    SqlNode seconds = minus(epoch(call("now")), epoch(name("e", "given_at")));
    SqlNode days = divided(call("greatest", seconds, number(0)), number(SECONDS_A_DAY));
    SqlNode uses = call("sum", divided(name("e", "amount"), call("sqrt", plus(number(1), days))));
    return call("coalesce", divided(uses, plus(number(1), call("abs", uses))), number(0));
  }

  private SqlNode isAbout(String alias) {
    return pairwise(Trees::equal, columns("e", feedback.keys()), columns(alias, keys));
  }

  private static SqlNode epoch(SqlNode time) {
    return call("date_part", Trees.text("epoch"), time);
  }

  private static SqlNode isNull(SqlNode value) {
    return apply(SqlStdOperatorTable.IS_NULL, value);
  }
}
