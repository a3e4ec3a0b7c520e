package io.phenixdb.executor.value.ltree;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A pattern for one label: a word with any of the modifiers {@code %}, {@code @} and {@code *}. */
record LabelPattern(String word, boolean byWords, boolean ignoresCase, boolean prefix) {
  static LabelPattern parse(String text) {
    int end = text.length();
    while (end > 0 && "%@*".indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    LabelPath.requireLabel(text, 0, end);
    return new LabelPattern(
        text.substring(0, end), text.contains("%"), text.contains("@"), text.contains("*"));
  }

  boolean matchesAny(List<String> labels) {
    for (String label : labels) {
      if (matches(label)) {
        return true;
      }
    }
    return false;
  }

  boolean matches(String label) {
    return byWords
        ? words(word).allMatch(wanted -> words(label).anyMatch(found -> matches(wanted, found)))
        : matches(word, label);
  }

  private boolean matches(String wanted, String found) {
    return (prefix || found.length() == wanted.length())
        && found.regionMatches(ignoresCase, 0, wanted, 0, wanted.length());
  }

  private static Stream<String> words(String label) {
    return Arrays.stream(label.split("_", -1)).filter(each -> !each.isEmpty());
  }

  @Override
  public String toString() {
    return word + (byWords ? "%" : "") + (ignoresCase ? "@" : "") + (prefix ? "*" : "");
  }
}
