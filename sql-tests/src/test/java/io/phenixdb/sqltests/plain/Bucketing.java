package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The arguments of TIME_BUCKET beside the time, and the same buckets by DATE_BIN and series. */
record Bucketing(
    Timeline times,
    String width,
    @Nullable String zone,
    @Nullable Constant origin,
    @Nullable Constant offset) {
  /**
   * Definitions in PostgreSQL. A bucket in a zone starts when the clocks show its local start: for
   * the first time if it lasts days, and else for the last time before the moment.
   */
  static final String FUNCTIONS =
      """
      CREATE FUNCTION public.local_bucket(width interval, t timestamp, origin timestamp, shift interval)
      RETURNS timestamp IMMUTABLE STRICT LANGUAGE sql RETURN shift + CASE
        WHEN NOT isfinite(t) THEN t
        WHEN date_trunc('month', width) = '0' THEN date_bin(width, t - shift, origin)
        ELSE (SELECT max(origin + k * width)
              FROM floor(extract(epoch FROM t - origin) / extract(epoch FROM width) / 1.008) guess,
                generate_series(guess::int - 6, guess::int + 6) k
              WHERE origin + k * width <= t - shift) END;
      CREATE FUNCTION public.zoned_bucket(width interval, t timestamptz, zone text, origin timestamp, shift interval)
      RETURNS timestamptz IMMUTABLE STRICT LANGUAGE sql RETURN (
        SELECT coalesce(
          CASE WHEN width >= '1 day' THEN min(shown) ELSE max(shown) FILTER (WHERE shown <= t) END,
          min(start) AT TIME ZONE zone)
        FROM public.local_bucket(width, t AT TIME ZONE zone, origin, shift) start
          LEFT JOIN LATERAL (
            SELECT (start AT TIME ZONE zone) + k * INTERVAL '30 minutes' FROM generate_series(-2, 2) k
          ) candidates (shown) ON shown AT TIME ZONE zone = start)
      """;

  /** Buckets without an origin and an offset. */
  static Bucketing aligned(Timeline times, Draw draw) {
    String zone = times.hasZone() && draw.chance(75) ? times.zone() : null;
    return new Bucketing(times, times.width(draw), zone, null, null);
  }

  static Bucketing any(Timeline times, Draw draw) {
    Bucketing aligned = aligned(times, draw);
    Constant origin =
        !times.isOfIntegers() && draw.chance(30) ? times.constant(times.time(draw)) : null;
    Constant offset =
        times.isOfIntegers()
            ? new Constant(times.type(), Integer.toString(draw.number(-30, 30)))
            : new Constant(
                "interval",
                times.isOfTimestamps()
                    ? draw.of("10 minutes", "30 minutes", "-45 minutes", "02:30:00", "1 day")
                    : draw.of("1 day", "-3 days"));
    return new Bucketing(
        times, aligned.width, aligned.zone, origin, draw.chance(30) ? offset : null);
  }

  private Constant widthConstant() {
    return new Constant(times.isOfIntegers() ? times.type() : "interval", width);
  }

  /** The width, the time and the zone. */
  List<String> leadingArguments(String time, Draw draw, Place place) {
    List<String> arguments = new ArrayList<>(List.of(widthConstant().any(draw, place), time));
    if (zone != null) {
      arguments.add(
          (draw.chance(25) ? "timezone => " : "") + new Constant("text", zone).any(draw, place));
    }
    return arguments;
  }

  /** The origin and the offset by their names, as gap filling takes them. */
  List<String> namedArguments(Draw draw, Place place) {
    return Stream.concat(
            Stream.ofNullable(origin).map(each -> "origin => " + each.any(draw, place)),
            Stream.ofNullable(offset).map(each -> "\"offset\" => " + each.any(draw, place)))
        .toList();
  }

  /** The call of TIME_BUCKET. */
  String call(String time, Draw draw, Place place) {
    List<String> arguments = leadingArguments(time, draw, place);
    boolean named =
        !times.isOfIntegers() && (arguments.getLast().contains("=>") || draw.chance(40));
    if (origin != null) {
      arguments.add(named ? "origin => " + origin.any(draw, place) : origin.typed(draw, place));
    }
    if (offset != null) {
      arguments.add(named ? "\"offset\" => " + offset.any(draw, place) : offset.typed(draw, place));
    }
    return "time_bucket(" + String.join(", ", arguments) + ")";
  }

  String plain(String time) {
    String length = widthConstant().plain();
    String shift = offset == null ? "'0'" : offset.plain();
    if (times.isOfIntegers()) {
      return "CAST(floor((%s - CAST(%s AS numeric)) / %s) * %s + %s AS %s)"
          .formatted(time, shift, length, length, shift, times.type());
    }
    String clocks = "'" + (zone == null ? "UTC" : zone) + "'";
    String start =
        origin == null
            ? width.matches(".*(month|year).*") ? "'2000-01-01'" : "'2000-01-03'"
            : origin.plain() + (times.hasZone() ? " AT TIME ZONE " + clocks : "");
    return times.hasZone()
        ? "public.zoned_bucket(%s, %s, %s, %s, %s)".formatted(length, time, clocks, start, shift)
        : "CAST(public.local_bucket(%s, %s, %s, %s) AS %s)"
            .formatted(length, time, start, shift, times.type());
  }
}
