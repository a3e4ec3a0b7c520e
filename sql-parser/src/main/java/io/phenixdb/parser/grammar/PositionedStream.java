package io.phenixdb.parser.grammar;

/**
 * A {@link TextStream} whose tokens have lines and columns, counted from 1. The generated stream
 * would keep both for each character, which takes ten times the memory of the text.
 */
final class PositionedStream extends TextStream {
  private final String text;

  /** The offset up to which line breaks are counted. Tokens are asked for in their order. */
  private int counted;

  private int lineNumber = 1;
  private int lineStart;

  PositionedStream(String text) {
    super(text);
    this.text = text;
  }

  /** Counts the lines before a character, and returns its column. The end is at the last one. */
  private int moveTo(int offset) {
    int target = Math.min(offset, text.length() - 1);
    for (; counted < target; counted++) {
      char c = text.charAt(counted);
      if (c == '\n' || (c == '\r' && text.charAt(counted + 1) != '\n')) {
        lineNumber++;
        lineStart = counted + 1;
      }
    }
    return target - lineStart + 1;
  }

  @Override
  public int getBeginLine() {
    var unused = getBeginColumn();
    return lineNumber;
  }

  @Override
  public int getEndLine() {
    var unused = getEndColumn();
    return lineNumber;
  }

  @Override
  public int getBeginColumn() {
    return moveTo(super.getBeginColumn());
  }

  @Override
  public int getEndColumn() {
    return moveTo(super.getEndColumn());
  }
}
