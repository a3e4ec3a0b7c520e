package io.phenixdb.executor.function.contrib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The oracle has sets of strings, and tries every run. */
class TrigramsTest {
  private static final long SEED = 108;
  private static final List<String> PIECES =
      List.of("a", "a", "B", "é", "7", "\uD801\uDC00", " ", "-");
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{Nd}]+");

  @Test
  void similaritiesFollowTheirDefinitions() {
    Random random = new Random(SEED);
    for (int i = 0; i < 1_000; i++) {
      String word = text(random, 6);
      String text = text(random, 16);
      String message = "seed " + SEED + ": " + word + ", " + text;
      Trigrams own = Trigrams.of(word);
      Trigrams other = Trigrams.of(text);
      assertEquals(trigrams(text), other.all(), message);
      assertEquals(jaccard(trigrams(word), trigrams(text)), own.similarity(other), message);
      for (boolean whole : List.of(false, true)) {
        assertEquals(
            best(trigrams(word), trigrams(text), whole),
            own.bestSimilarity(other, whole, () -> {}),
            message);
      }
    }
  }

  private static String text(Random random, int maxLength) {
    return random
        .ints(random.nextInt(maxLength), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }

  private static List<String> trigrams(String text) {
    List<String> all = new ArrayList<>();
    WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .forEach(word -> {
          int[] padded = ("  " + word.group() + " ").codePoints().toArray();
          for (int i = 0; i + 3 <= padded.length; i++) {
            all.add(new String(padded, i, 3));
          }
        });
    return all;
  }

  private static float jaccard(List<String> one, List<String> other) {
    Set<String> union = new HashSet<>(one);
    union.addAll(other);
    return union.isEmpty()
        ? 0
        : (float) one.stream().distinct().filter(other::contains).count() / union.size();
  }

  private static float best(List<String> word, List<String> text, boolean wholeWords) {
    float best = 0;
    for (int start = 0; start < text.size(); start++) {
      for (int end = start; end < text.size(); end++) {
        if (!wholeWords || (text.get(start).startsWith("  ") && text.get(end).endsWith(" "))) {
          best = Math.max(best, jaccard(word, text.subList(start, end + 1)));
        }
      }
    }
    return best;
  }
}
