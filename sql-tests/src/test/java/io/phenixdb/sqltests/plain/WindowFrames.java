package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** RANGE frames with offsets of every type, and value functions that ignore NULLs. */
final class WindowFrames implements Scenario {
  private static final List<String> NUMBERS =
      List.of("0", "0.001", "0.01", "0.1", "0.5", "1", "2.505", "10000");
  private static final List<String> HOURS =
      List.of("0", "1 microsecond", "1 hour", "90 minutes", "23 hours");
  private static final List<String> DAYS =
      List.of(
          "1 hour", "23 hours", "24 hours", "1 day", "1 day", "2 days", "1 day 1 hour", "49 hours");

  /**
   * A sort key over the columns of the table.
   *
   * @param plain the key in a type for which PostgreSQL has such offsets
   */
  private record Key(String own, String plain, String offsetType, List<String> offsets) {
    Key(String sql, String offsetType, List<String> offsets) {
      this(sql, sql, offsetType, offsets);
    }
  }

  /**
   * Moments are whole hours, and months are added to midnights only. Otherwise a later key can have
   * an earlier bound, and the frames of PostgreSQL then depend on the function.
   */
  private static final List<Key> KEYS =
      List.of(
          new Key("n", "integer", List.of("0", "1", "40", "2147483647")),
          new Key("n::bigint", "bigint", List.of("3", "9223372036854775807")),
          new Key("n", "n::numeric", "numeric", List.of("0.5", "1.5", "39.999")),
          new Key("(n / 100.0)::numeric(3, 2)", "numeric", NUMBERS),
          new Key("(n / 8.0)::numeric", "numeric", NUMBERS),
          new Key("(n / 10.0)::real", "float8", NUMBERS),
          new Key("n / 10::float8", "float8", NUMBERS),
          new Key("t", "interval", DAYS),
          new Key("t", "interval", DAYS),
          new Key("t::timestamp", "interval", DAYS),
          new Key("t::date", "interval", DAYS),
          new Key(
              "t::date + n", "interval", List.of("1 month", "1 month -1 day", "2 months 1 hour")),
          new Key("(t::date + n)::timestamptz", "interval", List.of("1 month", "30 days")),
          new Key("t::time", "interval", HOURS),
          new Key("t::time", "interval", DAYS),
          new Key("t::timetz", "interval", HOURS),
          new Key("n * INTERVAL '1 hour'", "interval", DAYS),
          new Key("t - '2020-01-01'", "interval", DAYS));

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    Timeline times = Timeline.of("timestamptz", draw);
    trial.setZone(times.zone());
    trial.define("CREATE TABLE sale (id int, shop int, t timestamptz, n int, v int)");
    trial.distribute("sale", "id");
    List<String> rows = new ArrayList<>();
    for (int id = draw.number(5, 40); id > 0; id--) {
      long hours =
          draw.chance(50) ? draw.number(-60, 60) : 24L * draw.number(-2, 2) + draw.number(-2, 2);
      rows.add(
          "(%s, %s, %s, %s, %s)"
              .formatted(
                  id,
                  draw.number(1, 2),
                  draw.chance(8)
                      ? "NULL"
                      : times.constant(times.center() + hours * 3_600_000_000L).plain(),
                  draw.chance(8)
                      ? "NULL"
                      : draw.of(List.of(draw.number(-5, 5), draw.number(-999, 999))),
                  draw.chance(40) ? "NULL" : draw.number(1, 999)));
    }
    trial.change("INSERT INTO sale VALUES " + String.join(", ", rows));
    for (int i = 0; i < 12; i++) {
      compareRange(trial, draw);
    }
    for (int i = 0; i < 4; i++) {
      compareValues(trial, draw);
    }
  }

  private static void compareRange(Trial trial, Draw draw) {
    Key key = draw.of(KEYS);
    Constant start = new Constant(key.offsetType(), draw.of(key.offsets()));
    Constant end = new Constant(key.offsetType(), draw.of(key.offsets()));
    String query =
        "SELECT id, sum(id) OVER w, count(v) OVER w, min(v) OVER w FROM sale WINDOW w AS (%s ORDER BY %%s %s RANGE %s)"
            .formatted(
                draw.of("", "PARTITION BY shop"), draw.of("", "DESC", "NULLS FIRST"), frame(draw));
    Function<Constant, String> spelled =
        offset ->
            !key.own().equals(key.plain())
                ? offset.text()
                : draw.chance(30) && offset.text().matches("\\d+\\.\\d+")
                    ? offset.text()
                    : offset.any(draw, Place.STATEMENT);
    trial.compare(
        query.formatted(key.own(), spelled.apply(start), spelled.apply(end)),
        query.formatted(key.plain(), start.plain(), end.plain()));
  }

  /** A frame with a format specifier for each offset. */
  private static String frame(Draw draw) {
    List<String> bounds =
        List.of(
            "UNBOUNDED PRECEDING",
            "%s PRECEDING",
            "CURRENT ROW",
            "%s FOLLOWING",
            "UNBOUNDED FOLLOWING");
    int first = draw.number(0, 3);
    return "BETWEEN %s AND %s%s"
        .formatted(
            bounds.get(first),
            bounds.get(draw.number(Math.max(1, first), 4)),
            draw.chance(70) ? "" : " EXCLUDE " + draw.of("CURRENT ROW", "GROUP", "TIES"));
  }

  /** PostgreSQL has no IGNORE NULLS, so it picks from the array of a frame's values. */
  private static void compareValues(Trial trial, Draw draw) {
    int nth = draw.number(1, 3);
    String order = draw.of("", "PARTITION BY shop") + " ORDER BY id ";
    String frame = order + "ROWS " + frame(draw).formatted(draw.number(0, 5), draw.number(0, 5));
    String values = "array_agg(v) FILTER (WHERE v IS NOT NULL) OVER ";
    trial.compare(
        """
        SELECT id, first_value(v) IGNORE NULLS OVER (%1$s), last_value(v) IGNORE NULLS OVER (%1$s),
          nth_value(v, %3$s) IGNORE NULLS OVER (%1$s), lag(v, %3$s) IGNORE NULLS OVER (%2$s),
          lead(v, %3$s) IGNORE NULLS OVER (%2$s) FROM sale
        """
            .formatted(frame, order, nth),
        """
        SELECT id, own[1], own[cardinality(own)], own[%3$s], before[cardinality(before) + 1 - %3$s], after[%3$s]
        FROM (SELECT id, %4$s(%1$s) AS own,
          %4$s(%2$s ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS before,
          %4$s(%2$s ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING) AS after FROM sale) frames
        """
            .formatted(frame, order, nth, values));
  }
}
