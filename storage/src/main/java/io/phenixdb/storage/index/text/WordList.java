package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The words of a text with their positions, which count from 1: PostgreSQL's {@code tsvector},
 * written {@code 'cat':2A,5 'mat':7}. A letter after a position is its weight class, from A
 * (highest) to D (the default, which is omitted). Confined to one thread.
 */
public final class WordList implements Words {
  static final char LEAST_CLASS = 'D';

  /** So far apart are words without a position, and behind all that have one. */
  private static final int APART = 100;

  private static final int FIRST_WITHOUT_POSITION = 1 << 24;

  private final SortedMap<String, WordPlaces> words = new TreeMap<>();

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
    words.forEach(list::placesOf);
    return list;
  }

  /**
   * Reads a list.
   *
   * @throws DatabaseException 42601 when it is none
   */
  public static WordList read(String text) {
    WordList list = readOrNull(text);
    if (list == null) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "\""
              + (text.length() > 50 ? text.substring(0, 50) + "..." : text)
              + "\" is no list of words with positions; make one with to_tsvector");
    }
    return list;
  }

  /** Reads a list, or returns null if the text is none. */
  public static @Nullable WordList readOrNull(String text) {
    WordList list = new WordList();
    return text.substring(list.take(text)).isBlank() ? list : null;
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
          private WordPlaces places = new WordPlaces("");

          @Override
          public void word(String word) {
            places = placesOf(word);
          }

          @Override
          public void position(int position, char weightClass) {
            places.add(position, weightClass);
          }
        });
  }

  private WordPlaces placesOf(String word) {
    return words.computeIfAbsent(word, WordPlaces::new);
  }

  void add(String word, int position, char weightClass) {
    placesOf(word).add(position, weightClass);
  }

  /** Adds the words of a text that follows this one. */
  public WordList followedBy(WordList next) {
    int shift = 0;
    for (WordPlaces places : words.values()) {
      shift = places.count() == 0 ? shift : Math.max(shift, places.position(places.count() - 1));
    }
    for (WordPlaces added : next.words.values()) {
      WordPlaces places = placesOf(added.word());
      for (int i = 0; i < added.count(); i++) {
        places.add(added.position(i) + shift, added.weightClass(i));
      }
    }
    return this;
  }

  @Override
  public List<WordPlaces> find(TsQuery.Lexeme lexeme) {
    String word = lexeme.word();
    if (lexeme.prefix()) {
      return List.copyOf(words.subMap(word, word + Character.MAX_VALUE).values());
    }
    return words.get(word) instanceof WordPlaces places ? List.of(places) : List.of();
  }

  /** The distinct words in their order. */
  public List<String> words() {
    return List.copyOf(words.keySet());
  }

  @Override
  public int size() {
    return words.size();
  }

  @Override
  public int length() {
    return words.values().stream().mapToInt(places -> Math.max(1, places.count())).sum();
  }

  /** Whether every word has a position. */
  public boolean isPlaced() {
    return words.values().stream().allMatch(places -> places.count() > 0);
  }

  /** Adds a word at a position. */
  public WordList with(String word, int position) {
    add(word, position, LEAST_CLASS);
    return this;
  }

  private record Placed(String word, int position) {}

  /** Gives the words to a consumer in the order of their positions; returns how many there are. */
  int forEach(WordConsumer consumer) {
    List<Placed> all = new ArrayList<>();
    int unplaced = FIRST_WITHOUT_POSITION;
    for (WordPlaces places : words.values()) {
      for (int i = 0; i < places.count(); i++) {
        all.add(new Placed(places.word(), places.position(i)));
      }
      if (places.count() == 0) {
        all.add(new Placed(places.word(), unplaced));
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
    for (WordPlaces places : words.values()) {
      Lexemes.quote(places.word(), text.isEmpty() ? text : text.append(' '));
      for (int i = 0; i < places.count(); i++) {
        text.append(i == 0 ? ':' : ',').append(places.position(i));
        if (places.weightClass(i) != LEAST_CLASS) {
          text.append(places.weightClass(i));
        }
      }
    }
    return text.toString();
  }
}
