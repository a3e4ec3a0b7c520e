package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * FORMAT of PostgreSQL: {@code %[position$][-][width]type}, where a width may be {@code *} or
 * {@code *position$} for an argument. Confined to one row.
 */
final class FormatFunction {
  private static final int MAX_WIDTH = 1_000_000;

  private final List<@Nullable String> values;
  private final String format;
  private final StringBuilder out = new StringBuilder();
  private int at;
  private int next = 1;

  private FormatFunction(String format, List<@Nullable String> values) {
    this.format = format;
    this.values = values;
  }

  private static List<@Nullable String> values(Arguments args, int row, boolean variadic) {
    List<@Nullable String> values = new ArrayList<>();
    if (!variadic) {
      for (int i = 1; i < args.count(); i++) {
        values.add(EncodingFunctions.text(args, i, row));
      }
    } else if (args.boxed(1, row) instanceof Object[] elements) {
      for (Object element : elements) {
        values.add(
            element instanceof byte[] text ? new String(text, StandardCharsets.UTF_8) : null);
      }
    }
    return values;
  }

  static RowFunction of(Arguments args, boolean variadic) {
    return (row, out) -> {
      if (args.isNull(0, row)) {
        out.appendNull();
      } else {
        out.appendString(
            new FormatFunction(args.string(0, row), values(args, row, variadic)).text());
      }
    };
  }

  private String text() {
    while (at < format.length()) {
      char c = format.charAt(at++);
      if (c != '%') {
        out.append(c);
      } else if (peek() == '%') {
        out.append('%');
        at++;
      } else {
        place();
      }
    }
    return out.toString();
  }

  private char peek() {
    return at < format.length() ? format.charAt(at) : '\0';
  }

  /** Writes the value of one place, whose percent sign is behind. */
  private void place() {
    int position = position();
    boolean left = false;
    while (peek() == '-') {
      left = true;
      at++;
    }
    long width = 0;
    if (peek() == '*') {
      at++;
      int argument = position();
      String given = value(argument == 0 ? next : argument);
      width = given == null ? 0 : wholeNumber(given);
    } else if (Character.isDigit(peek())) {
      width = digits();
    }
    left |= width < 0;
    if (Math.abs(width) > MAX_WIDTH) {
      throw Errors.invalidArgument("the width " + width + " in FORMAT is over " + MAX_WIDTH);
    }
    char type = peek();
    at++;
    if (type != 's' && type != 'I' && type != 'L') {
      throw Errors.invalidArgument(
          "'%"
              + (type == '\0' ? "" : type)
              + "' is no place of a value in FORMAT: use %s, %I, %L or %%");
    }
    String text = written(type, value(position == 0 ? next : position));
    String blanks =
        " ".repeat(Math.max(0, (int) Math.abs(width) - text.codePointCount(0, text.length())));
    out.append(left ? text + blanks : blanks + text);
  }

  private static long wholeNumber(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw Errors.badText(text, DataType.INTEGER);
    }
  }

  /** The number before a dollar sign, or 0 where none stands here. */
  private int position() {
    int start = at;
    if (!Character.isDigit(peek())) {
      return 0;
    }
    int number = digits();
    if (peek() != '$') {
      at = start;
      return 0;
    }
    at++;
    if (number == 0) {
      throw Errors.invalidArgument("the values of FORMAT are numbered from 1, not 0");
    }
    return number;
  }

  private int digits() {
    long number = 0;
    while (Character.isDigit(peek())) {
      number = Math.min(number * 10 + format.charAt(at++) - '0', Integer.MAX_VALUE);
    }
    return (int) number;
  }

  /** An argument as text; places without a position continue behind it. */
  private @Nullable String value(int argument) {
    if (argument > values.size()) {
      throw Errors.invalidArgument("FORMAT has too few values for '" + format + "'");
    }
    next = argument + 1;
    return values.get(argument - 1);
  }

  private static String written(char type, @Nullable String value) {
    if (value == null) {
      if (type == 'I') {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "FORMAT has NULL for a name; use %L for a value");
      }
      return type == 'L' ? "NULL" : "";
    }
    return switch (type) {
      case 'I' -> EncodingFunctions.identifier(value);
      case 'L' -> EncodingFunctions.literal(value);
      default -> value;
    };
  }

  /** CONCAT: texts of all values one after another, NULLs left out. */
  static RowFunction concat(Arguments args) {
    return (row, out) -> {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < args.count(); i++) {
        String part = EncodingFunctions.text(args, i, row);
        boolean truth = args.type(i).kind() == TypeKind.BOOLEAN;
        text.append(part == null ? "" : truth ? part.substring(0, 1) : part);
      }
      out.appendString(text.toString());
    };
  }
}
