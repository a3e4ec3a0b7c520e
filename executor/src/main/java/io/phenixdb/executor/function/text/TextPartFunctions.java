package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.IntFunction;

/** Functions that cut, pad, trim and repeat text. */
final class TextPartFunctions {
  /** Longest text that REPEAT and the pads may make. */
  private static final int MAX_LENGTH = 64 * 1024 * 1024;

  private static final BitSet BLANK = codePoints(" ");

  private TextPartFunctions() {}

  /** A range of characters (bytes of binary) that is clipped to the text. */
  private static void part(Arguments args, int row, long from, long to, ColumnBuilder out) {
    byte[] bytes = args.bytes(0);
    int start = args.start(0, row);
    int end = args.end(0, row);
    long skip = Math.max(0, from);
    long take = Math.max(0, to - skip);
    int needed = (int) Math.min(end - start, Math.max(0, to));
    boolean single = !args.type(0).isCharacter() || Utf8.ascii(bytes, start, start + needed);
    int first;
    int last;
    if (single) {
      first = (int) Math.min(end, start + Math.min(skip, Integer.MAX_VALUE));
      last = (int) Math.min(end, first + Math.min(take, Integer.MAX_VALUE));
    } else {
      first = Utf8.advance(bytes, start, end, skip);
      last = Utf8.advance(bytes, first, end, take);
    }
    out.appendBytes(bytes, first, last - first);
  }

  static RowFunction substring(Arguments args) {
    return (row, out) -> {
      long from = args.longAt(1, row) - 1;
      long to = Long.MAX_VALUE;
      if (args.count() > 2) {
        long length = args.longAt(2, row);
        if (length < 0) {
          throw new DatabaseException(
              SqlState.SUBSTRING_ERROR, "SUBSTRING of a negative length: " + length);
        }
        to = from > Long.MAX_VALUE - length ? Long.MAX_VALUE : from + length;
      }
      part(args, row, from, to, out);
    };
  }

  static void left(Arguments args, int row, ColumnBuilder out) {
    long count = args.longAt(1, row);
    part(args, row, 0, count >= 0 ? count : length(args, row) + count, out);
  }

  static void right(Arguments args, int row, ColumnBuilder out) {
    long count = args.longAt(1, row);
    part(args, row, count >= 0 ? length(args, row) - count : -count, Long.MAX_VALUE, out);
  }

  private static long length(Arguments args, int row) {
    return args.type(0).isCharacter()
        ? Utf8.count(args.bytes(0), args.start(0, row), args.end(0, row))
        : args.end(0, row) - args.start(0, row);
  }

  static RowFunction trim(Arguments args, boolean leading, boolean trailing) {
    IntFunction<BitSet> characters =
        args.count() > 1
            ? row -> args.prepared(1, row, TextPartFunctions::codePoints)
            : row -> BLANK;
    return (row, out) -> {
      String text = args.string(0, row);
      BitSet removed = characters.apply(row);
      int start = 0;
      int end = text.length();
      while (leading && start < end && removed.get(text.codePointAt(start))) {
        start += Character.charCount(text.codePointAt(start));
      }
      while (trailing && start < end && removed.get(text.codePointBefore(end))) {
        end -= Character.charCount(text.codePointBefore(end));
      }
      out.appendString(text.substring(start, end));
    };
  }

  private static BitSet codePoints(String text) {
    BitSet set = new BitSet();
    text.codePoints().forEach(set::set);
    return set;
  }

  private static void checkLength(long length, String function) {
    if (length > MAX_LENGTH) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          function + " would make a text of " + length + " characters, the limit is " + MAX_LENGTH);
    }
  }

  static String repeat(Arguments args, int row) {
    String text = args.string(0, row);
    long count = Math.max(0, args.longAt(1, row));
    if (!text.isEmpty()) {
      checkLength(count > MAX_LENGTH ? count : count * text.length(), "REPEAT");
    }
    return text.isEmpty() ? "" : text.repeat((int) count);
  }

  static String pad(Arguments args, int row, boolean left) {
    String text = args.string(0, row);
    long wanted = Math.max(0, args.longAt(1, row));
    String fill = args.count() > 2 ? args.string(2, row) : " ";
    checkLength(wanted, left ? "LPAD" : "RPAD");
    int length = text.codePointCount(0, text.length());
    if (length >= wanted) {
      return text.substring(0, text.offsetByCodePoints(0, (int) wanted));
    }
    if (fill.isEmpty()) {
      return text;
    }
    int[] fillPoints = fill.codePoints().toArray();
    StringBuilder padding = new StringBuilder();
    for (int i = 0; i < wanted - length; i++) {
      padding.appendCodePoint(fillPoints[i % fillPoints.length]);
    }
    return left ? padding + text : text + padding;
  }

  /** In Latin-1, each byte of a binary value is one character. */
  static void overlay(Arguments args, int row, ColumnBuilder out) {
    Charset charset =
        args.type(0).isCharacter() ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1;
    String text = new String(args.value(0, row), charset);
    String replacement = new String(args.value(1, row), charset);
    long start = args.longAt(2, row);
    long length =
        args.count() > 3
            ? args.longAt(3, row)
            : replacement.codePointCount(0, replacement.length());
    if (start < 1 || length < 0) {
      throw Errors.invalidArgument(
          "OVERLAY from " + start + " for " + length + ": the start is at least 1, the length 0");
    }
    int total = text.codePointCount(0, text.length());
    int from = (int) Math.min(total, start - 1);
    int to = (int) Math.min(total, from + Math.min(length, total));
    String before = text.substring(0, text.offsetByCodePoints(0, from));
    String after = text.substring(text.offsetByCodePoints(0, to));
    BoxedValues.append(out, (before + replacement + after).getBytes(charset));
  }

  /** Works on bytes: in UTF-8, a text occurs in another only at the start of a character. */
  static void splitPart(Arguments args, int row, ColumnBuilder out) {
    long field = args.longAt(2, row);
    if (field == 0) {
      throw Errors.invalidArgument("the field of SPLIT_PART is 0; the first is 1, the last -1");
    }
    byte[] text = args.bytes(0);
    int start = args.start(0, row);
    int end = args.end(0, row);
    byte[] delimiter = args.bytes(1);
    int first = args.start(1, row);
    int length = args.end(1, row) - first;
    long skipped = field > 0 ? field - 1 : field + 1;
    for (int at = start;
        field < 0
            && length > 0
            && (at = Utf8.indexOf(text, at, end, delimiter, first, length)) >= 0;
        at += length) {
      skipped++;
    }
    while (skipped >= 0) {
      int found = length == 0 ? -1 : Utf8.indexOf(text, start, end, delimiter, first, length);
      if (skipped-- == 0) {
        out.appendBytes(text, start, (found < 0 ? end : found) - start);
        return;
      }
      if (found < 0) {
        break;
      }
      start = found + length;
    }
    out.appendBytes(text, 0, 0);
  }
}
