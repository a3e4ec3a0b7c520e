package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random query with TIME_BUCKET_GAPFILL. Its plain form finds the buckets by probing the range,
 * and the neighbours of a gap by subqueries. Used once.
 */
final class GapQuery {
  /** An expression for the engine, and for PostgreSQL over the filled row {@code x}. */
  private record Item(String own, String plain) {}

  private final Draw draw;
  private final Readings readings;
  private final Bucketing buckets;
  private final TimeRange range;
  private final List<String> keys;
  private final List<String> aggregates = new ArrayList<>();

  private GapQuery(Draw draw, Readings readings, Timeline times) {
    this.draw = draw;
    this.readings = readings;
    this.buckets = Bucketing.any(times, draw);
    this.range = new TimeRange(times, draw);
    this.keys = draw.some(List.of("r.device", "d.name", "r.id % 2"), 0, 2);
  }

  /** The scenario of gap filling. */
  static void run(Trial trial) {
    Timeline times = Timeline.any(trial.draw());
    Readings readings = new Readings(trial, times, false);
    for (int i = 0; i < 10; i++) {
      new GapQuery(trial.draw(), readings, times).compare(trial);
      if (trial.draw().chance(8)) {
        trial.maintain();
        trial.change(readings.change());
      }
    }
  }

  private void compare(Trial trial) {
    boolean distinct = draw.chance(15);
    Item bucket = new Item(call(distinct ? Place.FIXED : Place.STATEMENT), "x.b");
    List<Item> groups = new ArrayList<>();
    for (String key : keys) {
      groups.add(new Item(key, "x.k" + groups.size()));
    }
    List<Item> items = new ArrayList<>(distinct ? draw.some(groups, 0, 1) : groups);
    for (Item value : draw.times(1, distinct ? 1 : 3, this::value)) {
      // It is open which of two equal numbers with different scales DISTINCT keeps.
      items.add(
          distinct
              ? new Item("(" + value.own() + ")::text", "(" + value.plain() + ")::text")
              : value);
    }
    String key = bucket.own();
    if (!distinct) {
      items.addFirst(new Item(bucket.own() + " AS b", bucket.plain()));
      key = draw.of("1", "b");
    }
    Item having = draw.chance(25) ? value() : new Item("NULL", "NULL");
    String test = having.own().equals("NULL") ? " IS NULL" : draw.of(" IS NULL", " IS NOT NULL");
    List<Item> order = new ArrayList<>(groups);
    order.add(new Item("b", "x.b"));
    order = draw.shuffled(order);
    boolean sorted = !distinct && draw.chance(50);
    String end = draw.of("", " DESC") + draw.of("", "", " LIMIT 7 OFFSET 1");
    String select = distinct ? "SELECT DISTINCT " : "SELECT ";
    trial.compare(
        select
            + joined(items, Item::own)
            + rows(range.condition())
            + " GROUP BY "
            + String.join(
                ", ", draw.shuffled(Stream.concat(Stream.of(key), keys.stream()).toList()))
            + (having.own().equals("NULL") ? "" : " HAVING " + having.own() + test)
            + (sorted ? " ORDER BY " + joined(order, Item::own) + end : ""),
        filled()
            + select
            + joined(items, Item::plain)
            + " FROM filled x WHERE "
            + having.plain()
            + test
            + (sorted ? " ORDER BY " + joined(order, Item::plain) + end : ""),
        sorted ? UnaryOperator.identity() : Answer::sorted);
  }

  private static String joined(List<Item> items, Function<Item, String> form) {
    return items.stream().map(form).collect(Collectors.joining(", "));
  }

  private String call(Place place) {
    List<String> arguments = buckets.leadingArguments(draw.of("t", "r.t"), draw, place);
    if (draw.chance(25)) {
      arguments.addAll(range.drawArguments(arguments.getLast().contains("=>"), place));
    }
    arguments.addAll(buckets.namedArguments(draw, place));
    return "time_bucket_gapfill(" + String.join(", ", arguments) + ")";
  }

  private String rows(String condition) {
    return " FROM reading r%s WHERE %s"
        .formatted(
            keys.contains("d.name") ? " LEFT JOIN device d ON d.id = r.device" : "", condition);
  }

  /** The WITH clause that defines the filled rows. */
  private String filled() {
    Timeline times = buckets.times();
    String rows = rows(range.plainCondition());
    String probes =
        times.isOfTimestamps()
            ? "generate_series(first, last, " + times.step() + ")"
            : "first + generate_series(0, last - first)";
    return """
    WITH groups AS (SELECT %s AS b%s, TRUE AS present%s%s GROUP BY 1%s),
    ends (first, last) AS (%s),
    probes (t) AS (SELECT %s FROM ends UNION SELECT last FROM ends WHERE first <= last),
    filled AS (
      SELECT x.*, present%s
      FROM (SELECT * FROM (SELECT DISTINCT %s AS b FROM probes) series%s) x
        LEFT JOIN groups y ON y.b = x.b%s)
    """
        .formatted(
            buckets.plain("t"),
            each(keys, (key, i) -> ", " + key + " AS k" + i),
            each(aggregates, (aggregate, i) -> ", " + aggregate + " AS a" + i),
            rows,
            each(keys, (key, _) -> ", " + key),
            range.plainEnds(rows),
            probes,
            each(aggregates, (_, i) -> ", a" + i),
            buckets.plain("t"),
            keys.isEmpty()
                ? ""
                : ", (SELECT DISTINCT 0" + each(keys, (_, i) -> ", k" + i) + " FROM groups) k",
            sameKeys());
  }

  private static String each(List<String> parts, BiFunction<String, Integer, String> text) {
    return IntStream.range(0, parts.size())
        .mapToObj(i -> text.apply(parts.get(i), i))
        .collect(Collectors.joining());
  }

  private String sameKeys() {
    return each(keys, (_, i) -> " AND y.k%s IS NOT DISTINCT FROM x.k%s".formatted(i, i));
  }

  private Item value() {
    Readings.Aggregate aggregate = readings.aggregate();
    String column = "a" + aggregates.size();
    aggregates.add(aggregate.plain());
    return switch (draw.number(0, aggregate.isNumber() ? 6 : 3)) {
      case 0 -> new Item(aggregate.own(), "x." + column);
      case 1, 2, 3 -> carried(aggregate, column);
      case 4 -> new Item("coalesce(" + aggregate.own() + ", 0)", "coalesce(x." + column + ", 0)");
      default -> interpolated(aggregate, column);
    };
  }

  private Item carried(Readings.Aggregate aggregate, String column) {
    boolean keepsNulls = draw.chance(30);
    String source = neighbour(keepsNulls ? "present" : column, "<=", "DESC");
    String own = aggregate.own();
    String previous = "NULL";
    if (aggregate.isNumber() && draw.chance(40)) {
      boolean ofDevice = keys.contains("r.device");
      String lookup = "(SELECT max(e.id) FROM reading e WHERE e.device = %s)";
      own += draw.of(", ", ", prev => ") + lookup.formatted(ofDevice ? "r.device" : "1");
      previous = lookup.formatted(ofDevice ? "x.k" + keys.indexOf("r.device") : "1");
    }
    return new Item(
        "locf(%s%s)".formatted(own, keepsNulls ? ", treat_null_as_missing => FALSE" : ""),
        "CASE WHEN EXISTS %s THEN (SELECT %s FROM %s p) ELSE %s END"
            .formatted(source, column, source, previous));
  }

  private Item interpolated(Readings.Aggregate aggregate, String column) {
    UnaryOperator<String> place =
        row ->
            (buckets.times().isOfIntegers() ? "CAST(%s.b AS numeric)" : "extract(epoch FROM %s.b)")
                .formatted(row);
    String line =
        "p.# + (n.# - p.#) * (%s - %s) / (%s - %s)"
            .formatted(place.apply("x"), place.apply("p"), place.apply("n"), place.apply("p"));
    return new Item(
        "interpolate(" + aggregate.own() + ")",
        "coalesce(x.#, (SELECT %s FROM %s p, %s n))"
            .formatted(line, neighbour(column, "<", "DESC"), neighbour(column, ">", "ASC"))
            .replace("#", column));
  }

  /** The nearest filled row of the same series that has a value in a column. */
  private String neighbour(String column, String side, String direction) {
    return "(SELECT * FROM filled y WHERE y.%s IS NOT NULL AND y.b %s x.b%s ORDER BY y.b %s LIMIT 1)"
        .formatted(column, side, sameKeys(), direction);
  }
}
