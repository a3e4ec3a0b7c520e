package io.phenixdb.storage.column.type;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * The labels of an enumeration, in their order. A column stores the code of each label. Codes
 * follow the sort order and never change, so values compare as numbers, and renaming or inserting a
 * label rewrites no rows. Immutable.
 *
 * @param id of the type in the catalog
 * @param name without its schema
 * @param sql the name as SQL text, with its schema
 */
public record EnumType(long id, String name, String sql, List<Label> labels) {
  /** Room for 32 labels one after the other between two neighbours. */
  private static final long GAP = 1L << 32;

  /** A label and what columns hold for it. */
  public record Label(String text, long code) {}

  public EnumType {
    labels = List.copyOf(labels);
  }

  /** Labels for a new type. */
  public static List<Label> labels(List<String> texts) {
    List<Label> labels = new ArrayList<>();
    for (String text : texts) {
      labels.add(new Label(text, labels.size() * GAP));
    }
    return labels;
  }

  /** The place of a label, or -1. */
  public int position(String text) {
    for (int i = 0; i < labels.size(); i++) {
      if (labels.get(i).text().equals(text)) {
        return i;
      }
    }
    return -1;
  }

  /** The code of a label; 22P02 when the type has no such label. */
  public long code(String text) {
    int position = position(text);
    if (position < 0) {
      throw new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input value for enum " + name + ": \"" + text + "\"");
    }
    return labels.get(position).code();
  }

  /** The label of a code that a column holds. */
  public String text(long code) {
    int low = 0;
    int high = labels.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Label label = labels.get(middle);
      if (label.code() == code) {
        return label.text();
      }
      if (label.code() < code) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    throw new DatabaseException(
        SqlState.DATA_CORRUPTED, "enum " + name + " has no label with the code " + code);
  }

  /**
   * The type with one more label.
   *
   * @param position of the label that the new one stands before, or their number for the end
   */
  public EnumType with(String text, int position) {
    long before = position == 0 ? 0 : labels.get(position - 1).code();
    long code;
    if (position == labels.size()) {
      code = labels.isEmpty() ? 0 : before + GAP;
    } else if (position == 0) {
      code = labels.getFirst().code() - GAP;
    } else {
      code = before + (labels.get(position).code() - before) / 2;
      if (code == before) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "too many labels were added at this place of enum " + name);
      }
    }
    List<Label> more = new ArrayList<>(labels);
    more.add(position, new Label(text, code));
    return new EnumType(id, name, sql, more);
  }

  /** The type with another text for the label at a position. */
  public EnumType renamed(int position, String text) {
    List<Label> changed = new ArrayList<>(labels);
    changed.set(position, new Label(text, labels.get(position).code()));
    return new EnumType(id, name, sql, changed);
  }
}
