package io.phenixdb.storage.index.text;

import java.util.List;

/** Finds phrases by the positions of their words. Stateless. */
public final class Phrases {
  private Phrases() {}

  /**
   * Whether words stand somewhere as far apart as they do in a phrase.
   *
   * @param positions of each word in the text, ascending
   * @param counts how many there are of each
   * @param offsets of the words from the first one
   */
  public static boolean match(int[][] positions, int[] counts, List<Integer> offsets) {
    int[] at = new int[counts.length];
    for (int first = 0; first < counts[0]; first++) {
      int start = positions[0][first];
      boolean all = true;
      for (int word = 1; word < counts.length && all; word++) {
        int wanted = start + offsets.get(word);
        while (at[word] < counts[word] && positions[word][at[word]] < wanted) {
          at[word]++;
        }
        if (at[word] == counts[word]) {
          return false; // later starts want it later still
        }
        all = positions[word][at[word]] == wanted;
      }
      if (all) {
        return true;
      }
    }
    return false;
  }
}
