package io.phenixdb.migration.model;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Values as texts, where null is SQL's NULL. Immutable. */
public final class Row {
  private static final String CONTROLS = "\b\f\n\r\t\u000B\\";
  private static final String LETTERS = "bfnrtv\\";

  private final @Nullable String[] values;

  /** Takes ownership of the array. */
  public Row(@Nullable String[] values) {
    this.values = values;
  }

  /** Parses a line of the text format of {@code COPY}, as a database writes it. */
  public static Row ofCopyLine(String line) {
    String fields = line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
    @Nullable String[] values = fields.split("\t", -1);
    for (int i = 0; i < values.length; i++) {
      values[i] = unescape(requireNonNull(values[i]));
    }
    return new Row(values);
  }

  private static @Nullable String unescape(String field) {
    if (field.indexOf('\\') < 0) {
      return field;
    }
    if (field.equals("\\N")) {
      return null;
    }
    StringBuilder text = new StringBuilder(field.length());
    for (int i = 0; i < field.length(); i++) {
      char character = field.charAt(i);
      if (character == '\\') {
        character = field.charAt(++i);
        int letter = LETTERS.indexOf(character);
        character = letter < 0 ? character : CONTROLS.charAt(letter);
      }
      text.append(character);
    }
    return text.toString();
  }

  /** The row in the text format of {@code COPY}, with its line end. */
  public String copyLine() {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < values.length; i++) {
      String value = values[i];
      if (value == null) {
        line.append("\\N");
      } else {
        escape(value, line);
      }
      line.append(i + 1 < values.length ? '\t' : '\n');
    }
    return line.toString();
  }

  private static void escape(String value, StringBuilder line) {
    for (int i = 0; i < value.length(); i++) {
      char character = value.charAt(i);
      int control = character < ' ' || character == '\\' ? CONTROLS.indexOf(character) : -1;
      if (control < 0) {
        line.append(character);
      } else {
        line.append('\\').append(LETTERS.charAt(control));
      }
    }
  }

  /** The text form of a binary value. */
  public static String hex(byte[] bytes) {
    return "\\x" + HexFormat.of().formatHex(bytes);
  }

  /** Removes trailing zeros from the fraction of a time's seconds, as PostgreSQL does. */
  public static String trimFraction(String time) {
    if (time.indexOf('.') < 0) {
      return time;
    }
    int end = time.length();
    while (time.charAt(end - 1) == '0') {
      end--;
    }
    return time.substring(0, time.charAt(end - 1) == '.' ? end - 1 : end);
  }

  public int size() {
    return values.length;
  }

  public @Nullable String get(int position) {
    return values[position];
  }

  /** The value, or the empty string for NULL. */
  public String text(int position) {
    return Objects.requireNonNullElse(values[position], "");
  }

  public long number(int position) {
    return Long.parseLong(text(position));
  }

  /** A Boolean value, in the form of any of the databases. */
  public boolean flag(int position) {
    return Set.of("t", "true", "1", "yes", "on").contains(text(position).toLowerCase(Locale.ROOT));
  }

  public Row select(int[] positions) {
    @Nullable String[] selected = new String[positions.length];
    for (int i = 0; i < positions.length; i++) {
      selected[i] = values[positions[i]];
    }
    return new Row(selected);
  }

  /** The values from a position on. */
  public Row from(int position) {
    return new Row(Arrays.copyOfRange(values, position, values.length));
  }

  /** A copy in which some positions have the values of another row, in order. */
  public Row with(int[] positions, Row replacements) {
    @Nullable String[] changed = values.clone();
    for (int i = 0; i < positions.length; i++) {
      changed[positions[i]] = replacements.values[i];
    }
    return new Row(changed);
  }

  public List<@Nullable String> values() {
    return Collections.unmodifiableList(Arrays.asList(values));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Row row && Arrays.equals(values, row.values);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    return Arrays.toString(values);
  }
}
