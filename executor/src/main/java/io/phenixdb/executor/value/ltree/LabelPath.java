package io.phenixdb.executor.value.ltree;

import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * An LTREE: {@code Top.Science.Astronomy}. The key has the labels with a zero byte between them.
 */
public record LabelPath(List<String> labels) {
  static final int MAX_LABELS = 65_535;
  private static final int MAX_LABEL_LENGTH = 1_000;

  /** Copies the list; 54000 if it is too long. */
  public LabelPath {
    if (labels.size() > MAX_LABELS) {
      throw tooMany();
    }
    labels = List.copyOf(labels);
  }

  /** The path of a text; 42601 if it is none, as in PostgreSQL. */
  public static LabelPath parse(String text) {
    return of(split(text, "\\."));
  }

  /** The path of some labels; 42601 if one is invalid. */
  public static LabelPath of(List<String> labels) {
    labels.forEach(LabelPath::requireLabel);
    return new LabelPath(labels);
  }

  /** The value of a stored form. */
  public static LabelPath decode(byte[] value) {
    return new LabelPath(
        split(new String(ExtendedValues.key(value), StandardCharsets.UTF_8), "\0"));
  }

  private static List<String> split(String text, String separator) {
    return text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
  }

  static void requireLabel(String label) {
    if (label.codePointCount(0, label.length()) > MAX_LABEL_LENGTH) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a label is longer than " + MAX_LABEL_LENGTH + " characters");
    }
    if (label.isEmpty()
        || !label
            .codePoints()
            .allMatch(c -> Character.isLetterOrDigit(c) || c == '_' || c == '-')) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "\"" + label + "\" is not a label; use letters, digits, underscores and hyphens");
    }
  }

  static DatabaseException tooMany() {
    return new DatabaseException(
        SqlState.PROGRAM_LIMIT_EXCEEDED, "a path has at most " + MAX_LABELS + " labels");
  }

  /** The stored form. */
  public byte[] encode() {
    return ExtendedValues.of(String.join("\0", labels).getBytes(StandardCharsets.UTF_8));
  }

  public int size() {
    return labels.size();
  }

  /** The number of leading labels that it shares with another path. */
  public int commonPrefix(LabelPath other) {
    int count = 0;
    while (count < size()
        && count < other.size()
        && labels.get(count).equals(other.labels.get(count))) {
      count++;
    }
    return count;
  }

  /** Whether it is the other path or one of its ancestors. */
  public boolean contains(LabelPath other) {
    return commonPrefix(other) == size();
  }

  @Override
  public String toString() {
    return String.join(".", labels);
  }
}
