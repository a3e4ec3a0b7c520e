package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.equal;
import static io.phenixdb.planner.syntax.Trees.isNotNull;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.numbered;
import static io.phenixdb.planner.syntax.Trees.over;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.unionAll;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.parser.expression.TiedFetch;
import io.phenixdb.parser.vector.AccurateFetch;
import io.phenixdb.parser.vector.DistanceOperator;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code HYBRID_RANK} as a query: reciprocal rank fusion (Cormack, Clarke and Büttcher,
 * 2009) of a short search for each ranking. Immutable.
 *
 * <pre>{@code
 * SELECT key, SUM(part) FROM (
 *   SELECT key, weight / (k + RANK() OVER (ORDER BY value)) AS part
 *   FROM (SELECT key, ranking AS value FROM table WHERE condition ORDER BY value LIMIT candidates)
 *   UNION ALL ...) GROUP BY key
 * }</pre>
 *
 * <p>The candidates do not follow the LIMIT, because more of them for a later page would change the
 * scores of an earlier one. A page beyond the default candidates gets a <em>tail</em> instead: the
 * further rows of each ranking, by their best place, with scores below those of all candidates.
 */
final class FusedRanks {
  /** Lets the first places count; the 60 of the paper found less evidence than words alone. */
  private static final int DEFAULT_K = 5;

  /** Rows of each ranking that count, whatever the LIMIT: so the pages of a result fit together. */
  private static final int DEFAULT_CANDIDATES = 100;

  private static final int MOST_RANKINGS = 16;

  private final NamedArguments arguments;
  private final SqlNode candidates;
  private final List<SqlNode> weights;

  /** The rows that each ranking gives if there may be a tail, or else null. */
  private final @Nullable SqlNode depth;

  /**
   * Reads a call.
   *
   * @param page that takes its best rows, or null
   * @throws io.phenixdb.storage.error.DatabaseException 42883 or 22023 for wrong arguments
   */
  FusedRanks(SqlCall call, HybridRanks.@Nullable Page page) {
    arguments =
        new NamedArguments(
            call,
            Set.of("MODE", "K", "WEIGHTS", "CANDIDATES", "ANSWERS", "STRENGTH"),
            "write HYBRID_RANK(MATCH (text) AGAINST (?), embedding <=> ?, WEIGHTS => ARRAY[0.6,"
                + " 0.4], K => 5, CANDIDATES => 100)");
    int rankings = arguments.placed().size();
    if (rankings == 0 || rankings > MOST_RANKINGS) {
      throw arguments.wrong(call, "takes 1 to " + MOST_RANKINGS + " rankings");
    }
    String mode = arguments.text("MODE");
    if (mode != null && !mode.equalsIgnoreCase("RRF")) {
      throw arguments.invalid(call, "has the MODE 'RRF' alone, not '" + mode + "'");
    }
    if (arguments.get("K") instanceof SqlNumericLiteral k
        && k.getValueAs(BigDecimal.class).signum() < 0) {
      throw arguments.invalid(k, "takes no K below 0");
    }
    candidates =
        arguments.get("CANDIDATES") instanceof SqlDynamicParam parameter
            ? parameter
            : number(arguments.number("CANDIDATES", DEFAULT_CANDIDATES, 1, Integer.MAX_VALUE));
    SqlNode given = arguments.get("WEIGHTS");
    weights =
        given instanceof SqlCall array && given.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
            ? array.getOperandList()
            : List.of();
    if (given != null && weights.size() != rankings) {
      throw arguments.invalid(given, "takes an ARRAY of " + rankings + " WEIGHTS, one a ranking");
    }
    depth = page == null || arguments.get("CANDIDATES") != null ? null : depth(page);
  }

  /** The end of a page; null if that is known to be within the candidates. */
  private static @Nullable SqlNode depth(HybridRanks.Page page) {
    SqlNode limit = countOf(page.limit());
    if (limit == null) {
      return number(Integer.MAX_VALUE);
    }
    BigDecimal known = BigDecimal.ZERO;
    List<SqlNode> parameters = new ArrayList<>();
    for (SqlNode count : Stream.of(page.offset(), limit).filter(Objects::nonNull).toList()) {
      if (count instanceof SqlNumericLiteral literal) {
        known = known.add(literal.getValueAs(BigDecimal.class));
      } else {
        // NULL is no limit, and no offset.
        SqlNode absent = number(count.equals(limit) ? Integer.MAX_VALUE : 0);
        parameters.add(
            call(
                "least",
                call("coalesce", cast(count, DataType.BIGINT), absent),
                number(Integer.MAX_VALUE)));
      }
    }
    long rows = known.min(BigDecimal.valueOf(Integer.MAX_VALUE)).longValue();
    if (parameters.isEmpty()) {
      return rows > DEFAULT_CANDIDATES ? number(rows) : null;
    }
    return call(
        "greatest",
        parameters.stream().reduce(number(rows), Trees::plus),
        number(DEFAULT_CANDIDATES));
  }

  private static @Nullable SqlNode countOf(@Nullable SqlNode fetch) {
    return switch (fetch) {
      case TiedFetch tied -> countOf(tied.count);
      case AccurateFetch accurate -> countOf(accurate.count);
      case null, default -> fetch;
    };
  }

  /** The score of a row, from aggregates of its parts and of its values in the tail. */
  SqlNode score(SqlNode parts, SqlNode tail) {
    return depth == null ? parts : call("coalesce", parts, tail);
  }

  List<SqlNode> rankings() {
    return arguments.placed();
  }

  boolean hasTail() {
    return depth != null;
  }

  /** The part of the last candidate of the lightest ranking; the tail is below it. */
  SqlNode leastScore() {
    return divided(leastWeight(), plus(k(), candidates));
  }

  /** The score of a row that is the first of every ranking. */
  SqlNode greatestScore() {
    SqlNode total =
        weights.stream()
            .map(each -> cast(each, DataType.DOUBLE))
            .reduce(Trees::plus)
            .orElse(number(rankings().size()));
    return divided(total, plus(k(), number(1)));
  }

  /** The arguments that weigh feedback, without the literal 0. */
  List<SqlNode> weightsOfTerms() {
    return Stream.of("ANSWERS", "STRENGTH")
        .map(arguments::get)
        .filter(given -> given != null && !isZero(given))
        .map(Objects::requireNonNull)
        .toList();
  }

  /** What a term of feedback adds at most: its weight in first places. Null for the literal 0. */
  @Nullable SqlNode weightOfTerm(String term, BigDecimal otherwise) {
    SqlNode weight = Objects.requireNonNullElse(arguments.get(term), number(otherwise));
    return isZero(weight) ? null : divided(cast(weight, DataType.DOUBLE), plus(k(), number(1)));
  }

  private static boolean isZero(SqlNode value) {
    return value instanceof SqlNumericLiteral literal
        && literal.getValueAs(BigDecimal.class).signum() == 0;
  }

  private SqlNode k() {
    return cast(Objects.requireNonNullElse(arguments.get("K"), number(DEFAULT_K)), DataType.DOUBLE);
  }

  private SqlNode leastWeight() {
    return weights.isEmpty()
        ? cast(number(1), DataType.DOUBLE)
        : call("least", weights.stream().map(each -> cast(each, DataType.DOUBLE)).toList());
  }

  /**
   * The rows that are ranked.
   *
   * @param from the FROM clause
   * @param keys expressions that tell the rows of the ranked table apart
   */
  record Rows(SqlNode from, @Nullable SqlNode condition, List<SqlNode> keys) {}

  /** The query, with the columns {@code $key0}, {@code $key1}, ... and {@code $rank}. */
  SqlNode query(Rows rows) {
    List<SqlNode> keys = names(numbered("$key", rows.keys().size()));
    List<SqlNode> parts = new ArrayList<>();
    for (int i = 0; i < arguments.placed().size(); i++) {
      parts.add(candidates(i, rows).build());
    }
    return select(keys)
        .item(score(call("sum", name("$part")), call("max", name("$tail"))), "$rank")
        .from(unionAll(parts), "p")
        .groupBy(keys)
        .build();
  }

  /**
   * The query for a view or a subquery, whose rows have no key: its columns, then {@link
   * HiddenColumns#HYBRID_RANK} and {@link HiddenColumns#HYBRID_TIE}. Each ranking returns whole
   * rows with their values in all rankings. Rows that tie in all rankings share their score, and
   * come from the ranking that has found most of them. So no row appears twice, and duplicates
   * stay.
   */
  SqlNode wholeRows(SqlNode from, @Nullable SqlNode condition, List<String> columns) {
    List<SqlNode> values = new ArrayList<>(names(columns));
    values.addAll(arguments.placed());
    List<SqlNode> all = names(numbered("$key", values.size()));
    List<SqlNode> own = all.subList(0, columns.size());
    List<SqlNode> ranks = all.subList(columns.size(), all.size());
    List<SqlNode> parts = new ArrayList<>();
    for (int i = 0; i < ranks.size(); i++) {
      parts.add(
          candidates(i, new Rows(from, condition, values))
              .item(number(i), "$ranking")
              .item(over(call("count", name("$value")), ranks, List.of()), "$ties")
              .item(over(call("row_number"), ranks, List.of()), "$tie")
              .build());
    }
    SqlNode partOnce = when(equal(name("$tie"), number(1)), name("$part"), null);
    List<SqlNode> mostTiesFirst =
        List.of(apply(SqlStdOperatorTable.DESC, name("$ties")), name("$ranking"));
    SqlNode scored =
        select(own)
            .item(
                score(
                    over(call("sum", partOnce), ranks, List.of()),
                    over(call("max", name("$tail")), ranks, List.of())),
                "$rank")
            .item(over(call("rank"), ranks, mostTiesFirst), "$choice")
            .item(
                over(
                    call("row_number"),
                    List.of(),
                    Stream.concat(ranks.stream(), Stream.of(name("$tie"))).toList()),
                "$order")
            .from(unionAll(parts), "p")
            .build();
    return select(aliased(own, columns))
        .item(name("$rank"), HiddenColumns.HYBRID_RANK)
        .item(name("$order"), HiddenColumns.HYBRID_TIE)
        .from(scored, "s")
        .where(equal(name("$choice"), number(1)))
        .build();
  }

  /** The keys of the first rows of a ranking, and their {@code $part} of the score. */
  SelectBuilder candidates(int position, Rows rows) {
    SqlNode ranking = arguments.placed().get(position);
    SqlNode weight = cast(weights.isEmpty() ? number(1) : weights.get(position), DataType.DOUBLE);
    SqlNode rank = over(call("rank"), List.of(), List.of(order(ranking)));
    SqlNode part = divided(weight, plus(k(), rank));
    SelectBuilder best =
        select(names(numbered("$key", rows.keys().size())))
            .from(best(ranking, rows), "b")
            .where(isNotNull(name("$value")));
    if (depth == null) {
      return best.item(part, "$part");
    }
    SqlNode place = over(call("row_number"), List.of(), placeOrder(ranking, rows));
    return best.item(when(atMost(place, candidates), part, null), "$part")
        .item(divided(leastWeight(), plus(k(), place)), "$tail");
  }

  /** The first rows of a ranking. */
  private SqlNode best(SqlNode ranking, Rows rows) {
    SelectBuilder all =
        select(aliased(rows.keys(), numbered("$key", rows.keys().size())))
            .item(ranking, "$value")
            .from(rows.from())
            .where(rows.condition())
            .where(matches(ranking));
    SqlNode count = Objects.requireNonNullElse(depth, candidates);
    // A join may repeat a row.
    SqlNode distinct = (rows.from() instanceof SqlJoin ? all.distinct() : all).build();
    return new SqlOrderBy(
        ranking.getParserPosition(), distinct, Trees.list(placeOrder(ranking, rows)), null, count);
  }

  /** An index returns ties in a fixed order, which a join does not keep. */
  private static List<SqlNode> placeOrder(SqlNode ranking, Rows rows) {
    List<SqlNode> order = new ArrayList<>(List.of(order(ranking)));
    if (rows.from() instanceof SqlJoin) {
      order.addAll(names(numbered("$key", rows.keys().size())));
    }
    return order;
  }

  private static SqlNode order(SqlNode ranking) {
    SqlNode value = name("$value");
    return isDistance(ranking)
        ? value
        : apply(SqlStdOperatorTable.NULLS_LAST, apply(SqlStdOperatorTable.DESC, value));
  }

  static boolean isDistance(SqlNode ranking) {
    return ranking instanceof SqlCall call
        && (call.getOperator() instanceof DistanceOperator
            || call.getOperator().getName().toLowerCase(Locale.ROOT).endsWith("_distance"));
  }

  /** Rows without any of the words have no place in a ranking by words. Null for others. */
  private static @Nullable SqlNode matches(SqlNode ranking) {
    if (!(ranking instanceof SqlCall call)) {
      return null;
    } else if (call.getOperator() instanceof MatchFunction) {
      return call;
    }
    return call.getOperator().getName().equalsIgnoreCase("ts_rank") && call.operandCount() == 2
        ? FunctionOperator.call("$ts_matches", call.getParserPosition(), call.getOperandList())
        : null;
  }
}
