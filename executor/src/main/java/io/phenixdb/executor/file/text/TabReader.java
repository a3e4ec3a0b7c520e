package io.phenixdb.executor.file.text;

import java.io.Reader;

/**
 * Reads the text format of PostgreSQL's COPY, which pg_dump writes: a line a record, tabs between
 * fields, {@code \N} for NULL, backslashes before what would mean something else, and a line {@code
 * \.} at the end, which may be missing.
 */
public final class TabReader implements RecordReader {
  private final TextRecord record;
  private final char delimiter;
  private final String nullText;
  private boolean[] nulls = new boolean[16];
  private boolean complete;
  private boolean again;

  /** Whether the line that ends the rows has been read. */
  private boolean ended;

  /** Whether the record began with {@code \.} and a delimiter or line end. */
  private boolean endMark;

  /**
   * A reader.
   *
   * @param nullText what a field holds for NULL, as it is written
   * @param name of the text, for messages
   */
  public TabReader(Reader reader, char delimiter, String nullText, String name) {
    this.record = new TextRecord(reader, name);
    this.delimiter = delimiter;
    this.nullText = nullText;
  }

  @Override
  public TextRecord record() {
    return record;
  }

  @Override
  public boolean isNull(int field) {
    return nulls[field];
  }

  @Override
  public boolean isNullText(int field) {
    return nulls[field];
  }

  @Override
  public boolean isComplete() {
    return complete;
  }

  @Override
  public void again() {
    again = true;
  }

  /** Passes over lines, before the first record. */
  public void skipLines(long count) {
    for (long i = 0; i < count && record.peek() >= 0; i++) {
      record.skipLine();
    }
  }

  @Override
  public boolean next() {
    if (again) {
      again = false;
      return true;
    }
    record.beginRecord();
    complete = false;
    if (ended || record.peek() < 0) {
      return false;
    }
    int end = delimiter;
    while (end == delimiter) {
      end = field();
    }
    record.endLine(end);
    ended = endMark && record.size() == 1;
    if (ended) {
      record.requireEnd();
    }
    complete = true;
    return !ended;
  }

  /** Reads a field to what ends it, which it returns. */
  private int field() {
    record.beginField();
    int written = 0; // characters as they stand in the text, of which NULL is one
    boolean isNull = true;
    boolean end = false;
    while (true) {
      int character = record.read();
      if (character < 0 || character == delimiter || CsvDialect.isLineEnd((char) character)) {
        endMark = record.size() == 0 ? end : endMark;
        finish(isNull && written == nullText.length());
        return character;
      }
      isNull = isNull && written < nullText.length() && nullText.charAt(written) == character;
      written++;
      if (character != '\\') {
        end = false;
        record.write((char) character);
        continue;
      }
      int next = record.read();
      if (next < 0) {
        throw record.bad("ends with a backslash");
      }
      isNull = isNull && written < nullText.length() && nullText.charAt(written) == next;
      end = written == 1 && next == '.';
      written++;
      escaped(next);
    }
  }

  private void finish(boolean isNull) {
    record.endField(false);
    int field = record.size() - 1;
    if (field >= nulls.length) {
      nulls = java.util.Arrays.copyOf(nulls, 2 * nulls.length);
    }
    nulls[field] = isNull;
  }

  /** Writes what a backslash and a character behind it stand for. */
  private void escaped(int next) {
    int letter = "bfnrtv".indexOf(next);
    if (letter >= 0) {
      record.write("\b\f\n\r\t\u000B".charAt(letter));
      return;
    }
    if (next == '\n') {
      record.line++;
    }
    if (next == 'x' && Character.digit(record.peek(), 16) >= 0) {
      record.write((char) code(0, 16, 2));
    } else if (Character.digit(next, 8) >= 0) {
      record.write((char) (code(Character.digit(next, 8), 8, 2) & 0xFF));
    } else {
      record.write((char) next);
    }
  }

  private int code(int first, int radix, int mostDigits) {
    int code = first;
    for (int i = 0; i < mostDigits && Character.digit(record.peek(), radix) >= 0; i++) {
      code = code * radix + Character.digit(record.read(), radix);
    }
    return code;
  }

  @Override
  public void close() {
    record.close();
  }
}
