package io.phenixdb.executor.file.text;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/**
 * The fields of a reader's current record, as slices of its buffer that become strings on demand.
 * Confined to one thread.
 *
 * <pre>
 * chars:   ...old | field , field , fie|ld not read yet | free
 *                 recordStart      position            filled
 * </pre>
 */
public final class TextRecord {
  /** Most characters of one record; beyond it the quotes of the file are surely wrong. */
  private static final int MAX_RECORD_CHARACTERS = 256 * 1024 * 1024;

  private static final int SHOWN_CHARACTERS = 60;

  /** A number of this many characters fits a long. */
  private static final int MAX_NUMBER_CHARACTERS = 18;

  private final Reader reader;
  private final String name;
  private char[] chars = new char[1 << 16];
  private int recordStart;
  private int filled;
  private int[] starts = new int[16];
  private int[] ends = new int[16];
  private boolean[] quoted = new boolean[16];
  private int size;

  /** Of a field that {@link #readUnquoted} has found to be a number: its digits as an integer. */
  private long[] digits = new long[16];

  /** How many of those digits follow the point; negative for other fields. */
  private int[] scales = new int[16];

  /** The last line feed in the buffer, or -1. It ends every loop that starts before it. */
  private int lastLineFeed = -1;

  private byte[] ascii = new byte[64];
  private final Field view = new Field();

  /** Where the next character is read. */
  int position;

  /** Where the field being read begins, and where its next character is written. */
  int fieldStart;

  int fieldEnd;

  /** One-based line of the next character. */
  long line = 1;

  /** One-based line on which the record begins. */
  long recordLine = 1;

  /**
   * An empty record.
   *
   * @param name of the text, for messages
   */
  TextRecord(Reader reader, String name) {
    this.reader = reader;
    this.name = name;
  }

  /** How many fields it has. */
  public int size() {
    return size;
  }

  /** One-based line on which it begins. */
  public long line() {
    return recordLine;
  }

  /** Whether a field stood in quotes. */
  public boolean isQuoted(int field) {
    return quoted[field];
  }

  /** How many characters a field has. */
  public int length(int field) {
    return ends[field] - starts[field];
  }

  /** A field as it was written, without its quotes. */
  public String text(int field) {
    return new String(chars, starts[field], ends[field] - starts[field]);
  }

  /** A field as characters; good until the next call. */
  CharSequence view(int field) {
    view.start = starts[field];
    view.length = ends[field] - starts[field];
    return view;
  }

  private final class Field implements CharSequence {
    private int start;
    private int length;

    @Override
    public int length() {
      return length;
    }

    @Override
    public char charAt(int index) {
      return chars[start + index];
    }

    @Override
    public CharSequence subSequence(int from, int to) {
      return toString().substring(from, to);
    }

    @Override
    public String toString() {
      return new String(chars, start, length);
    }
  }

  /** Whether a field is a text. */
  boolean equals(int field, String text) {
    int length = length(field);
    if (length != text.length()) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (chars[starts[field] + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Appends a field to a column of texts. */
  void appendTo(ColumnBuilder column, int field) {
    int length = length(field);
    if (length > ascii.length) {
      ascii = new byte[Math.max(length, 2 * ascii.length)];
    }
    int start = starts[field];
    for (int i = 0; i < length; i++) {
      char c = chars[start + i];
      if (c >= 0x80) {
        column.appendString(text(field));
        return;
      }
      ascii[i] = (byte) c;
    }
    column.appendBytes(ascii, 0, length);
  }

  /** Whether there is nothing but blanks, without a delimiter. */
  boolean isBlankLine() {
    return size == 1 && !quoted[0] && view(0).chars().allMatch(Character::isWhitespace);
  }

  /** Whether all fields are empty and none stood in quotes. */
  boolean isEmpty() {
    for (int i = 0; i < size; i++) {
      if (ends[i] > starts[i] || quoted[i]) {
        return false;
      }
    }
    return true;
  }

  /** Requires that only white space follows this record, which is the end-of-data marker. */
  void requireEnd() {
    for (int next = read(); next >= 0; next = read()) {
      if (!Character.isWhitespace(next)) {
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            "line "
                + recordLine
                + " of "
                + name
                + " is the end-of-data marker \\. and more lines follow; if it is a value, put it in quotes in CSV, or double the backslash in text");
      }
    }
  }

  /** Drops empty fields at the end, beyond a number of them. */
  void dropEmptyBeyond(int width) {
    while (size > width && length(size - 1) == 0 && !quoted[size - 1]) {
      size--;
    }
  }

  void beginRecord() {
    recordStart = position;
    recordLine = line;
    size = 0;
  }

  void beginField() {
    fieldStart = position;
    fieldEnd = position;
  }

  /** Ends the field; its characters lie between {@link #fieldStart} and {@link #fieldEnd}. */
  void endField(boolean inQuotes) {
    if (size == starts.length) {
      starts = Arrays.copyOf(starts, 2 * size);
      ends = Arrays.copyOf(ends, 2 * size);
      quoted = Arrays.copyOf(quoted, 2 * size);
      digits = Arrays.copyOf(digits, 2 * size);
      scales = Arrays.copyOf(scales, 2 * size);
    }
    scales[size] = -1;
    starts[size] = fieldStart;
    ends[size] = fieldEnd;
    quoted[size++] = inQuotes;
  }

  /**
   * Reads the next fields as long as they are plain, and parses numbers in the same pass.
   *
   * @param delimiter no part of a number
   * @return true if it stopped at the end of the line, false if at the start of a field
   */
  boolean readUnquoted(char delimiter, char quote) {
    char[] text = chars;
    while (position <= lastLineFeed && size < starts.length) {
      int start = position;
      char next = text[start];
      if (next == quote || next == ' ') {
        return false;
      }
      int first = next == '-' ? start + 1 : start;
      int at = first;
      long number = 0;
      for (; (char) ((next = text[at]) - '0') <= 9; at++) {
        number = number * 10 + next - '0';
      }
      int scale = at == first ? -1 : 0;
      if (next == '.' && scale == 0) {
        int point = ++at;
        for (; (char) ((next = text[at]) - '0') <= 9; at++) {
          number = number * 10 + next - '0';
        }
        scale = at == point ? -1 : at - point;
      }
      for (; next != delimiter && !CsvDialect.isLineEnd(next); next = text[++at]) {
        scale = -1;
      }
      starts[size] = start;
      ends[size] = at;
      quoted[size] = false;
      digits[size] = first == start ? number : -number;
      scales[size++] = at - first > MAX_NUMBER_CHARACTERS ? -1 : scale;
      if (next != delimiter) {
        position = at;
        return true;
      }
      position = at + 1;
    }
    return false;
  }

  /** The digits of a field as an integer, if it has a {@link #scale}. */
  long digits(int field) {
    return digits[field];
  }

  /**
   * How many digits of a number follow its point; negative if the field is not known to be a
   * number.
   */
  int scale(int field) {
    return scales[field];
  }

  /** The buffer; another one after each call that may read on. */
  char[] chars() {
    return chars;
  }

  /** Behind the last character that was read into the buffer. */
  int filled() {
    return filled;
  }

  void write(char character) {
    chars[fieldEnd++] = character;
  }

  /** The next character, or -1 at the end of the text. */
  int peek() {
    return position == filled && !fill() ? -1 : chars[position];
  }

  /** The next character, which is passed, or -1 at the end of the text. */
  int read() {
    return position == filled && !fill() ? -1 : chars[position++];
  }

  /** Passes over the rest of a line. */
  void skipLine() {
    int character = read();
    while (character >= 0 && !CsvDialect.isLineEnd((char) character)) {
      beginRecord(); // a long line needs no memory
      character = read();
    }
    endLine(character);
  }

  /** Ends a line whose end was read, or the end of the text. */
  void endLine(int end) {
    if (end == '\r' && peek() == '\n') {
      read();
    }
    if (end >= 0) {
      line++;
    }
  }

  /**
   * Leaves the record, and has at least this many characters ahead in the buffer if there are any.
   */
  void readAhead(int count) {
    beginRecord();
    boolean more = true;
    while (more && filled - position < count) {
      more = fill();
    }
  }

  /** Reads on behind the characters that are there; false at the end of the text. */
  boolean fill() {
    if (recordStart > 0) {
      moveToFront();
    }
    if (filled > chars.length / 2) {
      if (chars.length >= MAX_RECORD_CHARACTERS) {
        throw bad("has more than " + MAX_RECORD_CHARACTERS + " characters: is a quote not closed?");
      }
      chars = Arrays.copyOf(chars, 2 * chars.length);
    }
    try {
      int count = reader.read(chars, filled, chars.length - filled);
      filled += Math.max(count, 0);
      for (int at = filled - 1; at >= filled - count && at > lastLineFeed; at--) {
        lastLineFeed = chars[at] == '\n' ? at : lastLineFeed;
      }
      return count > 0;
    } catch (CharacterCodingException e) {
      throw new DatabaseException(SqlState.BAD_COPY_FILE_FORMAT, name + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "reading " + name + " failed: " + e.getMessage(), e);
    }
  }

  private void moveToFront() {
    int shift = recordStart;
    System.arraycopy(chars, shift, chars, 0, filled - shift);
    for (int i = 0; i < size; i++) {
      starts[i] -= shift;
      ends[i] -= shift;
    }
    recordStart = 0;
    filled -= shift;
    lastLineFeed = Math.max(-1, lastLineFeed - shift);
    position -= shift;
    fieldStart -= shift;
    fieldEnd -= shift;
  }

  /** An error of the record, with its line and how it begins. */
  DatabaseException bad(String what) {
    return new DatabaseException(
        SqlState.BAD_COPY_FILE_FORMAT,
        "line " + recordLine + " of " + name + " " + what + ": " + shown());
  }

  /** How the record begins; what was unescaped stands there already as it is meant. */
  private String shown() {
    int end = recordStart;
    int most = Math.min(filled, recordStart + SHOWN_CHARACTERS);
    while (end < most && chars[end] != '\n' && chars[end] != '\r') {
      end++;
    }
    return new String(chars, recordStart, end - recordStart) + (end == most ? "..." : "");
  }

  void close() {
    try {
      reader.close();
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "closing " + name + " failed: " + e.getMessage(), e);
    }
  }
}
