package io.phenixdb.parser.text;

import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Suggests a correction for a misspelt word. */
public final class Spelling {
  private static final int LEAST_LENGTH = 3;

  private Spelling() {}

  /** The candidate nearest to a word, or null when none is near enough; case counts. */
  public static @Nullable String nearest(String word, Collection<String> candidates) {
    int most = word.length() < 5 ? 1 : 2;
    return candidates.stream()
        .filter(candidate -> Math.min(word.length(), candidate.length()) >= LEAST_LENGTH)
        .filter(candidate -> distance(word, candidate) <= most)
        .min(Comparator.<String>comparingInt(c -> distance(word, c)).thenComparing(c -> c))
        .orElse(null);
  }

  /**
   * The number of insertions, deletions, replacements and swaps of neighbours between two words.
   */
  private static int distance(String a, String b) {
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        cost[i][j] = i == 0 || j == 0 ? i + j : stepCost(a, b, i, j, cost);
      }
    }
    return cost[a.length()][b.length()];
  }

  private static int stepCost(String a, String b, int i, int j, int[][] cost) {
    int replaced = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
    int best = Math.min(replaced, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
  }
}
