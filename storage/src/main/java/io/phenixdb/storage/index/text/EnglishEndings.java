package io.phenixdb.storage.index.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the stems of English words whose start is typed up to the middle of an ending. An index
 * holds {@code run} for "running", which does not start with {@code runni}. Stateless.
 */
final class EnglishEndings {
  private static final List<String> ENDINGS =
      List.of(
          "able", "al", "ance", "ant", "ate", "ation", "ed", "ence", "ent", "er", "ful", "ible",
          "ic", "ies", "ing", "ion", "ism", "ities", "ity", "ive", "ization", "ize", "ly", "ment",
          "ness", "ous");

  /** Shorter starts of words are hardly longer than any stem. */
  private static final int MIN_LETTERS = 4;

  private EnglishEndings() {}

  /** The stems of the words that are a start with the rest of an ending. */
  static Set<String> stemsOfCompletions(String start, TextAnalyzer analyzer) {
    String typed = start.toLowerCase(Locale.ROOT);
    Set<String> stems = new TreeSet<>();
    for (String ending : typed.length() < MIN_LETTERS ? List.<String>of() : ENDINGS) {
      for (int length = 0; length < ending.length(); length++) {
        // A doubled consonant, as in "runn", is the start of an ending too.
        boolean doubled = typed.charAt(typed.length() - 1) == typed.charAt(typed.length() - 2);
        if (length == 0 ? doubled : typed.endsWith(ending.substring(0, length))) {
          analyzer.analyze(typed + ending.substring(length), (stem, _, _, _) -> stems.add(stem));
        }
      }
    }
    return stems;
  }
}
