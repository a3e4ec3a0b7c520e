package io.phenixdb.storage.index.text;

import java.util.Arrays;
import java.util.List;

/** A word of a {@code tsvector} with its positions in ascending order. Confined to one thread. */
public final class WordPlaces {
  private static final int CLASS_BITS = 2;

  private final String word;

  /** Each is a position, followed by the bits of its weight class. The class A sorts first. */
  private int[] places = new int[2];

  private int count;
  private boolean sorted = true;

  WordPlaces(String word) {
    this.word = word;
  }

  /** Adds a position. One that is added twice keeps the higher class. */
  void add(int position, char weightClass) {
    if (count == places.length) {
      places = Arrays.copyOf(places, 2 * count);
    }
    sorted &= count == 0 || places[count - 1] >> CLASS_BITS < position;
    places[count++] = position << CLASS_BITS | (weightClass - 'A');
  }

  private int[] inOrder() {
    if (!sorted) {
      Arrays.sort(places, 0, count);
      int kept = 1;
      for (int i = 1; i < count; i++) {
        if (places[i] >> CLASS_BITS != places[kept - 1] >> CLASS_BITS) {
          places[kept++] = places[i];
        }
      }
      count = kept;
      sorted = true;
    }
    return places;
  }

  public String word() {
    return word;
  }

  /** The number of positions. */
  public int count() {
    var _ = inOrder();
    return count;
  }

  public int position(int index) {
    return inOrder()[index] >> CLASS_BITS;
  }

  /** The weight class at a position, from A to D. */
  public char weightClass(int index) {
    return (char) ('A' + (inOrder()[index] & ((1 << CLASS_BITS) - 1)));
  }

  /** The positions of one or more words, under the name of the first. */
  static WordPlaces together(List<WordPlaces> words) {
    if (words.size() == 1) {
      return words.getFirst();
    }
    WordPlaces all = new WordPlaces(words.getFirst().word);
    for (WordPlaces each : words) {
      for (int i = 0; i < each.count(); i++) {
        all.add(each.position(i), each.weightClass(i));
      }
    }
    return all;
  }

  /** The positions of both words. Where they share one, the class of the other word counts. */
  WordPlaces overlaid(WordPlaces other) {
    WordPlaces both = new WordPlaces(word);
    int own = 0;
    for (int i = 0; i < other.count(); i++) {
      for (; own < count() && position(own) <= other.position(i); own++) {
        if (position(own) < other.position(i)) {
          both.add(position(own), weightClass(own));
        }
      }
      both.add(other.position(i), other.weightClass(i));
    }
    for (; own < count(); own++) {
      both.add(position(own), weightClass(own));
    }
    return both;
  }
}
