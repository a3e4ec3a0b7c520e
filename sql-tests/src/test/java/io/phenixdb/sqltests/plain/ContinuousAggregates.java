package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Random continuous aggregates under changes, refreshes and restarts. PostgreSQL has an ordinary
 * view in the place of each. Crashes and concurrent sessions are left to the module torture.
 */
final class ContinuousAggregates {
  private final Trial trial;
  private final Draw draw;
  private final Timeline times;
  private final Readings readings;
  private final List<String> views = new ArrayList<>();

  /** Whether the buckets become final at once, so that the views have to merge all later rows. */
  private final boolean isFinal;

  private ContinuousAggregates(Trial trial, boolean isFinal) {
    this.trial = trial;
    this.isFinal = isFinal;
    this.draw = trial.draw();
    this.times = Timeline.ofMoments(draw);
    this.readings = new Readings(trial, times, true);
  }

  /** The scenario of continuous aggregates. */
  static void run(Trial trial) {
    ContinuousAggregates scenario = new ContinuousAggregates(trial, false);
    scenario.createViews();
    for (int i = 0; i < 10; i++) {
      scenario.step(scenario.readings::change);
    }
  }

  /** The scenario of final buckets. In its second half, only PostgreSQL keeps the old rows. */
  static void backfill(Trial trial) {
    ContinuousAggregates scenario = new ContinuousAggregates(trial, true);
    scenario.createViews();
    for (int i = 0; i < 10; i++) {
      scenario.step(scenario.readings::insert);
      if (trial.draw().chance(40)) {
        if (i < 5) {
          scenario.correct();
        } else {
          trial.command("DELETE FROM reading WHERE t BETWEEN '2000-01-01' AND '2024-06-01'");
        }
      }
    }
  }

  private void createViews() {
    createOverTable();
    createOverTable();
    createOverView();
  }

  private void correct() {
    trial.change("UPDATE reading SET v = v + 1, fine = 3 WHERE id % 3 = " + draw.number(0, 2));
    for (String view : views) {
      trial.command("REFRESH MATERIALIZED VIEW " + view + " WHERE true");
      compare(view);
    }
  }

  /** Buckets for the engine and for PostgreSQL. */
  private record Cut(String own, String plain) {}

  private Cut cut(String time) {
    if (draw.chance(75)) {
      Bucketing buckets = Bucketing.any(times, draw);
      return new Cut(buckets.call(time, draw, Place.FIXED), buckets.plain(time));
    }
    Constant unit =
        new Constant(
            "text",
            switch (times.scale()) {
              case HOURS -> draw.of("minute", "hour", "hour");
              case DAYS -> draw.of("day", "day", "week");
              case MONTHS -> draw.of("week", "month", "quarter", "year");
            });
    Constant zone = new Constant("text", times.zone());
    String own = (draw.chance(50) ? unit.plain() : "'" + unit.text() + "'") + ", " + time;
    return new Cut(
        "date_trunc(%s%s)"
            .formatted(own, times.hasZone() ? ", " + zone.any(draw, Place.FIXED) : ""),
        "CAST(date_trunc(%s, %s%s) AS %s)"
            .formatted(
                unit.plain(), time, times.hasZone() ? ", " + zone.plain() : "", times.type()));
  }

  private void createOverTable() {
    Cut cut = cut(draw.of("t", "r.t"));
    List<String> keys = draw.some(List.of("r.device", "d.name", "r.id % 2"), 0, 2);
    String own = cut.own() + " AS b, count(*) AS n";
    String plain = cut.plain() + " AS b, count(*) AS n";
    for (int i = draw.number(1, 3); i > 0; i--) {
      Readings.Aggregate aggregate = isFinal ? readings.additiveAggregate() : readings.aggregate();
      own += ", " + aggregate.own() + " AS a" + i;
      plain += ", " + aggregate.plain() + " AS a" + i;
    }
    String listed = keys.stream().map(key -> ", " + key).collect(Collectors.joining());
    String rows =
        (isFinal || draw.chance(85) ? listed : "")
            + " FROM reading r"
            + (keys.contains("d.name")
                ? draw.of(" LEFT", "") + " JOIN device d ON d.id = r.device"
                : "")
            + draw.of("", "", " WHERE v <> 7")
            + " GROUP BY ";
    String having = listed + (!isFinal && draw.chance(15) ? " HAVING count(v) > 1" : "");
    create(own + rows + draw.of("1", "b", cut.own()) + having, plain + rows + "1" + having);
  }

  private void createOverView() {
    if (!isFinal && draw.chance(25)) {
      // Its rows depend on other buckets, so it must be refused or be right.
      Cut cut = cut("t");
      String own = "DISTINCT ON (device) %s AS b, device FROM reading".formatted(cut.own());
      if (!trial.attempt(definition("latest", own)).state().equals("0A000")) {
        trial.change(readings.change());
        trial.compare("SELECT device FROM latest", "SELECT DISTINCT device FROM reading");
      }
    }
    Cut cut = cut("b");
    String rest =
        " AS b, sum(n) AS n"
            + (isFinal ? "" : ", max(n) AS most")
            + " FROM "
            + draw.of(views)
            + " GROUP BY 1";
    create(cut.own() + rest, cut.plain() + rest);
  }

  private String definition(String name, String select) {
    return "CREATE MATERIALIZED VIEW %s REFRESH CONTINUOUS%s%s AS SELECT %s"
        .formatted(
            name,
            draw.chance(80) ? " EVERY INTERVAL '1' DAY" : "",
            isFinal ? " FINAL AFTER INTERVAL '1' DAY" : "",
            select);
  }

  private void create(String own, String plain) {
    String name = "view" + views.size();
    trial.define(definition(name, own), "CREATE VIEW " + name + " AS SELECT " + plain);
    views.add(name);
  }

  private void step(Supplier<String> change) {
    boolean inTransaction = draw.chance(20);
    if (inTransaction) {
      trial.define("BEGIN");
    }
    draw.times(1, 3, change).forEach(trial::change);
    compare(draw.of(views));
    if (inTransaction) {
      trial.define(draw.of("COMMIT", "ROLLBACK"));
    }
    switch (draw.number(0, 9)) {
      case 0 -> trial.maintain();
      case 1 -> trial.setZone(draw.of(Timeline.ZONES));
      case 2, 3, 4, 5, 6 -> {
        String view = draw.of(views);
        trial.command(
            "REFRESH MATERIALIZED VIEW " + view + (draw.chance(8) ? " WITH NO DATA" : ""));
        compare(view);
      }
      default -> {}
    }
  }

  private void compare(String view) {
    String query =
        "SELECT * FROM "
            + view
            + (draw.chance(25) ? " WHERE b >= " + times.constant(times.time(draw)).plain() : "");
    trial.compare(query, query);
  }
}
