package io.phenixdb.storage.index.text;

import io.phenixdb.storage.index.text.analysis.Markup;
import java.util.ArrayList;
import java.util.List;

/**
 * A piece of a text with the words marked that a query looks for.
 *
 * @param start before each of them
 * @param stop behind it
 * @param mostWords words of the piece, as the language tokenizes them
 */
public record Snippet(String start, String stop, int mostWords) {
  /** PostgreSQL's default markup. */
  public static final Snippet DEFAULT = new Snippet("<b>", "</b>", 35);

  /** Words before the first one that is marked. */
  private static final int LEAD = 5;

  private record Place(int start, int end, boolean found) {}

  /** The piece around the first word that is found, or the beginning where there is none. */
  public String of(TextQuery query, TextAnalyzer analyzer, String text) {
    return pieces(query, analyzer, text, 1).getFirst();
  }

  /** That piece and further ones around the words that are found later, up to a number. */
  public List<String> pieces(TextQuery query, TextAnalyzer analyzer, String text, int most) {
    QueryWeights words = QueryWeights.of(query, 0, 0, word -> 0);
    List<String> prefixes = TextScorer.prefixes(query);
    List<Place> places = new ArrayList<>();
    analyzer.analyze(
        text,
        (word, position, from, to) ->
            places.add(
                new Place(
                    from, to, words.has(word) || prefixes.stream().anyMatch(word::startsWith))));
    List<String> pieces = new ArrayList<>();
    int to = 0;
    do {
      int first = to;
      while (first < places.size() && !places.get(first).found()) {
        first++;
      }
      if (first == places.size() && !pieces.isEmpty()) {
        break;
      }
      boolean whole = first == places.size() || places.size() <= mostWords;
      int from = whole ? 0 : Math.max(to, first - Math.min(LEAD, mostWords - 1));
      to = (int) Math.min(places.size(), (long) from + mostWords);
      pieces.add(marked(text, places.subList(from, to), from == 0, to == places.size()));
    } while (pieces.size() < most);
    return pieces;
  }

  private String marked(String text, List<Place> places, boolean fromStart, boolean toEnd) {
    int at = fromStart || places.isEmpty() ? 0 : places.getFirst().start();
    StringBuilder out = new StringBuilder();
    for (Place place : places) {
      if (place.found() && place.start() >= at) {
        out.append(plain(text, at, place.start())).append(start);
        out.append(text, place.start(), place.end()).append(stop);
        at = place.end();
      }
    }
    int end = toEnd || places.isEmpty() ? text.length() : places.getLast().end();
    return out.append(plain(text, at, Math.max(at, end))).toString();
  }

  /** An excerpt has no tags, because it may have only one of a pair. The whole text keeps them. */
  private String plain(String text, int from, int to) {
    String part = text.substring(from, to);
    return mostWords == Integer.MAX_VALUE ? part : Markup.withoutTags(part);
  }
}
