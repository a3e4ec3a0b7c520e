package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The words of a text with their positions, which count from 1: PostgreSQL's {@code tsvector},
 * written {@code 'cat':2A,5 'mat':7}. A letter after a position is its weight class, from A
 * (highest) to D (the default, which is omitted). Confined to one thread.
 */
public final class WordList {
  static final char LEAST_CLASS = 'D';

  /** So far apart are words without a position, and behind all that have one. */
  private static final int APART = 100;

  private static final int FIRST_WITHOUT_POSITION = 1 << 24;

  /** The classes of each word by its positions. */
  private final SortedMap<String, SortedMap<Integer, Character>> words = new TreeMap<>();

  private WordList() {}

  /** The words of a text. */
  public static WordList of(TextAnalyzer analyzer, String text) {
    WordList list = new WordList();
    analyzer.analyze(
        text, (word, position, start, end) -> list.add(word, position + 1, LEAST_CLASS));
    return list;
  }

  /**
   * The words of several texts; one position stays free between two, so that no phrase spans them.
   */
  public static WordList of(TextAnalyzer analyzer, List<String> texts) {
    WordList list = new WordList();
    int next = 1;
    for (String text : texts) {
      int first = next;
      boolean[] found = {false};
      next +=
          analyzer.analyze(
              text,
              (word, position, _, _) -> {
                list.add(word, first + position, LEAST_CLASS);
                found[0] = true;
              });
      next += found[0] ? 1 : 0;
    }
    return list;
  }

  /** Words without positions. */
  public static WordList of(Collection<String> words) {
    WordList list = new WordList();
    words.forEach(word -> list.words.put(word, new TreeMap<>()));
    return list;
  }

  /**
   * Reads a list.
   *
   * @throws DatabaseException 42601 when it is none
   */
  public static WordList read(String text) {
    WordList list = new WordList();
    if (!text.substring(list.take(text)).isBlank()) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "\""
              + (text.length() > 50 ? text.substring(0, 50) + "..." : text)
              + "\" is no list of words with positions; make one with to_tsvector");
    }
    return list;
  }

  /** As much of a text as is a list: an index cannot refuse what is committed. */
  static WordList readLeniently(String text) {
    WordList list = new WordList();
    list.take(text);
    return list;
  }

  /** Adds words for as long as there are any; returns where they end. */
  private int take(String text) {
    return WordListScanner.scan(
        text,
        new WordListScanner.Receiver() {
          private SortedMap<Integer, Character> places = Collections.emptySortedMap();

          @Override
          public void word(String word) {
            places = words.computeIfAbsent(word, _ -> new TreeMap<>());
          }

          @Override
          public void position(int position, char weightClass) {
            places.merge(position, weightClass, WordList::higher);
          }
        });
  }

  private static Character higher(Character one, Character other) {
    return one < other ? one : other;
  }

  void add(String word, int position, char weightClass) {
    words
        .computeIfAbsent(word, first -> new TreeMap<>())
        .merge(position, weightClass, WordList::higher);
  }

  /**
   * Gives all positions a class.
   *
   * @throws DatabaseException 22023 when it is none of A, B, C and D
   */
  public WordList withClass(String weightClass) {
    return withClass(weightClass, words.keySet());
  }

  /** The same for the positions of some words. */
  public WordList withClass(String weightClass, Collection<String> chosen) {
    char letter = weightClass(weightClass);
    for (String word : chosen) {
      find(word, false).values().forEach(places -> places.replaceAll((position, old) -> letter));
    }
    return this;
  }

  private static char weightClass(String letter) {
    if (letter.length() != 1 || !"ABCDabcd".contains(letter)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "the weight of words is A, B, C or D, not " + letter);
    }
    return letter.toUpperCase(Locale.ROOT).charAt(0);
  }

  /** Adds the words of a text that follows this one. */
  public WordList followedBy(WordList next) {
    int last = 0;
    for (SortedMap<Integer, Character> places : words.values()) {
      last = places.isEmpty() ? last : Math.max(last, places.lastKey());
    }
    int shift = last;
    next.words.forEach((word, places) -> {
      words.computeIfAbsent(word, first -> new TreeMap<>());
      places.forEach((position, weightClass) -> add(word, position + shift, weightClass));
    });
    return this;
  }

  /** The positions and classes of a word, or of all words that start with it, by word. */
  SortedMap<String, SortedMap<Integer, Character>> find(String word, boolean prefix) {
    return words.subMap(word, word + (prefix ? Character.MAX_VALUE : Character.MIN_VALUE));
  }

  /** The distinct words in their order. */
  public List<String> words() {
    return List.copyOf(words.keySet());
  }

  /** The weight classes of a word by its positions, in their order. */
  public Map<Integer, Character> positions(String word) {
    return Collections.unmodifiableMap(words.getOrDefault(word, Collections.emptySortedMap()));
  }

  /** The number of distinct words. */
  public int size() {
    return words.size();
  }

  /** The number of occurrences; a word without positions counts once. */
  int length() {
    return words.values().stream().mapToInt(places -> Math.max(1, places.size())).sum();
  }

  /** Adds a word at a position. */
  public WordList with(String word, int position) {
    add(word, position, LEAST_CLASS);
    return this;
  }

  /** Removes words. */
  public WordList without(Collection<String> removed) {
    removed.forEach(words::remove);
    return this;
  }

  /** Keeps the positions of some classes only, and the words that have such a position. */
  public WordList filtered(Collection<String> classes) {
    List<Character> kept = classes.stream().map(WordList::weightClass).toList();
    words.values().forEach(places -> places.values().retainAll(kept));
    words.values().removeIf(Map::isEmpty);
    return this;
  }

  private record Placed(String word, int position) {}

  /** Gives the words to a consumer in the order of their positions; returns how many there are. */
  int forEach(WordConsumer consumer) {
    List<Placed> all = new ArrayList<>();
    int unplaced = FIRST_WITHOUT_POSITION;
    for (Map.Entry<String, SortedMap<Integer, Character>> word : words.entrySet()) {
      word.getValue().keySet().forEach(position -> all.add(new Placed(word.getKey(), position)));
      if (word.getValue().isEmpty()) {
        all.add(new Placed(word.getKey(), unplaced));
        unplaced = Math.min(unplaced + APART, Integer.MAX_VALUE / 4);
      }
    }
    all.sort(Comparator.comparingInt(Placed::position));
    all.forEach(each -> consumer.accept(each.word(), each.position(), 0, 0));
    return all.size();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    words.forEach((word, places) -> {
      text.append(text.isEmpty() ? "" : " ").append(Lexemes.quoted(word));
      char before = ':';
      for (Map.Entry<Integer, Character> place : places.entrySet()) {
        text.append(before).append(place.getKey().intValue());
        if (place.getValue() != LEAST_CLASS) {
          text.append(place.getValue().charValue());
        }
        before = ',';
      }
    });
    return text.toString();
  }
}
