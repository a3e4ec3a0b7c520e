package io.phenixdb.benchmarks.text;

import java.util.List;
import java.util.Random;

/**
 * Short texts whose words are as frequent as in a language: the most frequent word comes twice as
 * often as the second, and nearly half are articles, pronouns and their like. The same for a seed.
 */
public final class GeneratedTexts {
  private static final int VOCABULARY = 200_000;
  private static final double STOP_WORDS = 0.45;

  /** More frequent words are those that are left out. */
  private static final int FIRST_RANK = 100;

  private static final String[] SMALL = {
    "the", "of", "and", "to", "a", "in", "is", "it", "you", "that", "he", "was", "for", "on", "are",
    "with", "as", "I", "his", "they", "be", "at", "have", "this", "from", "or", "had", "by", "not"
  };
  private static final String[] SYLLABLES = {
    "ba", "ker", "lo", "min", "ta", "vel", "ri", "son", "du", "pha", "gre", "no", "stil", "mu",
    "cor", "wen", "ja", "plo", "ze", "hint"
  };

  private final Random random;
  private final int firstRank;

  /**
   * Texts.
   *
   * @param frequent whether the most frequent words stay in: the first is in half of the texts then
   */
  public GeneratedTexts(long seed, boolean frequent) {
    firstRank = frequent ? 1 : FIRST_RANK;
    random = new Random(seed);
  }

  /** A text of 12 to 32 words. */
  public String next() {
    return words(12 + random.nextInt(21));
  }

  /** A title of 3 to 10 words, a text, and 1 to 5 words as tags. */
  List<String> document() {
    return List.of(words(3 + random.nextInt(8)), next(), words(1 + random.nextInt(5)));
  }

  /** A question of 5 to 11 words. */
  public String question() {
    return words(5 + random.nextInt(7)) + "?";
  }

  private String words(int count) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(i == 0 ? "" : " ").append(word());
    }
    return text.toString();
  }

  private String word() {
    if (random.nextDouble() < STOP_WORDS) {
      return SMALL[random.nextInt(SMALL.length)];
    }
    // Zipf's law: a rank r comes in proportion to 1 / r.
    int rank = (int) (firstRank * Math.pow((double) VOCABULARY / firstRank, random.nextDouble()));
    StringBuilder word = new StringBuilder();
    for (int rest = rank + SYLLABLES.length; rest > 0; rest /= SYLLABLES.length) {
      word.append(SYLLABLES[rest % SYLLABLES.length]);
    }
    return word.toString();
  }
}
