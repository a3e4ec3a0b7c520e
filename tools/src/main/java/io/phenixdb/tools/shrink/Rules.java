package io.phenixdb.tools.shrink;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the references between classes do not tell. A line has the name of a component and a regular
 * expression for the whole path of an entry, or is a comment that begins with {@code #}.
 *
 * @param own the project's classes, which stay with their line numbers
 * @param keep classes of libraries that are loaded by computed names
 * @param drop entries that are left out although something refers to them
 * @param add entries that are taken from a second jar
 */
record Rules(List<Pattern> own, List<Pattern> keep, List<Pattern> drop, List<Pattern> add) {
  static Rules parse(List<String> lines) {
    Rules rules =
        new Rules(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (String line : lines) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] words = line.split(" ", 2);
        List<Pattern> kind =
            switch (words[0]) {
              case "own" -> rules.own;
              case "keep" -> rules.keep;
              case "drop" -> rules.drop;
              case "add" -> rules.add;
              default -> throw new IllegalArgumentException("unknown rule: " + line);
            };
        kind.add(Pattern.compile(words[1]));
      }
    }
    return rules;
  }

  /** The classes from which the search starts. */
  List<Pattern> roots() {
    return Stream.concat(own.stream(), keep.stream()).toList();
  }

  boolean owns(String path) {
    return anyMatches(own, path);
  }

  boolean drops(String path) {
    return anyMatches(drop, path);
  }

  /** Those of some entries that are to be added. */
  Map<String, byte[]> addedFrom(Map<String, byte[]> files) {
    Map<String, byte[]> added = new HashMap<>(files);
    added.keySet().removeIf(path -> !anyMatches(add, path));
    return added;
  }

  private static boolean anyMatches(List<Pattern> rules, String path) {
    return rules.stream().anyMatch(rule -> rule.matcher(path).matches());
  }
}
