package io.phenixdb.executor.function.contrib;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The trigrams of a text, in order. A word is a run of letters and digits, in lower case, with two
 * blanks before it and one after it.
 */
record Trigrams(List<String> all) {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{Nd}]+");

  static Trigrams of(String text) {
    List<String> all = new ArrayList<>();
    for (Matcher word = WORD.matcher(text.toLowerCase(Locale.ROOT)); word.find(); ) {
      int[] padded = ("  " + word.group() + " ").codePoints().toArray();
      for (int i = 0; i + 3 <= padded.length; i++) {
        all.add(new String(padded, i, 3));
      }
    }
    return new Trigrams(all);
  }

  /** The Jaccard index of the two sets. */
  float similarity(Trigrams other) {
    Set<String> own = new HashSet<>(all);
    Set<String> others = new HashSet<>(other.all);
    return share((int) own.stream().filter(others::contains).count(), own.size(), others.size());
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
    Set<String> own = new HashSet<>(all);
    float best = 0;
    for (int start = 0; start < text.all.size(); start++) {
      if (wholeWords ? !text.all.get(start).startsWith("  ") : !own.contains(text.all.get(start))) {
        continue;
      }
      checkCancelled.run();
      Set<String> run = new HashSet<>();
      int common = 0;
      for (int end = start; end < text.all.size() && run.size() * best < own.size(); end++) {
        String trigram = text.all.get(end);
        common += run.add(trigram) && own.contains(trigram) ? 1 : 0;
        if (!wholeWords || trigram.endsWith(" ")) {
          best = Math.max(best, share(common, own.size(), run.size()));
        }
      }
    }
    return best;
  }
}
