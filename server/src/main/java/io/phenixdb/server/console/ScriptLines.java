package io.phenixdb.server.console;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a script without their line feeds. The CR of a CRLF is kept, because it may be part
 * of a string. A CR without an LF ends a line. Confined to one thread.
 */
final class ScriptLines {
  /** Room for what follows a carriage return at the end of the buffer, which decides about it. */
  private static final int SPARE = 16;

  private final Reader reader;
  private final char[] buffer = new char[1 << 15];
  private int position;
  private int filled;

  ScriptLines(Reader reader) {
    this.reader = reader;
  }

  /** The next line, or null at the end. */
  @Nullable String next() throws IOException {
    StringBuilder line = null;
    while (position < filled || fill()) {
      int end = position;
      while (end < filled && buffer[end] != '\n' && !isLineEnd(end)) {
        end++;
      }
      String part = new String(buffer, position, end - position);
      position = Math.min(end + 1, filled);
      if (end < filled) {
        return line == null ? part : line.append(part).toString();
      }
      line = (line == null ? new StringBuilder() : line).append(part);
    }
    return line == null ? null : line.toString();
  }

  /** Whether a carriage return stands at a place and no line feed behind it. */
  private boolean isLineEnd(int at) {
    return buffer[at] == '\r' && at + 1 < filled && buffer[at + 1] != '\n';
  }

  private boolean fill() throws IOException {
    position = 0;
    filled = Math.max(reader.read(buffer, 0, buffer.length - SPARE), 0);
    int next = 0;
    while (next >= 0 && filled > 0 && buffer[filled - 1] == '\r' && filled < buffer.length) {
      next = reader.read();
      if (next >= 0) {
        buffer[filled++] = (char) next;
      }
    }
    return filled > 0;
  }
}
