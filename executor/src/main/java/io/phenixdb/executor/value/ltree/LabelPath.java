package io.phenixdb.executor.value.ltree;

import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An LTREE: {@code Top.Science.Astronomy}. The key has the labels with a zero byte between them,
 * and a path is a view of those bytes. Immutable while they are.
 */
public final class LabelPath {
  static final int MAX_LABELS = 65_535;
  private static final int MAX_LABEL_LENGTH = 1_000;
  private static final byte SEPARATOR = 0;

  private final byte[] bytes;
  private final int start;
  private final int end;

  private LabelPath(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
  }

  /** The path of a new key; 54000 if it is too long. */
  private static LabelPath ofKey(byte[] key) {
    LabelPath path = new LabelPath(key, 0, key.length);
    if (key.length > MAX_LABELS && path.size() > MAX_LABELS) {
      throw tooMany();
    }
    return path;
  }

  /** The path of a text; 42601 if it is none, as in PostgreSQL. */
  public static LabelPath parse(String text) {
    for (int from = 0; from <= text.length() && !text.isEmpty(); ) {
      int dot = text.indexOf('.', from);
      int to = dot < 0 ? text.length() : dot;
      requireLabel(text, from, to);
      from = to + 1;
    }
    return ofKey(text.replace('.', (char) SEPARATOR).getBytes(StandardCharsets.UTF_8));
  }

  /** The path of some labels; 42601 if one is invalid. */
  public static LabelPath of(List<String> labels) {
    labels.forEach(label -> requireLabel(label, 0, label.length()));
    return ofKey(String.join("\0", labels).getBytes(StandardCharsets.UTF_8));
  }

  /** The value of a stored form. */
  public static LabelPath decode(byte[] value) {
    return decode(value, 0, ExtendedValues.keyEnd(value, value.length));
  }

  /** The value whose key lies between two positions. */
  public static LabelPath decode(byte[] bytes, int start, int end) {
    return new LabelPath(bytes, start, end);
  }

  /** Raises 42601 or 54000 unless a part of a text is a label. */
  static void requireLabel(String text, int from, int to) {
    if (to - from > MAX_LABEL_LENGTH && text.codePointCount(from, to) > MAX_LABEL_LENGTH) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a label is longer than " + MAX_LABEL_LENGTH + " characters");
    }
    boolean valid = from < to;
    for (int at = from; valid && at < to; at += Character.charCount(text.codePointAt(at))) {
      int c = text.codePointAt(at);
      valid = Character.isLetterOrDigit(c) || c == '_' || c == '-';
    }
    if (!valid) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "\"%s\" is not a label; use letters, digits, underscores and hyphens"
              .formatted(text.substring(from, to)));
    }
  }

  static DatabaseException tooMany() {
    return new DatabaseException(
        SqlState.PROGRAM_LIMIT_EXCEEDED, "a path has at most " + MAX_LABELS + " labels");
  }

  /** The stored form. */
  public byte[] encode() {
    return ExtendedValues.of(Arrays.copyOfRange(bytes, start, end));
  }

  /** The number of labels. */
  public int size() {
    int count = 0;
    for (int at = start; at < end; at = endOfLabel(at) + 1) {
      count++;
    }
    return count;
  }

  /** The labels in order. */
  public List<String> labels() {
    List<String> labels = new ArrayList<>();
    for (int at = start; at < end; at = endOfLabel(at) + 1) {
      labels.add(new String(bytes, at, endOfLabel(at) - at, StandardCharsets.UTF_8));
    }
    return labels;
  }

  private int endOfLabel(int from) {
    int at = from;
    while (at < end && bytes[at] != SEPARATOR) {
      at++;
    }
    return at;
  }

  /** The labels from one position up to another, both counted from 0 and at most the size. */
  public LabelPath part(int from, int to) {
    int first = start;
    for (int label = 0; label < from; label++) {
      first = Math.min(end, endOfLabel(first) + 1);
    }
    int last = first;
    for (int label = from; label < to; label++) {
      last = endOfLabel(label == from ? last : last + 1);
    }
    return new LabelPath(bytes, first, last);
  }

  /** The labels of this path, and then those of another; 54000 if they are too many. */
  public LabelPath followedBy(LabelPath other) {
    if (start == end || other.start == other.end) {
      return start == end ? other : this;
    }
    int length = end - start;
    byte[] key = new byte[length + 1 + other.end - other.start];
    System.arraycopy(bytes, start, key, 0, length);
    System.arraycopy(other.bytes, other.start, key, length + 1, other.end - other.start);
    return ofKey(key);
  }

  /** The number of leading labels that it shares with another path. */
  public int commonPrefix(LabelPath other) {
    int count = 0;
    int shift = other.start - start;
    for (int at = start; at < end && at + shift < other.end; count++) {
      int to = endOfLabel(at);
      if (!Arrays.equals(bytes, at, to, other.bytes, at + shift, other.endOfLabel(at + shift))) {
        break;
      }
      at = to + 1;
    }
    return count;
  }

  /** Whether it is the other path or one of its ancestors. */
  public boolean contains(LabelPath other) {
    return start == end || other.hasAt(other.start, this);
  }

  /** Whether the labels of another path begin at the position of a byte. */
  private boolean hasAt(int at, LabelPath wanted) {
    int to = at + wanted.end - wanted.start;
    return to <= end
        && (to == end || bytes[to] == SEPARATOR)
        && Arrays.equals(bytes, at, to, wanted.bytes, wanted.start, wanted.end);
  }

  /** The position of the first occurrence of another path at or after a position; else -1. */
  public int indexOf(LabelPath wanted, int from) {
    int label = 0;
    for (int at = start; at < end; at = endOfLabel(at) + 1, label++) {
      if (label >= from && hasAt(at, wanted)) {
        return label;
      }
    }
    return -1;
  }

  @Override
  public String toString() {
    return new String(bytes, start, end - start, StandardCharsets.UTF_8)
        .replace((char) SEPARATOR, '.');
  }
}
