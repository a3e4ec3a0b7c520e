package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Words and phrases that mean the same: {@code car, automobile; nyc, new york}. A semicolon or the
 * end of a line ends a group. A word in two groups matches the words of both, but the groups are
 * not merged. Immutable.
 */
final class Synonyms {
  /** Words and phrases that mean the same as one of them. */
  static final int MOST_ALIKE = 100;

  private static final Pattern GROUP_END = Pattern.compile("[;\\r\\n]");

  /** Of words and phrases, what their groups have. */
  private final Map<TextQuery, List<List<TextQuery>>> groups = new HashMap<>();

  /** The phrases among them, by their first words. */
  private final Map<String, Set<TextQuery.Phrase>> phrases = new HashMap<>();

  /** Every text has a meaning; members that are stop words alone are skipped. */
  Synonyms(String text, TextAnalyzer analyzer) {
    for (String written : GROUP_END.split(text, -1)) {
      List<TextQuery> group = new ArrayList<>();
      for (String member : written.split(",", -1)) {
        TextQuery words = member.isBlank() ? null : PlacedWords.of(member, analyzer).phrase();
        if (words != null) {
          group.add(words);
          groups.computeIfAbsent(words, first -> new ArrayList<>()).add(group);
        }
        if (words instanceof TextQuery.Phrase phrase) {
          phrases
              .computeIfAbsent(phrase.words().getFirst(), first -> new LinkedHashSet<>())
              .add(phrase);
        }
      }
    }
  }

  /** The phrases with synonyms that begin with a word. */
  Set<TextQuery.Phrase> phrasesFrom(String word) {
    return phrases.getOrDefault(word, Set.of());
  }

  /**
   * A word or phrase, and what means the same; all single words count as one.
   *
   * @throws DatabaseException 54000 when there are too many
   */
  List<TextQuery> alike(TextQuery given) {
    if (groups.isEmpty()) {
      return List.of(given);
    }
    Set<TextQuery> all = new LinkedHashSet<>(List.of(given));
    groups.getOrDefault(given, List.of()).forEach(all::addAll);
    if (all.size() > MOST_ALIKE) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          Lexemes.of(given)
              + " has "
              + all.size()
              + " synonyms, more than "
              + MOST_ALIKE
              + "; end each group of them with a semicolon");
    }
    List<String> words = new ArrayList<>();
    List<TextQuery> alike = new ArrayList<>();
    for (TextQuery each : all) {
      if (each instanceof TextQuery.Word word) {
        words.add(word.word());
      } else {
        alike.add(each);
      }
    }
    if (words.size() > 1) {
      alike.addFirst(new TextQuery.Variants(words.stream().sorted().toList(), 0));
    } else if (!words.isEmpty()) {
      alike.addFirst(new TextQuery.Word(words.getFirst()));
    }
    return alike;
  }
}
