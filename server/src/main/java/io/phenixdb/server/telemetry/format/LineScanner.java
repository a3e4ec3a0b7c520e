package io.phenixdb.server.telemetry.format;

import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Splits line protocol into lines, and each line into its series, its fields and its timestamp. It
 * never fails, so the end of a bad line is known before the line is judged, and the text of a
 * string is never read as a line. Confined to one thread.
 */
final class LineScanner {
  /** The value position of a field that has no equals sign. */
  static final int NO_VALUE = -1;

  /** Further fields of a line are counted, but their positions are not kept. */
  static final int MAX_FIELDS = ColumnPlanner.MAX_COLUMNS;

  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
  private static final int EXCERPT_BYTES = 100;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long EACH_BYTE = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  private final byte[] body;
  private int position;
  private int lastLine;

  private int line;
  private int start;
  private int seriesEnd;
  private int timestampStart;
  private int end;
  private int fieldCount;

  /** For each field, the start of its name, the start of its value and the end of its value. */
  private final int[] fields = new int[3 * MAX_FIELDS];

  LineScanner(byte[] body) {
    this.body = body;
    int mark = BYTE_ORDER_MARK.length;
    if (body.length >= mark && Arrays.equals(body, 0, mark, BYTE_ORDER_MARK, 0, mark)) {
      position = mark;
    }
  }

  /** Moves to the next line that is neither empty nor a comment, or returns false. */
  boolean next() {
    while (position < body.length) {
      line = ++lastLine;
      start = skipBlanks(position);
      boolean empty = start == body.length || body[start] == '\n' || isComment();
      int rest = empty ? start : scanSeriesAndFields();
      position = lineEnd(rest) + 1;
      if (!empty) {
        end = position - 1;
        while (end > rest && isBlank(body[end - 1])) {
          end--;
        }
        timestampStart = Math.min(end, skipBlanks(rest));
        return true;
      }
    }
    return false;
  }

  /** In a file whose lines end in carriage returns, a comment would hide all the other lines. */
  private boolean isComment() {
    if (body[start] != '#') {
      return false;
    }
    int last = lineEnd(start) - 1;
    return IntStream.range(start, last).noneMatch(at -> body[at] == '\r' && !isBlank(body[at + 1]));
  }

  private int scanSeriesAndFields() {
    int at = skipAbove(' ', start);
    while (at < body.length && body[at] != '\n' && (body[at] != ' ' || body[at - 1] == '\\')) {
      at = skipAbove(' ', at + 1);
    }
    seriesEnd = at;
    fieldCount = 0;
    at = skipBlanks(at);
    if (at == body.length || body[at] == '\n') {
      return at;
    }
    at = scanField(at);
    while (at < body.length && body[at] == ',') {
      at = scanField(at + 1);
    }
    return at;
  }

  private int scanField(int nameStart) {
    int at = skipAbove('=', nameStart);
    while (at < body.length && !endsName(at)) {
      at = skipAbove('=', at + 1);
    }
    int valueStart = NO_VALUE;
    if (at < body.length && body[at] == '=') {
      valueStart = ++at;
      if (at < body.length && body[at] == '"') {
        at = skipString(at);
      }
      while (at < body.length && body[at] != ',' && body[at] != '\n' && !isBlank(body[at])) {
        at++;
      }
    }
    if (fieldCount < MAX_FIELDS) {
      fields[3 * fieldCount] = nameStart;
      fields[3 * fieldCount + 1] = valueStart;
      fields[3 * fieldCount + 2] = at;
    }
    fieldCount++;
    return at;
  }

  /** Skips bytes that are greater than a character, eight at a time. It may stop early. */
  private int skipAbove(char character, int from) {
    int at = from;
    for (; at <= body.length - Long.BYTES; at += Long.BYTES) {
      long word = (long) LONGS.get(body, at);
      long notAbove = (word - (character + 1) * EACH_BYTE) & ~word & HIGH_BITS;
      if (notAbove != 0) {
        return at + Long.numberOfTrailingZeros(notAbove) / Byte.SIZE;
      }
    }
    return at;
  }

  private boolean endsName(int at) {
    byte b = body[at];
    return b == '\n' || ((b == '=' || b == ',' || b == ' ') && body[at - 1] != '\\');
  }

  /** A string can hold line feeds. One that is never closed ends with its line. */
  private int skipString(int opening) {
    int lineFeeds = 0;
    boolean escaped = false;
    for (int at = opening + 1; at < body.length; at++) {
      if (body[at] == '"' && !escaped) {
        lastLine += lineFeeds;
        return at + 1;
      }
      escaped = !escaped && body[at] == '\\';
      lineFeeds += body[at] == '\n' ? 1 : 0;
    }
    return lineEnd(opening);
  }

  private int lineEnd(int from) {
    int at = from;
    while (at < body.length && body[at] != '\n') {
      at++;
    }
    return at;
  }

  private int skipBlanks(int from) {
    int at = from;
    while (at < body.length && isBlank(body[at])) {
      at++;
    }
    return at;
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t' || b == '\r';
  }

  /** The number of the line on which the point begins, from 1. */
  int line() {
    return line;
  }

  /** The number of the line on which the point ends. */
  int lastLine() {
    return lastLine;
  }

  int start() {
    return start;
  }

  /** The end of the measurement and its tags. */
  int seriesEnd() {
    return seriesEnd;
  }

  int fieldCount() {
    return fieldCount;
  }

  int nameStart(int field) {
    return fields[3 * field];
  }

  /** The position behind the equals sign, or {@link #NO_VALUE}. */
  int valueStart(int field) {
    return fields[3 * field + 1];
  }

  int valueEnd(int field) {
    return fields[3 * field + 2];
  }

  /** Equals {@link #end} if the line has no timestamp. */
  int timestampStart() {
    return timestampStart;
  }

  int end() {
    return end;
  }

  /** The beginning of the line, for a message. */
  String excerpt() {
    int length = Math.min(Math.min(end, lineEnd(start)) - start, EXCERPT_BYTES);
    String text = new String(body, start, length, StandardCharsets.UTF_8);
    return start + length < end ? text + "..." : text;
  }
}
