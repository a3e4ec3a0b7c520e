package io.phenixdb.storage.index.text;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a stored {@code tsvector} in place. Its bytes are the text that {@link WordList} writes, so
 * the words are distinct, sorted and in quotes. One object reads one value after the other, and is
 * confined to one thread.
 */
public final class StoredWords implements Words {
  private byte[] bytes = {};

  /**
   * For each word, where its opening quote is and where the text behind its closing quote starts.
   */
  private int[] marks = new int[16];

  private int size;
  private int end;

  /** Goes to the value whose key lies between two positions, and returns this object. */
  public StoredWords read(byte[] source, int from, int to) {
    bytes = source;
    end = to;
    size = 0;
    for (int at = from; at < to; at++) {
      if (2 * size == marks.length) {
        marks = Arrays.copyOf(marks, 4 * size);
      }
      marks[2 * size] = at++;
      while (at < to - 1 && (source[at] != '\'' || source[at + 1] == '\'')) {
        at += source[at] == '\'' || source[at] == '\\' ? 2 : 1;
      }
      marks[2 * size++ + 1] = ++at;
      while (at < to && source[at] != ' ') {
        at++;
      }
    }
    return this;
  }

  private int start(int index) {
    return marks[2 * index];
  }

  private int wordEnd(int index) {
    return marks[2 * index + 1];
  }

  private int placesEnd(int index) {
    return index + 1 < size ? start(index + 1) - 1 : end;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int length() {
    int length = size;
    for (int index = 0; index < size; index++) {
      for (int at = wordEnd(index); at < placesEnd(index); at++) {
        length += bytes[at] == ',' ? 1 : 0;
      }
    }
    return length;
  }

  /** The word at an index. */
  public String word(int index) {
    int from = start(index) + 1;
    return Lexemes.unescaped(
        new String(bytes, from, wordEnd(index) - 1 - from, StandardCharsets.UTF_8), true);
  }

  /** The word at an index with its positions. */
  public WordPlaces places(int index) {
    return places(index, word(index));
  }

  private WordPlaces places(int index, String word) {
    WordPlaces places = new WordPlaces(word);
    int last = placesEnd(index);
    for (int at = wordEnd(index) + 1; at < last; at++) {
      int position = 0;
      for (; at < last && isDigit(bytes[at]); at++) {
        position = 10 * position + bytes[at] - '0';
      }
      places.add(
          position, at < last && bytes[at] != ',' ? (char) bytes[at++] : WordList.LEAST_CLASS);
    }
    return places;
  }

  private static boolean isDigit(byte sign) {
    return sign >= '0' && sign <= '9';
  }

  /** The index of a word, or -1. */
  public int indexOf(String word) {
    int index = firstFrom(word);
    return index < size && compare(index, word, false) == 0 ? index : -1;
  }

  @Override
  public List<WordPlaces> find(TsQuery.Lexeme lexeme) {
    String word = lexeme.word();
    if (!lexeme.prefix()) {
      int index = indexOf(word);
      return index < 0 ? List.of() : List.of(places(index, word));
    }
    List<WordPlaces> found = new ArrayList<>();
    for (int index = firstFrom(word); index < size && compare(index, word, true) == 0; index++) {
      found.add(places(index));
    }
    return found;
  }

  /** The index of the first word that is not below a word. */
  private int firstFrom(String word) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, word, false) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Compares as strings do. Only a word with an escape or a character beyond ASCII is decoded. */
  private int compare(int index, String word, boolean prefix) {
    int from = start(index) + 1;
    int length = wordEnd(index) - 1 - from;
    for (int i = 0; i < Math.min(length, word.length()); i++) {
      byte sign = bytes[from + i];
      if (sign < 0 || sign == '\'' || sign == '\\') {
        String own = word(index);
        return prefix && own.startsWith(word) ? 0 : own.compareTo(word);
      } else if (sign != word.charAt(i)) {
        return sign - word.charAt(i);
      }
    }
    return prefix && length > word.length() ? 0 : length - word.length();
  }

  /** Appends a word with its positions to the key of another {@code tsvector}. */
  public void copy(int index, ByteWriter out) {
    copy(index, placesEnd(index), out);
  }

  private void copy(int index, int to, ByteWriter out) {
    if (out.size() > 0) {
      out.putByte(' ');
    }
    out.putBytes(bytes, start(index), to - start(index));
  }

  /** Appends a word without its positions. */
  public void copyWord(int index, ByteWriter out) {
    copy(index, wordEnd(index), out);
  }

  /** Appends a word, and gives all of its positions a weight class. */
  public void copyWithClass(int index, char weightClass, ByteWriter out) {
    copyWord(index, out);
    int last = placesEnd(index);
    for (int at = wordEnd(index); at < last; at++) {
      if (bytes[at] < 'A') {
        out.putByte(bytes[at]);
      }
      if (weightClass != WordList.LEAST_CLASS && (at + 1 == last || bytes[at + 1] == ',')) {
        out.putByte(weightClass);
      }
    }
  }

  /** Appends a word with its positions of some weight classes, unless it has none of them. */
  public void copyOfClasses(int index, String classes, ByteWriter out) {
    int last = placesEnd(index);
    boolean first = true;
    for (int from = wordEnd(index) + 1, to = from; from < last; from = ++to) {
      while (to < last && bytes[to] != ',') {
        to++;
      }
      if (classes.indexOf(isDigit(bytes[to - 1]) ? WordList.LEAST_CLASS : bytes[to - 1]) >= 0) {
        if (first) {
          copyWord(index, out);
        }
        out.putByte(first ? ':' : ',');
        out.putBytes(bytes, from, to - from);
        first = false;
      }
    }
  }
}
