package io.phenixdb.storage.index.text;

/**
 * Reads the text of a {@link WordList}. A word may stand in quotes, and may be followed by a colon
 * and positions with commas between them. Confined to one text.
 */
final class WordListScanner {
  private static final int MAX_DIGITS = 7;

  /** Gets each word, and then its positions. */
  interface Receiver {
    void word(String word);

    void position(int position, char weightClass);
  }

  private final String text;

  private WordListScanner(String text) {
    this.text = text;
  }

  /** Reads words for as long as there are any, and returns where they end. */
  static int scan(String text, Receiver receiver) {
    return new WordListScanner(text).scan(receiver);
  }

  private int scan(Receiver receiver) {
    int at = 0;
    while (true) {
      int start = afterBlanks(at);
      boolean quoted = charAt(start) == '\'';
      int end = quoted ? Lexemes.afterQuoted(text, start) : afterPlain(start);
      if (end == start) {
        return at;
      }
      int quote = quoted ? 1 : 0;
      receiver.word(Lexemes.unescaped(text.substring(start + quote, end - quote), quoted));
      at = afterBlanks(charAt(end) == ':' ? readPositions(end, receiver) : end);
    }
  }

  /** The character at a position, or -1 behind the text. */
  private int charAt(int at) {
    return at < text.length() ? text.charAt(at) : -1;
  }

  static boolean isBlank(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  private int afterBlanks(int start) {
    int at = start;
    while (isBlank(charAt(at))) {
      at++;
    }
    return at;
  }

  private int afterPlain(int start) {
    int at = start;
    for (int c = charAt(at); c >= 0 && c != ':' && !isBlank(c); c = charAt(at)) {
      at = Math.min(text.length(), at + (c == '\\' ? 2 : 1));
    }
    return at;
  }

  /**
   * Returns the end of the positions. If one is malformed, none counts, and the colon is the end.
   */
  private int readPositions(int colon, Receiver receiver) {
    int end = colon;
    do {
      int digitsEnd = afterDigits(end + 1);
      if (digitsEnd == end + 1 || digitsEnd > end + 1 + MAX_DIGITS) {
        return colon;
      }
      end = afterClasses(digitsEnd);
    } while (charAt(end) == ',');
    if (afterDigits(end) > end) {
      return colon;
    }
    for (int separator = colon; separator < end; ) {
      int digitsEnd = afterDigits(separator + 1);
      int position = Integer.parseInt(text, separator + 1, digitsEnd, 10);
      separator = afterClasses(digitsEnd);
      char last = separator == digitsEnd ? WordList.LEAST_CLASS : text.charAt(separator - 1);
      // An asterisk is an older spelling of the class A.
      receiver.position(position, last == '*' ? 'A' : Character.toUpperCase(last));
    }
    return end;
  }

  private int afterDigits(int start) {
    int at = start;
    while (charAt(at) >= '0' && charAt(at) <= '9') {
      at++;
    }
    return at;
  }

  private int afterClasses(int start) {
    int at = start;
    for (int c = charAt(at);
        c == '*' || (c >= 'A' && c <= 'D') || (c >= 'a' && c <= 'd');
        c = charAt(at)) {
      at++;
    }
    return at;
  }
}
