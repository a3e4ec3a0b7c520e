package io.phenixdb.parser.grammar;

import java.io.IOException;
import java.io.Reader;

/**
 * Feeds a string to the generated token manager without copying it. The column of a token is its
 * offset in the string, and its line is always 1.
 */
sealed class TextStream extends SimpleCharStream permits PositionedStream {
  /** The token manager learns of the end of its input from an exception. */
  private static final class EndOfText extends IOException {
    private static final long serialVersionUID = 1L;

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  private final String text;
  private int start;
  private int next;

  TextStream(String text) {
    super(Reader.nullReader(), 1, 1, 0);
    this.text = text;
  }

  @Override
  public char BeginToken() throws IOException {
    start = next;
    return readChar();
  }

  @Override
  public char readChar() throws IOException {
    if (next == text.length()) {
      throw new EndOfText();
    }
    return text.charAt(next++);
  }

  @Override
  public void backup(int amount) {
    next -= amount;
  }

  @Override
  public String GetImage() {
    return text.substring(start, next);
  }

  @Override
  public char[] GetSuffix(int length) {
    return text.substring(next - length, next).toCharArray();
  }

  @Override
  public int getBeginLine() {
    return 1;
  }

  @Override
  public int getEndLine() {
    return 1;
  }

  @Override
  public int getBeginColumn() {
    return start;
  }

  @Override
  public int getEndColumn() {
    return next - 1;
  }
}
