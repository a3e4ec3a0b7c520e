package io.phenixdb.planner.bind.search;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.parser.vector.DistanceOperator;
import io.phenixdb.planner.bind.macro.NamedArguments;
import io.phenixdb.planner.syntax.Placeholders;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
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
 */
final class FusedRanks {
  /** Lets the first places count; the 60 of the paper found less evidence than words alone. */
  private static final String DEFAULT_K = "5";

  /** Rows of each ranking that count, whatever the LIMIT: so the pages of a result fit together. */
  private static final int DEFAULT_CANDIDATES = 100;

  private static final int MOST_RANKINGS = 16;

  private final NamedArguments arguments;
  private final SqlNode candidates;
  private final List<SqlNode> weights;

  /**
   * Reads a call.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42883 or 22023 for wrong arguments
   */
  FusedRanks(SqlCall call) {
    arguments =
        new NamedArguments(
            call,
            Set.of("MODE", "K", "WEIGHTS", "CANDIDATES"),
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
            : number(
                "" + arguments.number("CANDIDATES", DEFAULT_CANDIDATES, 1, Integer.MAX_VALUE),
                call);
    SqlNode given = arguments.get("WEIGHTS");
    weights =
        given instanceof SqlCall array && given.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
            ? array.getOperandList()
            : List.of();
    if (given != null && weights.size() != rankings) {
      throw arguments.invalid(given, "takes an ARRAY of " + rankings + " WEIGHTS, one a ranking");
    }
  }

  /**
   * The rows that are ranked.
   *
   * @param from a table as it stands in FROM
   * @param keys expressions that tell its rows apart, as text
   */
  record Rows(SqlNode from, @Nullable SqlNode condition, List<String> keys) {}

  /** The query, with the columns {@code $key0}, {@code $key1}, ... and {@code $rank}. */
  SqlNode query(Rows rows) {
    Map<String, SqlNode> given = new HashMap<>();
    given.put("$from", rows.from());
    given.put("$k", Objects.requireNonNullElse(arguments.get("K"), number(DEFAULT_K, rows.from())));
    List<String> named = new ArrayList<>();
    List<String> keys = new ArrayList<>();
    for (String key : rows.keys()) {
      keys.add("\"$key" + keys.size() + '"');
      named.add(key + " AS " + keys.getLast());
    }
    String key = String.join(", ", keys);
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < arguments.placed().size(); i++) {
      SqlNode ranking = arguments.placed().get(i);
      String order = isDistance(ranking) ? "\"$value\"" : "\"$value\" DESC NULLS LAST";
      given.put("$best" + i, best(ranking, String.join(", ", named), order, rows));
      given.put("$weight" + i, weights.isEmpty() ? number("1", ranking) : weights.get(i));
      parts.add(
          """
          SELECT %s, CAST("$weight%d" AS DOUBLE) / (CAST("$k" AS DOUBLE) + RANK() OVER (ORDER BY %s))
            AS "$part" FROM "$best%d" AS b WHERE "$value" IS NOT NULL
          """
              .formatted(key, i, order, i));
    }
    return Placeholders.filled(
        PhenixParser.parseQuery(
            "SELECT %s, SUM(\"$part\") AS \"$rank\" FROM (%s) AS p GROUP BY %s"
                .formatted(key, String.join(" UNION ALL ", parts), key)),
        given);
  }

  /** The first rows of a ranking. */
  private SqlNode best(SqlNode ranking, String keys, String order, Rows rows) {
    SqlNode always = SqlLiteral.createBoolean(true, ranking.getParserPosition());
    SqlOrderBy all =
        (SqlOrderBy)
            Placeholders.filled(
                PhenixParser.parseQuery(
                    """
                    SELECT %s, "$ranking" AS "$value" FROM "$from" WHERE "$condition" AND "$matches"
                    ORDER BY %s
                    """
                        .formatted(keys, order)),
                Map.of(
                    "$ranking", ranking,
                    "$from", rows.from(),
                    "$condition", Objects.requireNonNullElse(rows.condition(), always),
                    "$matches", Objects.requireNonNullElse(matches(ranking), always)));
    return new SqlOrderBy(all.getParserPosition(), all.query, all.orderList, null, candidates);
  }

  private static boolean isDistance(SqlNode ranking) {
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

  private static SqlNode number(String digits, SqlNode near) {
    return SqlLiteral.createExactNumeric(digits, near.getParserPosition());
  }
}
