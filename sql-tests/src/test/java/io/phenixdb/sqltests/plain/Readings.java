package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.math.BigDecimal;
import java.util.List;

/**
 * The tables {@code reading} and {@code device}, changes to them, and aggregates over them. Their
 * floating-point numbers have exact sums in double precision. Confined to one thread.
 */
final class Readings {
  /** An aggregate over {@code reading AS r}, for the engine and for PostgreSQL. */
  record Aggregate(String own, String plain, boolean isNumber) {
    Aggregate(String sql) {
      this(sql, sql, true);
    }
  }

  private static final List<Aggregate> AGGREGATES =
      List.of(
          new Aggregate("count(*)"),
          new Aggregate("count(v)"),
          new Aggregate("sum(r.v)"),
          new Aggregate("avg(v)"),
          new Aggregate("max(v) - min(r.v)"),
          new Aggregate("sum(v) FILTER (WHERE v > 20)"),
          new Aggregate("min(price)"),
          new Aggregate("sum(price * v)"),
          new Aggregate("avg(price)"),
          new Aggregate("avg(coarse)"),
          new Aggregate("sum(fine)"),
          new Aggregate("avg(fine)"),
          new Aggregate("count(DISTINCT r.device)"),
          new Aggregate("percentile_disc(0.5) WITHIN GROUP (ORDER BY v)"),
          new Aggregate("first(v, r.id)", "(array_agg(v ORDER BY r.id))[1]", true),
          new Aggregate("last(price, r.id)", "(array_agg(price ORDER BY r.id DESC))[1]", true),
          new Aggregate("bool_or(v > 30)", "bool_or(v > 30)", false),
          new Aggregate("max(v::text)", "max(v::text)", false));

  private final Trial trial;
  private final Draw draw;
  private final Timeline times;
  private final boolean infinite;
  private int lastId;

  /**
   * Creates and fills the tables.
   *
   * @param infinite whether some times are infinite
   */
  Readings(Trial trial, Timeline times, boolean infinite) {
    this.trial = trial;
    this.draw = trial.draw();
    this.times = times;
    this.infinite = infinite && !times.isOfIntegers();
    trial.setZone(draw.chance(50) ? times.zone() : draw.of(Timeline.ZONES));
    trial.define("CREATE TABLE device (id int PRIMARY KEY, name text)");
    trial.define("INSERT INTO device VALUES (1, 'b'), (2, 'a'), (3, 'b')");
    trial.define(
        "CREATE TABLE reading (id int PRIMARY KEY, t %s, device int, v int, price numeric(8, 2), coarse real, fine float8)"
            .formatted(times.type()));
    trial.distribute("reading", "id");
    if (draw.chance(30)) {
      trial.command("CREATE INDEX ON reading (device, t)");
    }
    trial.change(insert(draw.number(3, 40)));
  }

  Aggregate aggregate() {
    return draw.of(AGGREGATES);
  }

  /** One whose partial results can be merged. */
  Aggregate additiveAggregate() {
    return draw.of(
        AGGREGATES.stream().filter(each -> !each.own().matches(".*(DISTINCT|WITHIN).*")).toList());
  }

  /** A statement that adds a few rows. */
  String insert() {
    return insert(draw.number(1, 5));
  }

  private String insert(int count) {
    return "INSERT INTO reading VALUES "
        + String.join(", ", draw.times(count, count, () -> row(++lastId)));
  }

  private String row(int id) {
    return "(%s, %s, %s, %s, %s, %s, %s)"
        .formatted(
            id,
            time(),
            orNull(draw.number(1, 4)),
            orNull(draw.number(-5, 50)),
            orNull(BigDecimal.valueOf(draw.number(-100, 9_999), 2)),
            orNull(draw.chance(15) ? 16_777_216 : draw.number(0, 9)),
            orNull(draw.number(1, 400) / 8.0));
  }

  private String time() {
    return infinite && draw.chance(3)
        ? draw.of("'infinity'", "'-infinity'")
        : orNull(times.constant(times.time(draw)).plain());
  }

  private String orNull(Object value) {
    return draw.chance(8) ? "NULL" : value.toString();
  }

  /** A statement that changes rows. */
  String change() {
    int id = draw.number(1, lastId);
    String some =
        draw.of(
            "id = " + id,
            "id BETWEEN %s AND %s".formatted(id, id + 3),
            "t BETWEEN %s AND %s AND id %% 2 = 0".formatted(time(), time()));
    return switch (draw.number(0, 11)) {
      case 0, 1 -> "UPDATE reading SET v = v + 1, fine = 3 WHERE " + some;
      case 2 -> "UPDATE reading SET t = %s WHERE %s".formatted(time(), some);
      case 3, 4 -> "DELETE FROM reading WHERE " + some;
      case 5 ->
          "INSERT INTO reading VALUES %s ON CONFLICT (id) DO UPDATE SET t = excluded.t"
              .formatted(row(id));
      case 6 -> "UPDATE device SET name = '%s' WHERE id = %s".formatted(draw.of("a", "c"), id % 4);
      default -> insert();
    };
  }
}
