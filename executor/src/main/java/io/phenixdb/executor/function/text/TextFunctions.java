package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.datetime.TimestampFormat;
import io.phenixdb.executor.function.datetime.TimestampText;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.IntervalCodec;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/** Functions of text and binary; positions and lengths of text are counted in code points. */
public final class TextFunctions {
  /** What LEVENSHTEIN does in about a second. */
  private static final long MAX_COMPARISONS = 400_000_000;

  private TextFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(TextFunction function) {
    return switch (function) {
      case CONCAT -> TextFunctions::concat;
      case CONCAT_WS -> TextFunctions::concatWithSeparator;
      case CONCAT_TEXTS -> FormatFunction::concat;
      case UPPER -> args -> changeCase(args, true);
      case LOWER -> args -> changeCase(args, false);
      case INITCAP -> args -> (row, out) -> out.appendString(initcap(args.string(0, row)));
      case CHAR_LENGTH ->
          args -> args.type(0).kind() == TypeKind.VARBINARY ? octets(args) : length(args);
      case OCTET_LENGTH -> TextFunctions::octets;
      case SUBSTRING -> TextPartFunctions::substring;
      case TRIM_BOTH -> args -> TextPartFunctions.trim(args, true, true);
      case TRIM_LEADING -> args -> TextPartFunctions.trim(args, true, false);
      case TRIM_TRAILING -> args -> TextPartFunctions.trim(args, false, true);
      case POSITION -> TextFunctions::position;
      case REPLACE -> TextFunctions::replace;
      case TRANSLATE ->
          args ->
              (row, out) ->
                  out.appendString(
                      translate(args.string(0, row), args.string(1, row), args.string(2, row)));
      case LEFT -> args -> (row, out) -> TextPartFunctions.left(args, row, out);
      case RIGHT -> args -> (row, out) -> TextPartFunctions.right(args, row, out);
      case REPEAT -> args -> (row, out) -> out.appendString(TextPartFunctions.repeat(args, row));
      case REVERSE ->
          args ->
              (row, out) ->
                  out.appendString(new StringBuilder(args.string(0, row)).reverse().toString());
      case LPAD -> args -> (row, out) -> out.appendString(TextPartFunctions.pad(args, row, true));
      case RPAD -> args -> (row, out) -> out.appendString(TextPartFunctions.pad(args, row, false));
      case ASCII ->
          args ->
              (row, out) -> {
                String text = args.string(0, row);
                out.appendLong(text.isEmpty() ? 0 : text.codePointAt(0));
              };
      case CHR ->
          args ->
              (row, out) -> {
                long codePoint = args.longAt(0, row);
                if (codePoint < 1 || codePoint > Character.MAX_CODE_POINT) {
                  throw io.phenixdb.executor.value.Errors.invalidArgument(
                      "there is no character with the code " + codePoint);
                }
                out.appendString(Character.toString((int) codePoint));
              };
      case OVERLAY -> args -> (row, out) -> TextPartFunctions.overlay(args, row, out);
      case SPLIT_PART -> args -> (row, out) -> TextPartFunctions.splitPart(args, row, out);
      case STARTS_WITH -> args -> (row, out) -> out.appendLong(edge(args, row, true) ? 1 : 0);
      case ENDS_WITH -> args -> (row, out) -> out.appendLong(edge(args, row, false) ? 1 : 0);
      case LEVENSHTEIN ->
          args -> (row, out) -> out.appendLong(distance(args.string(0, row), args.string(1, row)));
      case TO_CHAR -> TextFunctions::formatted;
      case TO_NUMBER ->
          args ->
              (row, out) -> {
                if (args.string(1, row).isEmpty()) {
                  out.appendNull();
                } else {
                  Decimals.append(
                      out, args.prepared(1, row, NumberFormat::of).read(args.string(0, row)));
                }
              };
      case FORMAT, FORMAT_ELEMENTS ->
          args -> FormatFunction.of(args, function == TextFunction.FORMAT_ELEMENTS);
      case BLANK_PADDED ->
          args ->
              (row, out) -> {
                String text = args.string(0, row);
                int missing = args.intAt(1, row) - text.codePointCount(0, text.length());
                out.appendString(missing > 0 ? text + " ".repeat(missing) : text);
              };
    };
  }

  /** The edit distance row by row of its matrix (Wagner and Fischer, 1974). */
  private static int distance(String from, String to) {
    int[] source = from.codePoints().toArray();
    int[] target = to.codePoints().toArray();
    if ((long) source.length * target.length > MAX_COMPARISONS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "LEVENSHTEIN of texts of %s and %s characters takes too long; compare shorter parts"
              .formatted(source.length, target.length));
    }
    int[] edits = new int[target.length + 1];
    Arrays.setAll(edits, length -> length);
    for (int i = 1; i <= source.length; i++) {
      int before = edits[0];
      edits[0] = i;
      for (int j = 1; j <= target.length; j++) {
        int replaced = before + (source[i - 1] == target[j - 1] ? 0 : 1);
        before = edits[j];
        edits[j] = Math.min(replaced, Math.min(before, edits[j - 1]) + 1);
      }
    }
    return edits[target.length];
  }

  private static RowFunction octets(Arguments args) {
    return (row, out) -> out.appendLong((long) args.end(0, row) - args.start(0, row));
  }

  private static RowFunction formatted(Arguments args) {
    ZoneId zone = args.context().zone();
    return (row, out) -> {
      if ((args.start(1, row) == args.end(1, row) && !args.type(0).isNumeric())
          || (args.column(0) instanceof LongColumn
              && Infinity.is(args.type(0).kind(), args.longAt(0, row)))) {
        out.appendNull();
        return;
      }
      out.appendString(
          switch (args.type(0).kind()) {
            case DATE ->
                TimestampText.of(
                    LocalDate.ofEpochDay(args.longAt(0, row)).atStartOfDay(),
                    null,
                    format(args, row));
            case TIME, TIMESTAMP ->
                TimestampText.of(DateTimes.local(args.longAt(0, row)), null, format(args, row));
            case TIMESTAMP_TZ ->
                TimestampText.of(
                    DateTimes.local(DateTimes.toLocal(args.longAt(0, row), zone)),
                    zone,
                    format(args, row));
            default ->
                IntervalCodec.isInterval(args.type(0))
                    ? TimestampText.ofInterval(args.interval(0, row), format(args, row))
                    : number(args, row, args.prepared(1, row, NumberFormat::of));
          });
    };
  }

  private static TimestampFormat format(Arguments args, int row) {
    return args.prepared(1, row, TimestampFormat::of);
  }

  private static String number(Arguments args, int row, NumberFormat written) {
    NumberFormat format =
        args.count() > 2 ? written.limited(args.doubleAt(0, row), args.intAt(2, row)) : written;
    Number value = args.number(0, row);
    if (!(value instanceof BigDecimal finite)) {
      return format.write(value.doubleValue());
    }
    return format.write(
        args.count() > 2 && args.type(0).kind() == TypeKind.DOUBLE
            ? format.rounded(args.doubleAt(0, row))
            : args.column(0) instanceof DoubleColumn
                ? BigDecimal.valueOf(args.doubleAt(0, row))
                : finite);
  }

  static RowFunction hex(Arguments args) {
    return (row, out) ->
        out.appendString(
            args.type(0).layout() == io.phenixdb.storage.column.type.Layout.LONG
                ? args.type(0).kind() == TypeKind.BIGINT
                    ? Long.toHexString(args.longAt(0, row))
                    : Integer.toHexString((int) args.longAt(0, row))
                : HexFormat.of().formatHex(args.bytes(0), args.start(0, row), args.end(0, row)));
  }

  private static RowFunction concat(Arguments args) {
    return new RowFunction() {
      private byte[] buffer = new byte[64];

      @Override
      public void apply(int row, ColumnBuilder out) {
        int length = 0;
        for (int i = 0; i < args.count(); i++) {
          int start = args.start(i, row);
          int more = args.end(i, row) - start;
          if (length + more > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(length + more, buffer.length * 2));
          }
          System.arraycopy(args.bytes(i), start, buffer, length, more);
          length += more;
        }
        out.appendBytes(buffer, 0, length);
      }
    };
  }

  private static RowFunction concatWithSeparator(Arguments args) {
    return (row, out) -> {
      if (args.isNull(0, row)) {
        out.appendNull();
        return;
      }
      StringBuilder text = new StringBuilder();
      String separator = args.string(0, row);
      boolean first = true;
      for (int i = 1; i < args.count(); i++) {
        if (!args.isNull(i, row)) {
          text.append(first ? "" : separator).append(args.string(i, row));
          first = false;
        }
      }
      out.appendString(text.toString());
    };
  }

  private static RowFunction changeCase(Arguments args, boolean upper) {
    return new RowFunction() {
      private byte[] buffer = new byte[64];

      @Override
      public void apply(int row, ColumnBuilder out) {
        byte[] bytes = args.bytes(0);
        int start = args.start(0, row);
        int length = args.end(0, row) - start;
        if (!Utf8.ascii(bytes, start, start + length)) {
          String text = args.string(0, row);
          out.appendString(upper ? text.toUpperCase(Locale.ROOT) : text.toLowerCase(Locale.ROOT));
          return;
        }
        if (length > buffer.length) {
          buffer = new byte[length * 2];
        }
        for (int i = 0; i < length; i++) {
          byte b = bytes[start + i];
          boolean change = upper ? b >= 'a' && b <= 'z' : b >= 'A' && b <= 'Z';
          buffer[i] = change ? (byte) (b ^ 0x20) : b;
        }
        out.appendBytes(buffer, 0, length);
      }
    };
  }

  private static String initcap(String text) {
    StringBuilder out = new StringBuilder(text.length());
    boolean start = true;
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      out.appendCodePoint(start ? Character.toTitleCase(c) : Character.toLowerCase(c));
      start = !Character.isLetterOrDigit(c);
    }
    return out.toString();
  }

  private static RowFunction length(Arguments args) {
    boolean binary = !args.type(0).isCharacter();
    return (row, out) ->
        out.appendLong(
            binary
                ? args.end(0, row) - args.start(0, row)
                : Utf8.count(args.bytes(0), args.start(0, row), args.end(0, row)));
  }

  private static RowFunction position(Arguments args) {
    boolean binary = !args.type(1).isCharacter();
    return (row, out) -> {
      byte[] text = args.bytes(1);
      int start = args.start(1, row);
      int end = args.end(1, row);
      int from = start;
      if (args.count() > 2) {
        long first = args.longAt(2, row);
        if (first < 1) {
          throw io.phenixdb.executor.value.Errors.invalidArgument(
              "POSITION starts at " + first + "; the first character is 1");
        }
        from =
            binary
                ? (int) Math.min(end, start + first - 1)
                : Utf8.advance(text, start, end, first - 1);
      }
      int needle = args.start(0, row);
      int at = Utf8.indexOf(text, from, end, args.bytes(0), needle, args.end(0, row) - needle);
      out.appendLong(at < 0 ? 0 : 1 + (binary ? at - start : Utf8.count(text, start, at)));
    };
  }

  private static RowFunction replace(Arguments args) {
    return (row, out) -> {
      String from = args.string(1, row);
      String text = args.string(0, row);
      out.appendString(from.isEmpty() ? text : text.replace(from, args.string(2, row)));
    };
  }

  private static String translate(String text, String from, String to) {
    int[] source = from.codePoints().toArray();
    int[] target = to.codePoints().toArray();
    StringBuilder out = new StringBuilder(text.length());
    text.codePoints()
        .forEach(c -> {
          int at = 0;
          while (at < source.length && source[at] != c) {
            at++;
          }
          if (at == source.length) {
            out.appendCodePoint(c);
          } else if (at < target.length) {
            out.appendCodePoint(target[at]);
          }
        });
    return out.toString();
  }

  private static boolean edge(Arguments args, int row, boolean start) {
    int from = args.start(0, row);
    int end = args.end(0, row);
    int partStart = args.start(1, row);
    int length = args.end(1, row) - partStart;
    int at = start ? from : end - length;
    return length <= end - from
        && Arrays.equals(
            args.bytes(0), at, at + length, args.bytes(1), partStart, partStart + length);
  }
}
