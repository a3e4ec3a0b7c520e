package io.phenixdb.executor.function.contrib;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The trigrams of a text, in order. A word is a run of letters and digits, in lower case, with two
 * blanks before it and one after it. Each trigram is a number made of its three code points.
 * Immutable.
 */
final class Trigrams {
  private static final int CODE_POINT_BITS = 21;
  private static final long CODE_POINT_MASK = (1L << CODE_POINT_BITS) - 1;
  private static final long TWO_BLANKS = (long) ' ' << CODE_POINT_BITS | ' ';

  private final long[] codes;

  /** Ascending. */
  private final long[] distinct;

  private Trigrams(long[] codes) {
    this.codes = codes;
    long[] sorted = codes.clone();
    Arrays.sort(sorted);
    int count = 0;
    for (long code : sorted) {
      if (count == 0 || sorted[count - 1] != code) {
        sorted[count++] = code;
      }
    }
    this.distinct = Arrays.copyOf(sorted, count);
  }

  static Trigrams of(String text) {
    String lower = text.toLowerCase(Locale.ROOT) + " ";
    long[] codes = new long[lower.length()];
    int count = 0;
    long lastTwo = TWO_BLANKS;
    for (int at = 0; at < lower.length(); ) {
      int c = lower.codePointAt(at);
      at += Character.charCount(c);
      if (Character.isLetterOrDigit(c)) {
        codes[count++] = lastTwo << CODE_POINT_BITS | c;
        lastTwo = (lastTwo & CODE_POINT_MASK) << CODE_POINT_BITS | c;
      } else if (lastTwo != TWO_BLANKS) {
        codes[count++] = lastTwo << CODE_POINT_BITS | ' ';
        lastTwo = TWO_BLANKS;
      }
    }
    return new Trigrams(Arrays.copyOf(codes, count));
  }

  /** The trigrams as texts, in order. */
  List<String> all() {
    return Arrays.stream(codes).mapToObj(Trigrams::text).toList();
  }

  private static String text(long code) {
    return new StringBuilder(3)
        .appendCodePoint((int) (code >> (2 * CODE_POINT_BITS)))
        .appendCodePoint((int) ((code >> CODE_POINT_BITS) & CODE_POINT_MASK))
        .appendCodePoint((int) (code & CODE_POINT_MASK))
        .toString();
  }

  private boolean contains(long code) {
    return Arrays.binarySearch(distinct, code) >= 0;
  }

  /** The Jaccard index of the two sets. */
  float similarity(Trigrams other) {
    int common = 0;
    for (long code : other.distinct) {
      common += contains(code) ? 1 : 0;
    }
    return share(common, distinct.length, other.distinct.length);
  }

  private static float share(int common, int left, int right) {
    return common == 0 ? 0 : (float) common / (left + right - common);
  }

  /**
   * The greatest similarity to a run of another text's trigrams. A run is extended only while it is
   * short enough to beat the best one.
   *
   * @param wholeWords whether a run starts and ends where words do
   */
  float bestSimilarity(Trigrams text, boolean wholeWords, Runnable checkCancelled) {
    long[] searched = text.codes;
    // For each distinct trigram, one more than the start of the last run that had it.
    int[] lastRun = new int[text.distinct.length];
    float best = 0;
    for (int start = 0; start < searched.length; start++) {
      if (wholeWords
          ? searched[start] >> CODE_POINT_BITS != TWO_BLANKS
          : !contains(searched[start])) {
        continue;
      }
      checkCancelled.run();
      int size = 0;
      int common = 0;
      for (int end = start; end < searched.length && size * best < distinct.length; end++) {
        int index = Arrays.binarySearch(text.distinct, searched[end]);
        if (lastRun[index] <= start) {
          lastRun[index] = start + 1;
          size++;
          common += contains(searched[end]) ? 1 : 0;
        }
        if (!wholeWords || (searched[end] & CODE_POINT_MASK) == ' ') {
          best = Math.max(best, share(common, distinct.length, size));
        }
      }
    }
    return best;
  }
}
