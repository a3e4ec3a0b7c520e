package io.phenixdb.executor.function.search;

import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TsMatcher;
import io.phenixdb.storage.index.text.TsQuery;
import io.phenixdb.storage.index.text.WordList;
import io.phenixdb.storage.index.text.analysis.Markup;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A document as {@code ts_headline} sees it: all of its words, stop words too, and the matches of a
 * query among them. Immutable.
 */
final class HeadlineText {
  private final String text;
  private final TsQuery query;
  private final int shortWordBytes;
  private final List<Word> words = new ArrayList<>();

  /** A word by its place in the text; {@code lexeme} is null unless the query names it. */
  private record Word(int start, int end, @Nullable String lexeme) {}

  /**
   * The words from {@code first} to {@code last}. An index beyond the words includes the characters
   * before the first word or after the last one.
   */
  record Span(int first, int last) {
    int length() {
      return last - first + 1;
    }
  }

  HeadlineText(String text, TextAnalyzer analyzer, TsQuery query, int shortWordBytes) {
    this.text = text;
    this.query = query;
    this.shortWordBytes = shortWordBytes;
    List<TsQuery.Lexeme> wanted = query.lexemes();
    Map<Integer, Word> byStart = new TreeMap<>();
    analyzer
        .withoutStemming()
        .analyze(text, (_, _, start, end) -> byStart.put(start, new Word(start, end, null)));
    analyzer.analyze(
        text,
        (word, _, start, end) -> {
          for (TsQuery.Lexeme each : wanted) {
            if (each.prefix() ? word.startsWith(each.word()) : word.equals(each.word())) {
              byStart.put(start, new Word(start, end, word));
            }
          }
        });
    words.addAll(byStart.values());
  }

  int size() {
    return words.size();
  }

  /** Whether there is a word at an index, and the query names it. */
  boolean isWanted(int index) {
    return index >= 0 && index < size() && words.get(index).lexeme() != null;
  }

  int wantedIn(Span span) {
    int count = 0;
    for (int index = span.first(); index <= span.last(); index++) {
      count += isWanted(index) ? 1 : 0;
    }
    return count;
  }

  /** An excerpt should neither begin nor end at a short word or a number, unless it is wanted. */
  boolean isGoodEnd(int index) {
    if (index < 0 || index >= size()) {
      return false;
    }
    String word = text.substring(words.get(index).start(), words.get(index).end());
    return isWanted(index)
        || (word.getBytes(StandardCharsets.UTF_8).length > shortWordBytes
            && word.codePoints().anyMatch(Character::isLetter));
  }

  /** The shortest span from a word on that matches the query; null if none is short enough. */
  @Nullable Span coverFrom(int first, long maxWords) {
    if (!isWanted(first)) {
      return null;
    }
    WordList seen = WordList.of(List.of());
    for (int last = first; last < size() && last - first < maxWords; last++) {
      if (words.get(last).lexeme() instanceof String lexeme
          && TsMatcher.matches(query, seen.with(lexeme, last - first + 1))) {
        return new Span(first, last);
      }
    }
    return null;
  }

  /** The text of a span without its tags, and with marks around the wanted words. */
  String marked(Span span, String before, String after) {
    int at = span.first() < 0 ? 0 : words.get(span.first()).start();
    StringBuilder out = new StringBuilder();
    for (Word word : words.subList(Math.max(0, span.first()), Math.min(size(), span.last() + 1))) {
      if (word.lexeme() != null && word.start() >= at) {
        out.append(Markup.withoutTags(text.substring(at, word.start()))).append(before);
        out.append(text, word.start(), word.end()).append(after);
        at = word.end();
      }
    }
    int end = span.last() >= size() ? text.length() : words.get(span.last()).end();
    return out.append(Markup.withoutTags(text.substring(at, Math.max(at, end)))).toString();
  }
}
