package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.ArrayList;
import java.util.List;

/** COUNTER_AGG, STATE_AGG, HISTOGRAM and LTTB, against windows and a recursive query. */
final class SeriesAggregates implements Scenario {
  private static final String HOUR = "date_trunc('hour', t)";

  /** Each sample of a counter with the one before it, and the increase since then. */
  private static final String STEPS =
      """
      WITH steps AS (
        SELECT *, CASE WHEN v < p THEN v ELSE v - p END AS rise
        FROM (SELECT port, t, v, lag(v) OVER w AS p, lag(t) OVER w AS since
              FROM sample WHERE v <> 'NaN' WINDOW w AS (PARTITION BY port ORDER BY t)) x)
      """;

  /** Each state with the time until which it holds. */
  private static final String STAYS =
      """
      WITH stays AS (
        SELECT port, t, state, lead(t) OVER (PARTITION BY port ORDER BY t) AS until
        FROM sample WHERE state IS NOT NULL)
      """;

  @Override
  public void run(Trial trial) {
    fill(trial);
    Draw draw = trial.draw();
    compareCounters(trial);
    compareStates(trial, draw.of("'on'", "'off'", "'never'"));
    int buckets = draw.number(1, 7);
    String bounds = draw.of("0, 50", "12.5, 40", "-10, 20") + ", " + buckets;
    trial.compare(
        "SELECT port, histogram(v, %s) FROM sample WHERE v <> 'NaN' GROUP BY port"
            .formatted(bounds),
        """
        SELECT port, ARRAY(SELECT count(s.v)::int FROM generate_series(0, %s + 1) k
          LEFT JOIN sample s ON s.port = p.port AND width_bucket(NULLIF(v, 'NaN'), %s) = k GROUP BY k ORDER BY k)
        FROM (SELECT DISTINCT port FROM sample WHERE v <> 'NaN') p
        """
            .formatted(buckets, bounds));
    compareDownsampling(trial, draw.of(List.of(3, 4, 9, 25, 500)));
  }

  /** The rows come in no order. Values and times are small multiples of powers of two. */
  private static void fill(Trial trial) {
    Draw draw = trial.draw();
    String type = draw.of("timestamp", "timestamptz");
    trial.define(
        "CREATE TABLE sample (id int, port int, t %s, v float8, state text)".formatted(type));
    trial.distribute("sample", draw.of("id", "port"));
    List<String> rows = new ArrayList<>();
    for (int id = draw.number(40, 90), seconds = 0; id > 0; id--) {
      seconds += draw.of(List.of(64, 256, 512, 512, 4_096));
      rows.add(
          "(%s, %s, %s '2026-03-01' + %s * INTERVAL '1 second', %s, %s)"
              .formatted(
                  id,
                  draw.of("1", "1", "2"),
                  type,
                  seconds,
                  draw.chance(85)
                      ? draw.number(0, 60) + draw.of("", ".5")
                      : draw.of("NULL", "'NaN'"),
                  draw.of("'on'", "'on'", "'off'", "''", "NULL")));
    }
    trial.change("INSERT INTO sample VALUES " + String.join(", ", draw.shuffled(rows)));
  }

  private static String hourly(String summary) {
    return "(SELECT port, %s AS hour, %s AS s FROM sample GROUP BY 1, 2 HAVING %s IS NOT NULL) h"
        .formatted(HOUR, summary, summary);
  }

  /** A summary of each port, made at once or from those of its hours. */
  private static String whole(String summary, Draw draw) {
    return draw.chance(50)
        ? "(SELECT port, " + summary + " AS s FROM sample GROUP BY port) x WHERE s IS NOT NULL"
        : "(SELECT port, rollup(s) AS s FROM " + hourly(summary) + " GROUP BY port) x";
  }

  private static void compareCounters(Trial trial) {
    trial.compare(
        "SELECT port, delta(s), rate(s), time_delta(s), num_elements(s), num_changes(s), num_resets(s) FROM "
            + whole("counter_agg(t, v)", trial.draw()),
        STEPS
            + """
            SELECT port, coalesce(sum(rise), 0), sum(rise) / nullif(extract(epoch FROM max(t) - min(t)), 0)::float8,
              extract(epoch FROM max(t) - min(t))::float8, count(*), count(*) FILTER (WHERE v <> p), count(*) FILTER (WHERE v < p)
            FROM steps GROUP BY port
            """);
    String arguments = "(s, hour, INTERVAL '1' HOUR, lag(s) OVER w, lead(s) OVER w)";
    trial.compare(
        "SELECT port, hour, round(interpolated_delta%s::numeric, 5), round(interpolated_rate%s::numeric, 8) FROM %s WINDOW w AS (PARTITION BY port ORDER BY hour)"
            .formatted(arguments, arguments, hourly("counter_agg(t, v)")),
        STEPS
            + """
            SELECT h.port, hour, round(coalesce(sum(part * rise / length), 0)::numeric, 5),
              round((sum(part * rise / length) / nullif(sum(part), 0))::numeric, 8)
            FROM (SELECT DISTINCT port, %s AS hour FROM steps) h LEFT JOIN LATERAL (
              SELECT rise, extract(epoch FROM t - since)::float8 AS length,
                extract(epoch FROM least(t, hour + '1 hour') - greatest(since, hour))::float8 AS part
              FROM steps s WHERE s.port = h.port AND t > hour AND since < hour + '1 hour') x ON TRUE
            GROUP BY 1, 2
            """
                .formatted(HOUR));
  }

  private static void compareStates(Trial trial, String state) {
    trial.compare(
        "SELECT port, extract(epoch FROM duration_in(s, %s))::int FROM %s"
            .formatted(state, whole("state_agg(t, state)", trial.draw())),
        STAYS
            + "SELECT port, coalesce(sum(extract(epoch FROM until - t)) FILTER (WHERE state = %s), 0)::int FROM stays GROUP BY port"
                .formatted(state));
    trial.compare(
        "SELECT port, hour, extract(epoch FROM interpolated_duration_in(s, %s, hour, INTERVAL '1' HOUR, lag(s) OVER w))::int FROM %s WINDOW w AS (PARTITION BY port ORDER BY hour)"
            .formatted(state, hourly("state_agg(t, state)")),
        STAYS
            + """
            SELECT port, hour, (
              SELECT coalesce(sum(extract(epoch FROM least(until, hour + '1 hour') - greatest(t, hour))), 0)::int
              FROM stays s WHERE s.port = h.port AND state = %s AND t < hour + '1 hour' AND (until > hour) IS NOT FALSE)
            FROM (SELECT DISTINCT port, %s AS hour FROM stays) h
            """
                .formatted(state, HOUR));
  }

  private static void compareDownsampling(Trial trial, int points) {
    trial.compare(
        "SELECT time, value FROM unnest((SELECT lttb(t, v, %s) FROM sample))".formatted(points),
        """
        WITH RECURSIVE numbered AS (
          SELECT t, v, extract(epoch FROM t) AS x, v::numeric AS y, row_number() OVER (ORDER BY t) - 1 AS i, count(*) OVER () AS n
          FROM sample WHERE v <> 'NaN'),
        p AS (SELECT *, CASE WHEN n <= # THEN i ELSE ceil(i * (# - 2.0) / (n - 2)) END AS bucket FROM numbered),
        kept AS (
          SELECT t, v, x, y, bucket FROM p WHERE i = 0
          UNION ALL
          SELECT b.* FROM kept a, LATERAL (
            SELECT b.t, b.v, b.x, b.y, b.bucket
            FROM p b, (SELECT sum(x - a.x) AS x, sum(y - a.y) AS y FROM p WHERE bucket = a.bucket + 2) c
            WHERE b.bucket = a.bucket + 1 ORDER BY abs(c.x * (b.y - a.y) - c.y * (b.x - a.x)) DESC, b.i LIMIT 1) b)
        SELECT t, v FROM kept
        """
            .replace("#", "" + points));
  }
}
