package io.phenixdb.sqltests.commands;

import io.phenixdb.sqltests.generator.Draw;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns templates into SQL. Confined to one thread.
 *
 * <table>
 *   <caption>The parts of a template</caption>
 *   <tr><td>{@code {a|b|}}<td>one of the alternatives
 *   <tr><td>{@code <1..9>}<td>a number
 *   <tr><td>{@code <rule>}<td>an alternative of a rule
 *   <tr><td>{@code $rule}<td>one that is the same throughout the template
 *   <tr><td>{@code \x}<td>the character itself
 * </table>
 *
 * Alternatives are dealt like cards, so each comes once before any is repeated.
 */
final class Expansion {
  private static final Pattern PART =
      Pattern.compile("\\\\(.)|<(-?\\d+)\\.\\.(\\d+)>|<([a-z_]+)>|\\$([a-z_]+)|\\{");

  private final Rules rules;
  private final Draw draw;
  private final BiFunction<Rules.Source, String, List<String>> catalog;
  private final Map<String, List<String>> decks = new HashMap<>();
  private final Map<String, String> constants;
  private final Map<String, String> bound = new HashMap<>();
  private final Map<String, List<String>> found = new HashMap<>();

  /** The database has no object of the kind that a template needs. */
  private static final class NoOperand extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * An expansion that finds operands in the databases.
   *
   * @param constants the values of some {@code $names}; it may change between templates
   * @param catalog gives the first column of a query
   */
  Expansion(
      Rules rules,
      Draw draw,
      Map<String, String> constants,
      BiFunction<Rules.Source, String, List<String>> catalog) {
    this.rules = rules;
    this.draw = draw;
    this.constants = constants;
    this.catalog = catalog;
  }

  /** Empty if an operand is missing. */
  Optional<String> of(String template) {
    bound.clear();
    bound.putAll(constants);
    found.clear();
    try {
      return Optional.of(expand(template));
    } catch (NoOperand _) {
      return Optional.empty();
    }
  }

  /** The next alternative from the deck of a place in the rules. */
  String deal(String place, List<String> alternatives) {
    if (alternatives.isEmpty()) {
      throw new NoOperand();
    }
    List<String> deck = decks.computeIfAbsent(place, _ -> new ArrayList<>());
    if (deck.isEmpty()) {
      deck.addAll(draw.shuffled(alternatives));
    }
    return deck.removeLast();
  }

  private String expand(String template) {
    StringBuilder text = new StringBuilder();
    Matcher part = PART.matcher(template);
    int at = 0;
    while (part.find(at)) {
      text.append(template, at, part.start());
      at = part.end();
      if (part.group(1) != null) {
        text.append(part.group(1));
      } else if (part.group(2) != null) {
        text.append(draw.number(Integer.parseInt(part.group(2)), Integer.parseInt(part.group(3))));
      } else if (part.group(4) != null) {
        text.append(choice(part.group(4)));
      } else if (part.group(5) instanceof String name) {
        if (!bound.containsKey(name)) {
          bound.put(name, choice(name));
        }
        text.append(bound.get(name));
      } else {
        List<String> alternatives = new ArrayList<>();
        at = split(template, at, alternatives);
        text.append(expand(deal(template + at, alternatives)));
      }
    }
    return text.append(template.substring(at)).toString();
  }

  private String choice(String name) {
    Rules.Rule rule = rules.named(name);
    if (rule.source() == Rules.Source.TEXT) {
      return expand(deal(name, rule.alternatives()));
    }
    String query = expand(rule.alternatives().getFirst());
    List<String> rows = found.computeIfAbsent(query, _ -> catalog.apply(rule.source(), query));
    if (rows.isEmpty()) {
      throw new NoOperand();
    }
    return expand(draw.of(rows));
  }

  /** Collects the alternatives after an opening brace, and returns the place after their end. */
  private static int split(String template, int from, List<String> alternatives) {
    int start = from;
    int at = from;
    for (int depth = 1; depth > 0; at++) {
      char next = template.charAt(at);
      depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      if (depth == 0 || (depth == 1 && next == '|')) {
        alternatives.add(template.substring(start, at));
        start = at + 1;
      }
      at += next == '\\' ? 1 : 0;
    }
    return at;
  }
}
