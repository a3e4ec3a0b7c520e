package io.phenixdb.benchmarks.tsbs;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A query of {@code queries.txt}, whose head describes the notation. Immutable.
 *
 * @param texts by engine
 */
record Query(String name, Map<Engine, String> texts) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+) ?(\\w*)}");

  /** All queries, in the order of the file. */
  static List<Query> all() throws IOException {
    List<Query> queries = new ArrayList<>();
    try (InputStream in = requireNonNull(Query.class.getResourceAsStream("queries.txt"))) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      for (String entry : text.replaceAll("(?m)^#.*\n", "").strip().split("\n\n", -1)) {
        queries.add(parse(entry.replaceAll("\n +", " ").lines().toList()));
      }
    }
    return queries;
  }

  private static Query parse(List<String> lines) {
    Map<Engine, String> texts = new EnumMap<>(Engine.class);
    for (Engine engine : Engine.values()) {
      String prefix = engine.name().toLowerCase(Locale.ROOT) + ": ";
      texts.put(
          engine,
          lines.stream()
              .filter(line -> line.startsWith(prefix))
              .map(line -> line.substring(prefix.length()))
              .findFirst()
              .orElse(lines.get(1)));
    }
    return new Query(lines.getFirst(), texts);
  }

  /** The text of one variant, which has the same hosts, trucks and times for each engine. */
  String sql(Engine engine, Fleet fleet, int variant) {
    return PLACEHOLDER
        .matcher(engine.spelled(requireNonNull(texts.get(engine))))
        .replaceAll(match ->
            value(match, fleet, new SplittableRandom(variant + match.group(1).hashCode())));
  }

  private static String value(MatchResult match, Fleet fleet, SplittableRandom random) {
    int number = match.group(2).isEmpty() ? 0 : Integer.parseInt(match.group(2));
    return switch (match.group(1)) {
      case "hosts" -> names("host_", fleet.hosts(), number, random);
      case "trucks" -> names("truck_", fleet.trucks(), number, random);
      case "fleet" -> "'" + Fleet.FLEETS.get(random.nextInt(Fleet.FLEETS.size())) + "'";
      case "max", "avg" ->
          Fleet.METRICS.stream()
              .limit(number)
              .map(metric -> match.group(1) + "(" + metric + ")")
              .collect(Collectors.joining(", "));
      case "minutes" -> {
        int from = random.nextInt(Fleet.SPAN_SECONDS - 60 * number);
        yield "time >= '%s' AND time < '%s'"
            .formatted(Fleet.time(from), Fleet.time(from + 60L * number));
      }
      case "moment" -> "'" + Fleet.time(random.nextInt(3_600, Fleet.SPAN_SECONDS)) + "'";
      default -> throw new IllegalArgumentException(match.group());
    };
  }

  private static String names(String prefix, int among, int count, SplittableRandom random) {
    return random
        .ints(0, among)
        .distinct()
        .limit(count)
        .mapToObj(number -> "'" + prefix + number + "'")
        .collect(Collectors.joining(", "));
  }
}
