package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Queries that need few rows of each series: the last ones, a window of time, or the partners of an
 * ASOF join. The table is large enough for skip scans, seeks and skipped blocks, and has ties,
 * NULLs and uncommitted changes. Used once.
 */
final class SeriesAccess {
  private static final int ROWS = 9_000;
  private static final int TIMES = 500;

  private final Trial trial;
  private final Draw draw;

  /** The time with a number. */
  private final UnaryOperator<String> time;

  private SeriesAccess(Trial trial) {
    this.trial = trial;
    this.draw = trial.draw();
    this.time =
        draw.of(
            List.<UnaryOperator<String>>of(
                n -> "(TIMESTAMP '2026-01-01' + (" + n + ") * INTERVAL '1 minute')",
                n ->
                    "(TIMESTAMPTZ '1969-12-31 20:00+00' + ("
                        + n
                        + ") * INTERVAL '59.9999 seconds')",
                n -> "(TIMESTAMPTZ '2026-10-01 00:00+00' + (" + n + ") * INTERVAL '3 hours')",
                n -> "(DATE '1969-06-01' + (" + n + "))",
                n -> "((" + n + ")::bigint * 1000 - 70000)"));
  }

  /** The scenario. */
  static void run(Trial trial) {
    new SeriesAccess(trial).run();
  }

  private void run() {
    fill();
    for (int round = 0; round < 3; round++) {
      trial.define("BEGIN");
      trial.change(change());
      for (int i = 0; i < 14; i++) {
        trial.command("SET verification_seed = " + (draw.chance(50) ? 0 : draw.number(1, 9_999)));
        compare();
      }
      for (int i = 0; i < 4 && anyTime().contains("TIMESTAMP"); i++) {
        compareBuckets();
        compareSteps();
      }
      trial.define("COMMIT");
      trial.command("RESET verification_seed");
      trial.maintain();
    }
  }

  private void fill() {
    int devices = draw.of(List.of(3, 17, 40, 2_000));
    String number = draw.of("i * " + TIMES + " / " + ROWS, "i * 37 % " + TIMES);
    trial.define(
        """
        CREATE TABLE sample AS
        SELECT i AS id, NULLIF('site ' || i % 3, 'site 2') AS site, NULLIF(i % {devices}, 1) AS device,
          CASE WHEN i % {rare} > 0 THEN {time} END AS t, i * 7 % 100 AS v
        FROM generate_series(1, {rows}) i
        """
            .replace("{devices}", "" + devices)
            .replace("{rare}", "" + draw.of(List.of(41, 1_000, 2 * ROWS)))
            .replace("{time}", time.apply(number))
            .replace("{rows}", "" + ROWS));
    trial.define(
        "CREATE TABLE event AS SELECT i AS id, NULLIF(i % 5, 4) AS device, "
            + time.apply("NULLIF(i, 3) * 61 - 40")
            + " AS t FROM generate_series(0, 10) i");
    for (String columns : draw.some(List.of("site, device, t", "t", "device, v"), 0, 1)) {
      trial.define("CREATE INDEX ON sample (" + columns + ")");
    }
    if (draw.chance(85)) {
      trial.define("CREATE INDEX ON sample (device, t" + draw.of("", ", id") + ")");
    }
    trial.distribute("sample", draw.of("id", "device"));
    if (draw.chance(70)) {
      trial.maintain();
    }
  }

  private String anyTime() {
    return time.apply("" + draw.number(-5, TIMES + 5));
  }

  private String change() {
    return draw.of(
        "DELETE FROM sample WHERE t > " + anyTime() + " AND id % 4 > 0",
        "UPDATE sample SET t = " + anyTime() + " WHERE id % 97 = 0",
        "UPDATE sample SET device = device + 1 WHERE id % 11 = 0",
        "INSERT INTO sample SELECT -id, site, 2, t, v FROM sample WHERE id % 501 = 1 AND id > 0");
  }

  private String condition() {
    List<String> all =
        List.of(
            "t <= " + anyTime(),
            "t > " + anyTime(),
            "(t < " + anyTime() + " OR t >= " + anyTime() + " OR t IS NULL)",
            "device IN (0, 2, 5, 16)",
            "device = 2",
            "(device > 1 OR device IS NULL)",
            "site = 'site 1'",
            "v < " + draw.of("2", "50"));
    return draw.chance(30) ? "TRUE" : String.join(" AND ", draw.some(all, 1, 2));
  }

  private void compare() {
    String rows = " FROM sample WHERE " + condition();
    String keys = draw.of("device", "device", "site, device", "site");
    String order = "t" + draw.of("", " DESC", " DESC", " DESC NULLS LAST", " NULLS FIRST");
    switch (draw.number(0, 7)) {
      case 0 ->
          same(
              "SELECT DISTINCT ON (%s) *%s ORDER BY %s, %s, id, v"
                  .formatted(keys, rows, keys, order));
      case 1 ->
          same(
              "SELECT %s, t, n FROM (SELECT *, %s OVER (PARTITION BY %s ORDER BY %s) n%s) x WHERE n %s"
                  .formatted(
                      keys,
                      draw.of("row_number()", "rank()"),
                      keys,
                      order,
                      rows,
                      draw.of("= 1", "<= 3", "< 3", "= 2")));
      case 2 ->
          same(
              "SELECT %s%s%s GROUP BY %s"
                  .formatted(keys, draw.of("", ", max(t)", ", min(t), max(t)"), rows, keys));
      case 3 -> {
        boolean last = draw.chance(50);
        String groups = draw.of("", " GROUP BY " + keys);
        trial.compare(
            "SELECT %s(t, t)%s%s".formatted(last ? "last" : "first", rows, groups),
            "SELECT %s(t)%s%s".formatted(last ? "max" : "min", rows, groups));
      }
      case 4 ->
          same(
              "SELECT t, id, v%s ORDER BY %s, id, v LIMIT %s"
                  .formatted(rows, order, draw.of("1", "7 OFFSET 30", "300")));
      case 5 ->
          same(
              "SELECT id%s AND device IN (SELECT device FROM event WHERE id = %s)"
                  .formatted(rows, draw.number(0, 5)));
      default -> compareAsof();
    }
  }

  /** A bound of buckets skips blocks of times. */
  private void compareBuckets() {
    String width = "'" + draw.of("7 minutes", "2 hours", "9 days") + "'";
    String truncated =
        "date_trunc('"
            + draw.of("hour", "day", "week", "month")
            + "', %s"
            + (anyTime().contains("TZ")
                ? draw.of("", ", 'Europe/Berlin'", ", 'Pacific/Kiritimati'")
                : "")
            + ")";
    boolean binned = draw.chance(50);
    String origin = anyTime();
    String own = binned ? "time_bucket(" + width + ", %s, " + origin + ")" : truncated;
    String plain = binned ? "date_bin(" + width + ", %s, " + origin + ")" : truncated;
    String limit = anyTime();
    String query =
        "SELECT count(*), sum(id) FROM sample WHERE %s "
            + draw.of("=", "<=", "<", ">=", ">")
            + " %s";
    trial.compare(
        query.formatted(own.formatted("t"), own.formatted(limit)),
        query.formatted(plain.formatted("t"), plain.formatted(limit)));
  }

  /** The buckets of Grafana, which are computed once for the rows of a step. */
  private void compareSteps() {
    String seconds = draw.of("1", "60", "300", "86400", "90.5", "(-60)");
    String step = "floor(extract(epoch FROM t) / " + seconds + ")";
    same(
        "SELECT %s, count(*), sum(id) FROM sample WHERE %s GROUP BY 1"
            .formatted(
                draw.of(
                    step + " * " + seconds,
                    "to_timestamp(" + step + " * " + seconds + ")",
                    step + "::bigint % 7",
                    step + "::text"),
                condition()));
  }

  private void same(String query) {
    trial.compare(query, query);
  }

  private void compareAsof() {
    String match = "e.t " + draw.of(">=", ">", "<=", "<") + " s.t";
    String span = "(" + time.apply("9") + " - " + time.apply("0") + ")";
    String on =
        draw.of(
                "e.device = s.device",
                "e.device = s.device",
                "e.device IS NOT DISTINCT FROM s.device")
            + draw.of(
                "",
                "",
                " AND e.t - s.t < " + span,
                " AND s.v < e.id * 9",
                " AND e.id <> 0 AND s.v / e.id > 3");
    String kind = draw.of("", "LEFT");
    trial.compare(
        "SELECT e.id, s.t FROM event e %s ASOF JOIN sample s MATCH_CONDITION %s ON %s"
            .formatted(kind, match, on),
        "SELECT e.id, x.t FROM event e %s JOIN LATERAL (SELECT s.t FROM sample s WHERE %s AND %s ORDER BY s.t %s LIMIT 1) x ON TRUE"
            .formatted(
                kind,
                match,
                on.replace("s.v / e.id", "s.v / NULLIF(e.id, 0)"),
                match.contains(">") ? "DESC" : ""));
  }
}
