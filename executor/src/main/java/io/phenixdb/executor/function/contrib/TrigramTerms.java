package io.phenixdb.executor.function.contrib;

import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.planner.catalog.builtin.TrigramFunction;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The terms of a trigram index. A term is the three code points of a trigram, 21 bits each. Terms
 * are stored: see docs/formats/keys.md. Stateless.
 */
public final class TrigramTerms {
  /** Every text has this term, so that a similarity threshold of 0 finds all rows. */
  private static final long OF_ALL = 0;

  private static final int CODE_POINT_BITS = 21;

  /** Stands in a pattern for a wildcard. It is a digit, so that no word ends beside it. */
  private static final String UNKNOWN = "\uA620";

  private TrigramTerms() {}

  /** The computation of a function. */
  public static BoxedFunction of(TrigramFunction function) {
    return switch (function) {
      case TRIGRAM_TERMS -> (args, row) -> ofText(args.string(0, row));
      case TRIGRAM_PATTERN_TERMS -> (args, row) -> ofPattern(args.string(0, row));
      case TRIGRAM_SIMILAR_TERMS ->
          (args, row) ->
              TrigramMeasure.WHOLE.threshold(args.context()) <= 0
                  ? List.of(OF_ALL)
                  : terms(trigrams(args.string(0, row))).toList();
    };
  }

  private static List<Long> ofText(String text) {
    String folded = folded(text);
    Stream<String> own =
        folded.equals(text.toLowerCase(Locale.ROOT)) ? Stream.empty() : trigrams(text);
    return Stream.concat(Stream.of(OF_ALL), terms(Stream.concat(trigrams(folded), own))).toList();
  }

  private static List<Long> ofPattern(String pattern) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (c == '\\' && i + 1 < pattern.length()) {
        text.append(pattern.charAt(++i));
      } else {
        text.append(c == '%' || c == '_' ? UNKNOWN : c);
      }
    }
    return terms(trigrams(folded(text.toString())).filter(trigram -> !trigram.contains(UNKNOWN)))
        .toList();
  }

  /**
   * Folds the case of each character separately, so that a part of a text folds as it does there.
   */
  private static String folded(String text) {
    StringBuilder folded = new StringBuilder(text.length());
    text.codePoints()
        .forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
    return folded.toString();
  }

  private static Stream<String> trigrams(String text) {
    return Trigrams.of(text).all().stream();
  }

  private static Stream<Long> terms(Stream<String> trigrams) {
    return trigrams
        .map(trigram ->
            trigram.codePoints().asLongStream().reduce(0, (term, c) -> term << CODE_POINT_BITS | c))
        .distinct()
        .sorted();
  }
}
