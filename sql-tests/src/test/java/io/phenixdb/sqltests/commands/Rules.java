package io.phenixdb.sqltests.commands;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files {@code TOPIC.rules}. Immutable.
 *
 * <p>A rule begins with {@code name:} and has one alternative on each line that is indented by two
 * blanks. Lines with more blanks continue it, and {@code 3*} before it is its weight. The
 * alternatives of {@code name?} are the rows of a query on PostgreSQL, and those of {@code name!}
 * come from the engine. Each topic has its own rules {@code setup}, {@code move}, {@code probe} and
 * {@code finale}, and all others are shared.
 */
final class Rules {
  /** The topic that every sequence has. */
  static final String BASE = "base";

  private static final List<String> LOCAL = List.of("setup", "move", "probe", "finale");
  private static final Pattern WEIGHTED = Pattern.compile("(\\d+)\\* (.*)");

  /** Where the alternatives of a rule come from. */
  enum Source {
    TEXT,
    POSTGRES,
    ENGINE
  }

  record Rule(Source source, List<String> alternatives) {}

  private final Map<String, Rule> rules = new HashMap<>();
  private final List<String> topics = new ArrayList<>();

  Rules() {
    try (Stream<Path> files = Files.list(folder())) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".rules")) {
          topics.add(name.replace(".rules", ""));
          read(topics.getLast(), Files.readString(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    topics.remove(BASE);
  }

  static Path folder() {
    try {
      return Path.of(Objects.requireNonNull(Rules.class.getResource("/commands")).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private void read(String topic, String text) {
    List<String> alternatives = new ArrayList<>();
    String joined = text.replaceAll("(?m)^ *#.*\n", "").replaceAll("\n {3,}", " ");
    for (String line : joined.lines().filter(each -> !each.isBlank()).toList()) {
      if (line.startsWith(" ")) {
        Matcher weighted = WEIGHTED.matcher(line.strip());
        alternatives.addAll(
            weighted.matches()
                ? Collections.nCopies(Integer.parseInt(weighted.group(1)), weighted.group(2))
                : List.of(line.strip()));
        continue;
      }
      String name = line.substring(0, line.length() - 1);
      Source source = Source.values()[":?!".indexOf(line.charAt(name.length()))];
      alternatives = new ArrayList<>();
      String key = LOCAL.contains(name) ? topic + " " + name : name;
      if (rules.put(key, new Rule(source, alternatives)) != null) {
        throw new IllegalStateException("the rule " + key + " is defined twice");
      }
    }
  }

  /** The topics other than {@link #BASE}. */
  List<String> topics() {
    return List.copyOf(topics);
  }

  Rule named(String name) {
    return Objects.requireNonNull(rules.get(name), () -> "there is no rule " + name);
  }

  /** The alternatives of a topic's own rule. */
  List<String> of(String topic, String name) {
    return rules.get(topic + " " + name) instanceof Rule rule ? rule.alternatives() : List.of();
  }
}
