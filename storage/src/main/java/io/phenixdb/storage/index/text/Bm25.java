package io.phenixdb.storage.index.text;

/**
 * The relevance of a text for a word: BM25 (Robertson and Zaragoza, 2009) with k1 = 1.2 and b =
 * 0.75.
 *
 * <p>The length of a text is kept in a byte: exact up to 63 words, within an eighth beyond. An
 * index and a direct computation give identical scores: they are multiples of 2<sup>-32</sup>, so
 * their sums do not depend on the order.
 */
public final class Bm25 {
  private static final double K1 = 1.2;
  private static final double B = 0.75;

  /** Lengths below are their own codes. */
  private static final int EXACT_BITS = 6;

  private static final double GRAIN = 0x1p-32;
  private static final int STEP_BITS = 3;
  private static final int MOST_EXPONENT = 29;

  /** The largest code of a length. */
  public static final int MOST_CODE = 254;

  private final double[] norms = new double[256];

  /**
   * Scores of texts among others.
   *
   * @param averageLength of all texts, in words
   */
  public Bm25(double averageLength) {
    double average = Math.max(1, averageLength);
    for (int code = 0; code < norms.length; code++) {
      norms[code] = K1 * (1 - B + B * length(code) / average);
    }
  }

  /**
   * What a word counts.
   *
   * @param texts of all there are
   * @param withWord of these
   */
  public static double weight(long texts, long withWord) {
    long others = Math.max(0, texts - withWord);
    return Math.log(1 + (others + 0.5) / (withWord + 0.5)) * (K1 + 1);
  }

  /**
   * The score of a text for one word; above 0.
   *
   * @param weight of the word
   * @param frequency how often the text has it, at least once
   * @param lengthCode of the text
   */
  public double score(double weight, int frequency, int lengthCode) {
    return Math.ceil(weight * frequency / (frequency + norms[lengthCode]) / GRAIN) * GRAIN;
  }

  /** The code of a length in words, from 0 to {@link #MOST_CODE}. */
  public static int lengthCode(int words) {
    if (words < 1 << EXACT_BITS) {
      return words;
    }
    int exponent = 31 - Integer.numberOfLeadingZeros(words);
    if (exponent > MOST_EXPONENT) {
      return MOST_CODE;
    }
    int step = words >>> exponent - STEP_BITS & (1 << STEP_BITS) - 1;
    return Math.min(MOST_CODE, (1 << EXACT_BITS) + (exponent - EXACT_BITS << STEP_BITS) + step);
  }

  /** The smallest length with a code. */
  public static int length(int code) {
    if (code < 1 << EXACT_BITS) {
      return code;
    }
    int steps = code - (1 << EXACT_BITS);
    int exponent = (steps >>> STEP_BITS) + EXACT_BITS;
    return (1 << STEP_BITS) + (steps & (1 << STEP_BITS) - 1) << exponent - STEP_BITS;
  }
}
