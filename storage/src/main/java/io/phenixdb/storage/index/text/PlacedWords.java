package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The words of a piece of a query in their order.
 *
 * @param positions of the words, not descending
 * @param typed the words without stemming
 * @param length the number of positions, those of stop words included
 */
record PlacedWords(List<String> words, List<Integer> positions, List<String> typed, int length) {
  /** Analyzes a piece. */
  static PlacedWords of(String piece, TextAnalyzer analyzer) {
    return ofPrepared(analyzer.prepared(piece), analyzer);
  }

  /** The same for a piece that is {@link TextAnalyzer#prepared}. */
  static PlacedWords ofPrepared(String text, TextAnalyzer analyzer) {
    List<String> words = new ArrayList<>();
    List<Integer> positions = new ArrayList<>();
    List<String> typed = new ArrayList<>();
    int length =
        analyzer.tokenize(
            text,
            (word, position, start, end) -> {
              words.add(word);
              positions.add(position);
              typed.add(
                  analyzer.hasMarkedTerms() ? analyzer.unstemmed(word, text, start, end) : word);
            });
    return new PlacedWords(words, positions, typed, length);
  }

  /** Texts with the words one after the other; null when there are none. */
  @Nullable TextQuery phrase() {
    List<String> first = new ArrayList<>();
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      // Not another form of the last word.
      if (places.isEmpty() || !places.getLast().equals(positions.get(i))) {
        first.add(words.get(i));
        places.add(positions.get(i));
      }
    }
    return QueryWords.phrase(first, places);
  }

  /** Whether the words of a phrase stand here from one on. */
  boolean has(TextQuery.Phrase phrase, int from) {
    int to = from + phrase.words().size();
    return to <= words.size()
        && phrase.equals(QueryWords.phrase(words.subList(from, to), positions.subList(from, to)));
  }
}
