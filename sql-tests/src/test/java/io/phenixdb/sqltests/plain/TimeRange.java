package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Random conditions on the time of a reading, and the first and last time that they allow. Used for
 * one query.
 */
final class TimeRange {
  private final Timeline times;
  private final Draw draw;
  private final List<String> own = new ArrayList<>(List.of("TRUE"));
  private final List<String> plain = new ArrayList<>(List.of("TRUE"));
  private final List<String> firsts = new ArrayList<>();
  private final List<String> lasts = new ArrayList<>();
  private final List<String> arguments = new ArrayList<>();

  TimeRange(Timeline times, Draw draw) {
    this.times = times;
    this.draw = draw;
    for (int i = draw.number(0, 4); i > 0; i--) {
      switch (draw.number(0, 9)) {
        case 0, 1, 2 -> comparison(true);
        case 3, 4, 5 -> comparison(false);
        case 6, 7 -> between();
        case 8 -> alternatives();
        default -> add(draw.of("v <> 7", "r.device < 4", "(t > # OR v > 9)", "t <> #"), end(true));
      }
    }
  }

  /** A time that is mostly on one side of the center. */
  private long end(boolean first) {
    long time = times.time(draw);
    return draw.chance(85) && (time < times.center()) != first ? 2 * times.center() - time : time;
  }

  private void add(String condition, long... limits) {
    add(condition, Arrays.stream(limits).mapToObj(times::constant).toList());
  }

  /** Adds a condition with a number sign in the place of each limit. */
  private void add(String condition, List<Constant> limits) {
    String[] parts = condition.replaceAll("\\bt\\b", draw.of("t", "r.t")).split("#", -1);
    StringBuilder spelled = new StringBuilder(parts[0]);
    StringBuilder cast = new StringBuilder(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      Constant limit = limits.get(i - 1);
      String text =
          draw.chance(12)
              ? "(SELECT " + limit.typed(draw, Place.STATEMENT) + " FROM device WHERE id = 1)"
              : limit.type().equals(times.type())
                  ? limit.any(draw, Place.STATEMENT)
                  : limit.typed(draw, Place.STATEMENT);
      spelled.append(text).append(parts[i]);
      cast.append(limit.plain()).append(parts[i]);
    }
    own.add(spelled.toString());
    plain.add(cast.toString());
  }

  private void comparison(boolean lower) {
    boolean strict = draw.chance(50);
    String operator = (lower ? ">" : "<") + (strict ? "" : "=");
    String mirrored = (lower ? "<" : ">") + (strict ? "" : "=");
    String opposite = (lower ? "<" : ">") + (strict ? "=" : "");
    long time = end(lower);
    Constant limit = times.constant(time);
    String inward = strict ? (lower ? " + " : " - ") + times.unit() : "";
    String allowed = limit.plain() + inward;
    if (draw.chance(20) && times.isOfTimestamps()) {
      limit = new Constant("date", limit.text().substring(0, "yyyy-mm-dd".length()));
      allowed = "CAST(%s AS %s)%s".formatted(limit.plain(), times.type(), inward);
    } else if (draw.chance(20) && !times.isOfTimestamps()) {
      // The limit lies between this time and the next.
      limit =
          times.isOfIntegers()
              ? new Constant("numeric", Double.toString(time + 0.5))
              : new Constant("timestamp", limit.text() + " 12:00");
      allowed = times.constant(lower ? time + 1 : time).plain();
    }
    add(
        draw.of("t " + operator + " #", "# " + mirrored + " t", "NOT (t " + opposite + " #)"),
        List.of(limit));
    (lower ? firsts : lasts).add(allowed);
  }

  private void between() {
    long first = end(true);
    long last = end(false);
    switch (draw.number(0, 3)) {
      case 0 -> add("t NOT BETWEEN # AND #", first, times.center());
      case 1 -> {
        add("t BETWEEN SYMMETRIC # AND #", last, first);
        allow(Math.min(first, last), Math.max(first, last));
      }
      default -> {
        add("t BETWEEN # AND #", first, last);
        allow(first, last);
      }
    }
  }

  private void alternatives() {
    long[] ends = {times.time(draw), times.time(draw), times.time(draw), times.time(draw)};
    Arrays.sort(ends);
    add("(t BETWEEN # AND # OR t >= # AND t <= #)", ends[2], ends[3], ends[0], ends[1]);
    allow(ends[0], ends[3]);
  }

  private void allow(long first, long last) {
    firsts.add(times.constant(first).plain());
    lasts.add(times.constant(last).plain());
  }

  /** Gives the call a start, a finish or both, which replace the ends of the conditions. */
  List<String> drawArguments(boolean mustBeNamed, Place place) {
    boolean named = mustBeNamed || draw.chance(40);
    for (String name : List.of("start", "finish")) {
      boolean first = name.equals("start");
      Constant limit = times.constant(end(first));
      boolean given = draw.chance(70);
      if (given) {
        List<String> ends = first ? firsts : lasts;
        ends.clear();
        ends.add(limit.plain() + (first ? "" : " - " + times.unit()));
      }
      if (given || !named) {
        arguments.add((named ? name + " => " : "") + (given ? limit.any(draw, place) : "NULL"));
      }
    }
    return arguments;
  }

  String condition() {
    return String.join(" AND ", own);
  }

  String plainCondition() {
    return String.join(" AND ", plain);
  }

  /** A query for the first and the last time, given the FROM and WHERE clauses of the rows. */
  String plainEnds(String rows) {
    return "SELECT %s, %s FROM (SELECT min(t), max(t) %s) seen"
        .formatted(
            firsts.isEmpty() ? "min" : "greatest(" + String.join(", ", firsts) + ")",
            lasts.isEmpty() ? "max" : "least(" + String.join(", ", lasts) + ")",
            rows);
  }
}
