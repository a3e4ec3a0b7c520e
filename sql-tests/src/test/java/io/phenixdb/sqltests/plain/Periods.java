package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keys WITHOUT OVERLAPS, FOR PORTION OF and CONTAINS. PostgreSQL has an exclusion constraint, and
 * deletes a row and inserts its pieces. Used once.
 */
final class Periods {
  private final Trial trial;
  private final Draw draw;
  private final Timeline times;
  private final boolean nullable;

  private Periods(Trial trial) {
    this.trial = trial;
    this.draw = trial.draw();
    this.times = Timeline.ofMoments(draw);
    this.nullable = draw.chance(40);
  }

  /** The scenario of periods. */
  static void run(Trial trial) {
    Periods scenario = new Periods(trial);
    scenario.create();
    for (int i = 0; i < 25; i++) {
      scenario.change(i < 5 ? 0 : trial.draw().number(0, 9));
      trial.compare("SELECT * FROM stay", "SELECT * FROM stay");
    }
    for (int i = 0; i < 4; i++) {
      scenario.comparePredicates();
    }
  }

  private void comparePredicates() {
    List<Constant> period = period();
    String from = period.getFirst().plain();
    String to = period.getLast().plain();
    trial.compare(
        """
        SELECT *, during CONTAINS %1$s, during CONTAINS PERIOD (%1$s, %2$s),
          during OVERLAPS PERIOD (%1$s, %2$s) FROM stay
        """
            .formatted(from, to),
        """
        SELECT *, %3$s(since, till) @> %3$s(%1$s, %1$s, '[]'), %3$s(since, till) @> %3$s(%1$s, %2$s),
          %3$s(since, till) && %3$s(%1$s, %2$s) FROM stay
        """
            .formatted(from, to, range()));
  }

  private String range() {
    return times.hasZone() ? "tstzrange" : times.isOfTimestamps() ? "tsrange" : "daterange";
  }

  private void create() {
    trial.setZone(draw.of(Timeline.ZONES));
    String columns =
        "room int, price int, since %1$s NOT NULL, till %1$s NOT NULL".formatted(times.type());
    trial.define(
        "CREATE TABLE stay (%s, PERIOD FOR during (since, till), %s (room, during WITHOUT OVERLAPS))%s"
            .formatted(
                columns,
                nullable ? "UNIQUE" : "PRIMARY KEY",
                draw.of("", "", " WITH SYSTEM VERSIONING")),
        """
        CREATE TABLE stay (%s, CHECK (since < till),
          EXCLUDE USING gist (int4range(room, room, '[]') WITH &&, %s(since, till) WITH &&)
            WHERE (room IS NOT NULL) DEFERRABLE)
        """
            .formatted(columns, range()));
  }

  /** Two times in order, which are often those of other periods. */
  private List<Constant> period() {
    long step = times.isOfTimestamps() ? 1_800_000_000L : 1;
    long first = times.center() + step * draw.number(-12, 8);
    return List.of(times.constant(first), times.constant(first + step * draw.number(1, 8)));
  }

  private String row() {
    List<Constant> period = period();
    return "(%s, %s, %s, %s)"
        .formatted(
            nullable && draw.chance(15) ? "NULL" : draw.number(1, 5),
            draw.number(1, 9),
            period.getFirst().plain(),
            period.getLast().plain());
  }

  private void change(int kind) {
    String where =
        draw.of(
            "TRUE",
            "room = " + draw.number(1, 5),
            "price > 4",
            "since < " + period().getFirst().plain());
    switch (kind) {
      case 0, 1 ->
          trial.change("INSERT INTO stay VALUES " + String.join(", ", draw.times(1, 2, this::row)));
      case 2 ->
          trial.change("UPDATE stay SET room = %s WHERE %s".formatted(draw.number(1, 5), where));
      case 3 ->
          trial.change(
              "UPDATE stay SET till = %1$s WHERE since < %1$s AND %2$s"
                  .formatted(period().getLast().plain(), where));
      case 4 -> trial.maintain();
      case 5, 6 -> portion(null, where);
      default ->
          portion(draw.of(List.of(List.of("room", "price + 1"), List.of("1", "price"))), where);
    }
  }

  /**
   * Changes a portion of some periods.
   *
   * @param values the new room and price; null deletes the portion
   */
  private void portion(@Nullable List<String> values, String where) {
    List<Constant> period = period();
    String clause =
        "FOR PORTION OF during FROM %s TO %s"
            .formatted(
                period.getFirst().any(draw, Place.STATEMENT),
                period.getLast().any(draw, Place.STATEMENT));
    boolean returns = values != null && draw.chance(40);
    String changed =
        "%s, greatest(since, %s), least(till, %s)"
            .formatted(
                values == null ? "room, price" : String.join(", ", values),
                period.getFirst().plain(),
                period.getLast().plain());
    trial.change(
        values == null
            ? "DELETE FROM stay %s WHERE %s".formatted(clause, where)
            : "UPDATE stay %s SET room = %s, price = %s WHERE %s%s"
                .formatted(
                    clause,
                    values.getFirst(),
                    values.getLast(),
                    where,
                    returns ? " RETURNING *" : ""),
        """
        WITH old AS (DELETE FROM stay WHERE since < %2$s AND till > %1$s AND %3$s RETURNING *),
        pieces AS (INSERT INTO stay
          SELECT room, price, since, %1$s FROM old WHERE since < %1$s
          UNION ALL SELECT room, price, %2$s, till FROM old WHERE till > %2$s
          UNION ALL SELECT %4$s FROM old WHERE %5$s)
        SELECT %6$s FROM old
        """
            .formatted(
                period.getFirst().plain(),
                period.getLast().plain(),
                where,
                changed,
                values != null,
                returns ? changed : "count(*)"));
  }
}
