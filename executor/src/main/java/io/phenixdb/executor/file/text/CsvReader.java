package io.phenixdb.executor.file.text;

import java.io.Reader;

/**
 * Reads the records of a CSV file.
 *
 * <p>Unlike in RFC 4180, a line may end in a single LF or CR, and spaces may surround a quoted
 * field. Empty lines are skipped, except in a file with one column, where they are NULL.
 */
public final class CsvReader implements RecordReader {
  private final TextRecord record;
  private final CsvDialect dialect;
  private final String[] nullTexts;
  private final boolean skipsEmptyLines;

  /** False if a number could be the text for NULL, or contain the delimiter. */
  private final boolean parsesNumbers;

  private boolean complete;
  private boolean again;
  private EndMarker endMarker = EndMarker.DATA;
  private boolean ended;

  /** What a line {@code \.} means. */
  private enum EndMarker {
    DATA,
    END,
    /** In a part of a text: only the reader of the whole text can end it. */
    ERROR
  }

  /**
   * A reader.
   *
   * @param skipsEmptyLines whether an empty line is no record
   * @param name of the file, for messages
   */
  public CsvReader(Reader reader, CsvDialect dialect, boolean skipsEmptyLines, String name) {
    this.record = new TextRecord(reader, name);
    this.dialect = dialect;
    this.nullTexts = dialect.nullTexts().toArray(String[]::new);
    this.skipsEmptyLines = skipsEmptyLines;
    this.parsesNumbers =
        !isInNumbers(dialect.delimiter())
            && dialect.nullTexts().stream()
                .allMatch(text -> text.isEmpty() || !isInNumbers(text.charAt(0)));
  }

  private static boolean isInNumbers(char character) {
    return "-.0123456789".indexOf(character) >= 0;
  }

  /** A reader like this one of another text. */
  CsvReader of(Reader other) {
    CsvReader part = new CsvReader(other, dialect, skipsEmptyLines, "a part of the text");
    part.endMarker = endMarker == EndMarker.DATA ? EndMarker.DATA : EndMarker.ERROR;
    return part;
  }

  /** Lets a line {@code \.} end the records, as psql ends those that stand in a script. */
  public void endAtMarker() {
    endMarker = EndMarker.END;
  }

  /** Whether such a line has been read. */
  boolean hasEnded() {
    return ended;
  }

  CsvDialect dialect() {
    return dialect;
  }

  /** Passes over lines, before the first record. */
  public void skipLines(long count) {
    for (long i = 0; i < count && record.peek() >= 0; i++) {
      record.skipLine();
    }
  }

  @Override
  public TextRecord record() {
    return record;
  }

  @Override
  public boolean isComplete() {
    return complete;
  }

  @Override
  public boolean isNull(int field) {
    return !record.isQuoted(field) && isNullText(field);
  }

  @Override
  public boolean isNullText(int field) {
    for (String text : nullTexts) {
      if (record.equals(field, text)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void again() {
    again = true;
  }

  @Override
  public boolean next() {
    if (again) {
      again = false;
      return true;
    }
    do {
      record.beginRecord();
      while (skipLine()) {
        record.beginRecord();
      }
      complete = false;
      if (ended || record.peek() < 0) {
        return false;
      }
      readRecord();
      ended = isEndMarker();
      complete = true;
    } while (ended || (skipsEmptyLines && record.isBlankLine()));
    return true;
  }

  private boolean isEndMarker() {
    boolean marker =
        endMarker != EndMarker.DATA
            && record.size() == 1
            && !record.isQuoted(0)
            && record.equals(0, "\\.");
    if (marker && endMarker == EndMarker.ERROR) {
      throw record.bad("ends the data");
    }
    if (marker) {
      record.requireEnd();
    }
    return marker;
  }

  private void readRecord() {
    int end = dialect.delimiter();
    while (end == dialect.delimiter()) {
      if (parsesNumbers && record.readUnquoted(dialect.delimiter(), dialect.quote())) {
        end = record.read();
        break;
      }
      record.beginField();
      if (!quotedAhead()) {
        plain();
        record.endField(false);
      } else {
        quoted();
        record.endField(true);
        endOfQuoted();
      }
      end = record.read();
    }
    record.endLine(end);
  }

  /** Passes over an empty line or a comment. */
  private boolean skipLine() {
    int first = record.peek();
    if (first < 0) {
      return false;
    }
    if (skipsEmptyLines && CsvDialect.isLineEnd((char) first)) {
      record.endLine(record.read());
      return true;
    }
    if (first != dialect.comment()) {
      return false;
    }
    record.skipLine();
    return true;
  }

  /** Whether a quote comes next, perhaps behind blanks, which are passed then. */
  private boolean quotedAhead() {
    int next = record.peek();
    if (next != ' ' || (dialect.delimiter() == ' ' && !dialect.skipsBlanks())) {
      return next == dialect.quote();
    }
    int at = record.position;
    int start = at;
    while (true) {
      if (at == record.filled()) {
        int length = at - record.position;
        boolean more = record.fill();
        at = record.position + length;
        start = record.position;
        if (!more) {
          break;
        }
      }
      if (record.chars()[at] != ' ') {
        break;
      }
      at++;
    }
    boolean quoted = at < record.filled() && record.chars()[at] == dialect.quote();
    if (quoted || dialect.skipsBlanks()) {
      record.position += at - start;
      record.beginField();
    }
    return quoted;
  }

  private void plain() {
    char delimiter = dialect.delimiter();
    while (true) {
      char[] chars = record.chars();
      int end = record.position;
      int filled = record.filled();
      while (end < filled && chars[end] != delimiter && chars[end] != '\n' && chars[end] != '\r') {
        end++;
      }
      record.position = end;
      if (end < filled || !record.fill()) {
        break;
      }
    }
    record.fieldEnd = record.position;
  }

  private void quoted() {
    record.read();
    record.beginField();
    char quote = dialect.quote();
    char escape = dialect.escape();
    while (true) {
      int character = record.read();
      if (character < 0) {
        throw record.bad("has a quoted field that is never closed");
      }
      if (character == escape && escapes(record.peek())) {
        character = record.read();
      } else if (character == quote) {
        return;
      } else if (character == '\n' || (character == '\r' && record.peek() != '\n')) {
        record.line++;
      }
      record.write((char) character);
    }
  }

  private boolean escapes(int next) {
    return next == dialect.quote() || (next == dialect.escape() && next >= 0);
  }

  private void endOfQuoted() {
    while (record.peek() == ' ' && dialect.delimiter() != ' ') {
      record.read();
    }
    int after = record.peek();
    if (after >= 0 && after != dialect.delimiter() && !CsvDialect.isLineEnd((char) after)) {
      throw record.bad(
          "has characters after a closing quote (double the quotes inside of a field, or set the"
              + " option escape or quote)");
    }
  }

  @Override
  public void close() {
    record.close();
  }
}
