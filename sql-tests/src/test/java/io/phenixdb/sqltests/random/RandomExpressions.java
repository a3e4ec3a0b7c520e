package io.phenixdb.sqltests.random;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Random expressions by the grammar in {@code expressions.txt}, which also explains its notation.
 * Not thread-safe.
 */
final class RandomExpressions {
  private static final Pattern PLACE = Pattern.compile("\\{([a-z]+)(?: ([a-z]+))?}");
  private static final Map<String, Alternatives> GRAMMAR = read();

  private final Random random;

  RandomExpressions(Random random) {
    this.random = random;
  }

  /**
   * The alternatives for a name.
   *
   * @param all templates, those that end the recursion first
   * @param simple how many end the recursion
   */
  private record Alternatives(List<String> all, int simple) {
    Alternatives {
      all = List.copyOf(all);
    }
  }

  /**
   * Fills the places of a template.
   *
   * @param aliases the tables in reach
   * @param depth how far expressions may nest; 0 gives the simple ones
   */
  String fill(String template, List<String> aliases, int depth) {
    String own = "q" + Math.max(0, depth);
    Matcher places = PLACE.matcher(template.replace("@", own).replace("~", one(aliases)));
    StringBuilder filled = new StringBuilder();
    while (places.find()) {
      String first = places.group(1);
      String second = places.group(2);
      String text =
          switch (first) {
            case "x" -> one(aliases);
            case "table" -> one(RandomSchema.TABLES);
            case "inner" -> expression(second, inner(own, aliases), depth - 1);
            case "closed" -> expression(second, List.of(own), depth - 1);
            default -> expression(first, aliases, depth - 1);
          };
      places.appendReplacement(filled, Matcher.quoteReplacement(text));
    }
    return places.appendTail(filled).toString();
  }

  /** What a subquery reads: half of the time its own table, else one of those outside. */
  private static List<String> inner(String own, List<String> aliases) {
    List<String> reach = new ArrayList<>(Collections.nCopies(aliases.size(), own));
    reach.addAll(aliases);
    return reach;
  }

  private String expression(String name, List<String> aliases, int depth) {
    Alternatives alternatives =
        Objects.requireNonNull(GRAMMAR.get(name), () -> "the grammar has no " + name);
    int count = depth > 0 ? alternatives.all().size() : alternatives.simple();
    return fill(alternatives.all().get(random.nextInt(count)), aliases, depth);
  }

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Map<String, Alternatives> read() {
    Map<String, Alternatives> grammar = new LinkedHashMap<>();
    try (InputStream file = RandomExpressions.class.getResourceAsStream("expressions.txt")) {
      String text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      for (String rule : text.replaceAll("(?m)^#.*\n", "").split("\n(?=[a-z])")) {
        List<String> lines = new ArrayList<>(rule.lines().map(String::strip).toList());
        lines.removeIf(String::isEmpty);
        if (!lines.isEmpty()) {
          List<String> all = lines.subList(1, lines.size());
          int end = all.indexOf("--");
          grammar.put(
              lines.getFirst(),
              new Alternatives(
                  all.stream().filter(line -> !line.equals("--")).toList(),
                  end < 0 ? all.size() : end));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return grammar;
  }
}
