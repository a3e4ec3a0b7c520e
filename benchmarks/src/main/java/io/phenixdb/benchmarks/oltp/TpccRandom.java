package io.phenixdb.benchmarks.oltp;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The random values of TPC-C. Confined to one thread. */
final class TpccRandom {
  private static final String[] SYLLABLES = {
    "BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING"
  };

  /** The constants C of NURand for last names; the specification prescribes their distance. */
  private static final int LOADED_NAMES = 157;

  private static final int SEARCHED_NAMES = 223;

  private final SplittableRandom random;
  private final TpccSize size;

  TpccRandom(long seed, TpccSize size) {
    this.random = new SplittableRandom(seed);
    this.size = size;
  }

  /** A uniform number between two bounds, both included. */
  int number(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  boolean percent(int share) {
    return number(1, 100) <= share;
  }

  BigDecimal decimal(int leastUnscaled, int mostUnscaled, int scale) {
    return BigDecimal.valueOf(number(leastUnscaled, mostUnscaled), scale);
  }

  private int nonUniform(int mask, int constant, int least, int most) {
    return ((number(0, mask) | number(least, most)) + constant) % (most - least + 1) + least;
  }

  int customer() {
    return nonUniform(1_023, 259, 1, size.customers());
  }

  int item() {
    return nonUniform(8_191, 7_911, 1, size.items());
  }

  int district() {
    return number(1, TpccSize.DISTRICTS);
  }

  int otherWarehouse(int home) {
    return size.warehouses() == 1
        ? home
        : (home - 1 + number(1, size.warehouses() - 1)) % size.warehouses() + 1;
  }

  String lastNameOf(int customer) {
    return lastName(
        customer <= size.lastNames() ? customer - 1 : nonUniform(255, LOADED_NAMES, 0, 999));
  }

  String searchedLastName() {
    return lastName(nonUniform(255, SEARCHED_NAMES, 0, size.lastNames() - 1));
  }

  private static String lastName(int number) {
    return SYLLABLES[number / 100] + SYLLABLES[number / 10 % 10] + SYLLABLES[number % 10];
  }

  String letters(int least, int most) {
    return text(number(least, most), 'a', 'z');
  }

  String digits(int length) {
    return text(length, '0', '9');
  }

  private String text(int length, char first, char last) {
    char[] text = new char[length];
    for (int i = 0; i < length; i++) {
      text[i] = (char) number(first, last);
    }
    return new String(text);
  }

  /** The data of an item or a stock; one in ten holds the word ORIGINAL. */
  String data() {
    StringBuilder data = new StringBuilder(letters(26, 50));
    int at = number(0, data.length() - 8);
    return (percent(10) ? data.replace(at, at + 8, "ORIGINAL") : data).toString();
  }

  /** The numbers from 1 to {@code count} in random order. */
  List<Integer> permutation(int count) {
    List<Integer> numbers = new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
    Collections.shuffle(numbers, random);
    return numbers;
  }
}
