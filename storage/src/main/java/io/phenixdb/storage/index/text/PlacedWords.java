package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The words of a piece of a query in their order.
 *
 * @param positions of the words, not descending
 */
record PlacedWords(List<String> words, List<Integer> positions) {

  /**
   * Takes a piece apart.
   *
   * @param analyzer null where the piece is one word, as it is indexed
   */
  static PlacedWords of(String piece, @Nullable TextAnalyzer analyzer) {
    if (analyzer == null) {
      return new PlacedWords(List.of(piece), List.of(0));
    }
    List<String> words = new ArrayList<>();
    List<Integer> positions = new ArrayList<>();
    analyzer.analyze(
        piece,
        (word, position, start, end) -> {
          words.add(word);
          positions.add(position);
        });
    return new PlacedWords(words, positions);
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
