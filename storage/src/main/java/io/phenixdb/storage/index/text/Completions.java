package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code start*} for an index that has unstemmed words. Stateless. */
final class Completions {
  private static final Pattern LETTERS = Pattern.compile("[\\p{L}\\p{M}\\p{N}]++");

  private Completions() {}

  /** Texts in which the words of a piece follow each other, and the last one may go on; or null. */
  static TextQuery.@Nullable Completion of(String piece, TextAnalyzer analyzer) {
    String text = analyzer.prepared(piece);
    PlacedWords placed = PlacedWords.ofPrepared(text, analyzer);
    int last = placed.length() - 1;
    boolean endsInStopWord = placed.words().isEmpty() || placed.positions().getLast() < last;
    int before = placed.words().size() - (endsInStopWord ? 0 : 1);
    // A stop word may begin other words.
    String start = endsInStopWord ? lastLetters(text, analyzer) : placed.typed().getLast();
    if (start.isEmpty()) {
      return null;
    }
    Set<String> stems = new TreeSet<>(placed.words().subList(before, placed.words().size()));
    if (analyzer.language() == TextLanguage.ENGLISH) {
      stems.addAll(EnglishEndings.stemsOfCompletions(start, analyzer));
    }
    stems.removeIf(stem -> stem.startsWith(start));
    List<Integer> positions = new ArrayList<>(placed.positions().subList(0, before));
    positions.add(last);
    return new TextQuery.Completion(
        placed.words().subList(0, before),
        positions.stream().map(position -> position - positions.getFirst()).toList(),
        start,
        List.copyOf(stems));
  }

  private static String lastLetters(String text, TextAnalyzer analyzer) {
    return LETTERS
        .matcher(text)
        .results()
        .map(run -> run.group().toLowerCase(analyzer.language().locale()))
        .reduce("", (_, later) -> later);
  }
}
