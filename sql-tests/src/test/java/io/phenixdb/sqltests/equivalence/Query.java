package io.phenixdb.sqltests.equivalence;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A query of the table {@code t (id, v)} and its distinct values in {@code pool (id, v)}. It
 * returns ids and counts where values can be equal but spelled differently.
 *
 * @param sql with {@code ?} for each value
 */
record Query(String sql, List<Value> values) {
  private static final List<String> COMPARISONS =
      List.of("=", "<>", "<", "<=", ">", ">=", "IS DISTINCT FROM", "IS NOT DISTINCT FROM");
  private static final String FILTER = "SELECT count(*), sum(id) FROM t WHERE ";

  /** In a form, OP is a comparison, DIR a direction and TYPE the column's type. */
  private static final List<String> FORMS =
      List.of(
          FILTER + "v = ?",
          FILTER + "v < ?",
          FILTER + "v >= ?",
          FILTER + "v OP ?",
          FILTER + "? OP v",
          FILTER + "v OP CAST(? AS TYPE)",
          FILTER + "v BETWEEN ? AND ?",
          FILTER + "v NOT BETWEEN ? AND ?",
          FILTER + "v IN (?, ?)",
          FILTER + "v NOT IN (?, ?, ?)",
          FILTER + "v OP ? OR v OP ? OR v IS NULL",
          FILTER + "v IS NOT NULL AND (v, id) > (?, 5)",
          FILTER + "coalesce(v, ?) OP ?",
          FILTER + "greatest(v, ?) = v",
          FILTER + "nullif(v, ?) IS NULL",
          FILTER + "v = ANY (ARRAY[CAST(? AS TYPE), CAST(? AS TYPE)])",
          FILTER + "v = (SELECT min(v) FROM t)",
          FILTER + "v = (SELECT max(v) FROM t WHERE v < ?)",
          FILTER + "v = (SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY v) FROM t)",
          FILTER + "v = (SELECT mode() WITHIN GROUP (ORDER BY v) FROM t)",
          FILTER + "v IN (SELECT v FROM pool WHERE id % 3 = 0)",
          FILTER + "v NOT IN (SELECT v FROM pool WHERE id % 3 = 1)",
          FILTER + "NOT EXISTS (SELECT FROM pool p WHERE p.id = 2 AND p.v OP t.v)",
          "SELECT id, md5(CAST(v AS TEXT)) FROM t ORDER BY id LIMIT 60",
          "SELECT id FROM t ORDER BY v DIR, id LIMIT 100",
          "SELECT id FROM t WHERE v OP ? ORDER BY v DIR, id LIMIT 3",
          "SELECT count(*), sum(id) FROM (SELECT id FROM t ORDER BY v DIR FETCH FIRST 2 ROWS WITH TIES) s",
          "SELECT DISTINCT ON (v) id FROM t ORDER BY v DIR, id",
          "SELECT min(id), count(*) FROM t GROUP BY v ORDER BY v DIR",
          "SELECT count(v), count(DISTINCT v) FROM t",
          "SELECT sum(id * r), sum(n) FROM (SELECT id, rank() OVER (ORDER BY v DIR) r, count(*) OVER (PARTITION BY v) n FROM t) s",
          "SELECT count(*) FROM (SELECT v FROM t EXCEPT SELECT v FROM pool WHERE id % 2 = 0) s",
          "SELECT count(*), sum(t.id * p.id) FROM pool p JOIN t ON t.v OP p.v",
          "SELECT count(*), sum(t.id) FROM pool p LEFT JOIN t ON t.v = p.v WHERE p.id = 1",
          "SELECT count(*), sum(t.id) FROM t FULL JOIN (SELECT v FROM t WHERE id < 4) s ON t.v = s.v");

  /** Only the values give these their types. */
  private static final List<String> NUMBER_FORMS =
      List.of(
          FILTER + "v OP least(?, ?)",
          FILTER + "? < ?",
          "SELECT CAST(least(?, ?) AS NUMERIC) = CAST(? AS NUMERIC)",
          "SELECT id, CAST(v * ? AS NUMERIC) FROM t WHERE v BETWEEN -1000 AND 1000 ORDER BY id LIMIT 20");

  private static final List<String> LITERAL_FORMS =
      List.of(
          FILTER + "v IN (?, 0.5)",
          "SELECT CAST(v * ? / 7 AS TEXT) FROM t WHERE v BETWEEN -1000 AND 1000 ORDER BY id LIMIT 20",
          "SELECT CAST(round(CAST(v AS NUMERIC(12, 4)), ?) AS TEXT) FROM t WHERE v BETWEEN -1000 AND 1000 ORDER BY id LIMIT 20");

  /** Sums of floating-point numbers depend on their order, so only exact numbers are added. */
  private static final String SUMS = "SELECT sum(v), avg(v) FROM t WHERE v BETWEEN -1e20 AND 1e20";

  /** One query of each form. */
  static List<Query> all(TypeSample type, Supplier<Value> values, Random random) {
    List<Query> queries = new ArrayList<>();
    FORMS.forEach(form -> queries.add(of(form, type, values, random)));
    if (type.isNumber()) {
      Supplier<Value> numbers =
          () ->
              Stream.generate(values)
                  .filter(value -> value.java() != null)
                  .findFirst()
                  .orElseThrow();
      NUMBER_FORMS.forEach(form -> queries.add(of(form, type, numbers, random)));
    }
    if (type.isNumber() && !type.isApproximate()) {
      queries.add(new Query(SUMS, List.of()));
    }
    return queries;
  }

  /** Queries that show the type of a number's literal, with and without an exponent. */
  static Stream<Query> ofLiteral(String number) {
    return Stream.of(number, number + "e0")
        .flatMap(literal ->
            LITERAL_FORMS.stream()
                .map(form ->
                    new Query(
                        form, List.of(new Value(literal, literal, new BigDecimal(literal))))));
  }

  private static Query of(String form, TypeSample type, Supplier<Value> values, Random random) {
    String sql =
        Pattern.compile("OP")
            .matcher(form)
            .replaceAll(_ -> COMPARISONS.get(random.nextInt(COMPARISONS.size())))
            .replace(
                "DIR",
                List.of("ASC", "DESC", "NULLS FIRST", "DESC NULLS LAST").get(random.nextInt(4)))
            .replace("TYPE", type.sql());
    return new Query(
        sql, Stream.generate(values).limit(form.chars().filter(c -> c == '?').count()).toList());
  }

  /** The query with literals. */
  String text() {
    Iterator<Value> next = values.iterator();
    return Pattern.compile("\\?")
        .matcher(sql)
        .replaceAll(_ -> Matcher.quoteReplacement(next.next().literal()));
  }

  /** The same query as a statement shape of its own, which shares no plan with other shapes. */
  Query inShape(int number) {
    return new Query("WITH shape_" + number + " AS (SELECT NULL) " + sql, values);
  }

  /** The same query with other literals of the same kinds. */
  Query withOtherLiterals() {
    return new Query(
        sql,
        values.stream()
            .map(value ->
                new Value(
                    "",
                    (value.java() instanceof Number
                        ? value.literal().replaceFirst("\\d", "0$0")
                        : Value.quote(value.text() + "0")),
                    null))
            .toList());
  }
}
