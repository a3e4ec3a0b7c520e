package io.phenixdb.executor.value;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Time zones by the names that users write, in any case: {@code europe/berlin}, {@code utc}, {@code
 * +02:00}, {@code +2}, {@code PST}. Thread-safe.
 */
public final class TimeZones {
  private static final Pattern OFFSET =
      Pattern.compile("([+-]?)(\\d{1,2})(?::?(\\d{2})(?::?(\\d{2}))?)?");

  /** An offset as POSIX writes it, where {@code UTC+5} and {@code +05:30} lie west of Greenwich. */
  private static final Pattern POSIX =
      Pattern.compile("([A-Za-z]{3,}|<[^>]+>)?([+-]?)(\\d{1,2})(?::?(\\d{2}))?(?::?(\\d{2}))?");

  private static final Pattern HOURS_EAST = Pattern.compile("[+-]?\\d{1,2}(?:\\.\\d{1,6})?");
  private static final Set<String> PREFIXES = Set.of("UTC", "GMT");

  /** Abbreviations that mean one offset, summer or winter, as in PostgreSQL. */
  private static final Map<String, ZoneOffset> ABBREVIATIONS =
      abbreviations(
          """
          -10:00 hst
          -09:00 akst
          -08:00 pst akdt
          -07:00 mst pdt
          -06:00 cst mdt
          -05:00 est cdt act cot pet
          -04:00 edt ast amt bot
          -03:30 nst
          -03:00 adt brt
          -02:30 ndt
          -02:00 brst
          +00:00 wet zulu
          +01:00 west bst cet met mez wat
          +02:00 cest mest mesz eet sast ist
          +03:00 eest idt eat
          +05:00 pkt
          +05:45 npt
          +06:00 bdt
          +07:00 ict
          +08:00 awst hkt sgt myt pht
          +09:00 jst kst
          +09:30 acst
          +10:00 aest
          +10:30 acdt
          +11:00 aedt
          +12:00 nzst
          +13:00 nzdt
          """);

  private static final Map<String, String> REGIONS =
      ZoneId.getAvailableZoneIds().stream()
          .collect(
              Collectors.toUnmodifiableMap(TimeZones::folded, Function.identity(), (a, b) -> a));

  /** Abbreviations whose offset has changed over time; they follow the rules of a region. */
  private static final Map<String, String> HISTORICAL =
      Map.of(
          "msk",
          "Europe/Moscow",
          "vet",
          "America/Caracas",
          "art",
          "America/Argentina/Buenos_Aires",
          "clt",
          "America/Santiago");

  private TimeZones() {}

  private static Map<String, ZoneOffset> abbreviations(String table) {
    Map<String, ZoneOffset> offsets = new HashMap<>();
    for (String line : table.lines().toList()) {
      List<String> words = List.of(line.split(" "));
      words.stream().skip(1).forEach(name -> offsets.put(name, ZoneOffset.of(words.getFirst())));
    }
    return Map.copyOf(offsets);
  }

  /** The abbreviations in lower case that mean one offset. */
  public static Map<String, ZoneOffset> abbreviations() {
    return ABBREVIATIONS;
  }

  private static String folded(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /**
   * The zone in a moment's text, or null. An abbreviation is an offset. A bare offset is one of ISO
   * 8601, and one behind a name is one of POSIX.
   */
  public static @Nullable ZoneId ofMoment(String name) {
    ZoneOffset abbreviated = ABBREVIATIONS.get(folded(name.strip()));
    if (abbreviated != null) {
      return abbreviated;
    }
    Matcher posix = POSIX.matcher(name.strip());
    return posix.matches() && posix.group(1) != null ? west(posix) : ofSession(name);
  }

  /**
   * The zone in which a name reads a local time. An abbreviation has its new offset already in the
   * hour that a change skips.
   */
  public static ZoneId at(String name, ZoneId zone, long localMicros) {
    return HISTORICAL.containsKey(folded(name.strip()))
            && zone.getRules()
                    .getTransition(
                        LocalDate.EPOCH.atStartOfDay().plus(localMicros, ChronoUnit.MICROS))
                instanceof ZoneOffsetTransition change
        ? change.getOffsetAfter()
        : zone;
  }

  /** The zone of AT TIME ZONE and of functions, where every offset is one of POSIX; else 22023. */
  public static ZoneId require(String name) {
    Matcher posix = POSIX.matcher(name.strip());
    ZoneId zone = posix.matches() ? west(posix) : ofMoment(name);
    if (zone == null) {
      throw Errors.invalidArgument("'" + name + "' is no time zone");
    }
    return zone;
  }

  /**
   * The name that {@link #ofSession} has for a value of PostgreSQL's setting TimeZone, where a
   * number counts hours east and every other offset is one of POSIX.
   */
  public static String fromPostgres(String value) {
    String name = value.strip();
    if (HOURS_EAST.matcher(name).matches()) {
      long seconds = Math.round(Double.parseDouble(name) * 3600);
      return Math.abs(seconds) > ZoneOffset.MAX.getTotalSeconds()
          ? value
          : ZoneOffset.ofTotalSeconds((int) seconds).getId();
    }
    Matcher posix = POSIX.matcher(name);
    ZoneId zone = posix.matches() ? west(posix) : null;
    return zone == null ? value : zone.getId();
  }

  /** The value of PostgreSQL's setting TimeZone for a zone. */
  public static String toPostgres(ZoneId zone) {
    String id = zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
    if (!Character.isDigit(id.charAt(id.length() - 1)) || !POSIX.matcher(id).matches()) {
      return id;
    }
    return id.contains("+") ? id.replace('+', '-') : id.replace('-', '+');
  }

  private static @Nullable ZoneId west(Matcher posix) {
    int seconds = part(posix, 3) * 3600 + part(posix, 4) * 60 + part(posix, 5);
    if (seconds > ZoneOffset.MAX.getTotalSeconds()) {
      return null;
    }
    String prefix = posix.group(1) == null ? "" : posix.group(1).toUpperCase(Locale.ROOT);
    return ZoneId.ofOffset(
        PREFIXES.contains(prefix) ? prefix : "",
        ZoneOffset.ofTotalSeconds(posix.group(2).equals("-") ? seconds : -seconds));
  }

  /** The zone of a session, or null: {@code CET} has a summer time. */
  public static @Nullable ZoneId ofSession(String name) {
    String folded = folded(name.strip());
    if (folded.equals("z") || folded.equals("utc")) {
      return ZoneOffset.UTC;
    }
    Matcher posix = POSIX.matcher(folded);
    if (folded.startsWith("<") && posix.matches()) {
      return west(posix);
    }
    Matcher offset = OFFSET.matcher(folded);
    try {
      if (offset.matches()) {
        int sign = offset.group(1).equals("-") ? -1 : 1;
        return ZoneOffset.ofHoursMinutesSeconds(
            sign * part(offset, 2), sign * part(offset, 3), sign * part(offset, 4));
      }
      String region = HISTORICAL.getOrDefault(folded, REGIONS.get(folded));
      if (region != null) {
        return ZoneId.of(region);
      }
      ZoneOffset abbreviated = ABBREVIATIONS.get(folded);
      return abbreviated == null ? ZoneId.of(name.strip().toUpperCase(Locale.ROOT)) : abbreviated;
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static int part(Matcher offset, int group) {
    return offset.group(group) == null ? 0 : Integer.parseInt(offset.group(group));
  }
}
