package io.phenixdb.parser.text;

import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Turns offsets in a text into lines and columns. Ascending offsets take O(length) in all. Confined
 * to one thread.
 */
public final class TextPositions {

  private final String text;
  private int counted;
  private int line = 1;
  private int lineStart;

  /** The positions in a text. */
  public TextPositions(String text) {
    this.text = text;
  }

  /** The line and column of an offset, both from 1. */
  public SqlParserPos of(int offset) {
    while (offset < lineStart) {
      line--;
      lineStart = text.lastIndexOf('\n', lineStart - 2) + 1;
      counted = lineStart;
    }
    for (; counted < offset; counted++) {
      if (text.charAt(counted) == '\n') {
        line++;
        lineStart = counted + 1;
      }
    }
    return new SqlParserPos(line, offset - lineStart + 1);
  }
}
