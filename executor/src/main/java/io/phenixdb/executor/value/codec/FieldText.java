package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields between the brackets of a row or a range: {@code a,"b ""c""",}. An empty field is
 * NULL. Double quotes and backslashes protect other characters. An instance reads one text.
 */
final class FieldText {
  private final String text;
  private final DataType type;
  private int position = 1;

  /** Reads a text that starts with its opening bracket. */
  FieldText(String text, DataType type) {
    this.text = text;
    this.type = type;
  }

  /** A field in quotes if it is empty, or has white space or one of some characters. */
  static String quoted(String field, String special) {
    boolean needed =
        field.isEmpty()
            || field
                .chars()
                .anyMatch(c ->
                    c == '"' || c == '\\' || special.indexOf(c) >= 0 || Character.isWhitespace(c));
    return needed ? '"' + field.replace("\\", "\\\\").replace("\"", "\"\"") + '"' : field;
  }

  /**
   * Reads all fields, and the closing bracket at the end of the text; 22P02 if it is not there.
   *
   * @param closing the characters that may close the list
   */
  List<@Nullable String> fields(String closing) {
    List<@Nullable String> fields = new ArrayList<>();
    do {
      fields.add(field(closing));
    } while (next() == ',');
    if (position != text.length()) {
      throw Errors.badText(text, type);
    }
    return fields;
  }

  private @Nullable String field(String closing) {
    int start = position;
    StringBuilder field = new StringBuilder();
    boolean inQuotes = false;
    for (char c = next(); inQuotes || (c != ',' && closing.indexOf(c) < 0); c = next()) {
      if (c == '\\' || (c == '"' && inQuotes && text.startsWith("\"", position))) {
        field.append(next());
      } else if (c == '"') {
        inQuotes = !inQuotes;
      } else {
        field.append(c);
      }
    }
    return --position == start ? null : field.toString();
  }

  private char next() {
    if (position >= text.length()) {
      throw Errors.badText(text, type);
    }
    return text.charAt(position++);
  }
}
