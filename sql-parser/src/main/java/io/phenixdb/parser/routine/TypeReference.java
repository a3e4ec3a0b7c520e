package io.phenixdb.parser.routine;

import io.phenixdb.parser.text.TokenCursor;
import java.util.List;

/**
 * A type that a routine declares by a name.
 *
 * @param names the parts of the name; empty for a type such as {@code numeric(10, 2)}
 * @param array whether it is an array of a {@code %TYPE} or {@code %ROWTYPE}
 */
public record TypeReference(Kind kind, List<String> names, boolean array) {
  /** What the name stands for. */
  public enum Kind {
    /** A type, or a table for its rows. */
    PLAIN,
    /** {@code name%TYPE}: a column or a variable. */
    TYPE_OF,
    /** {@code name%ROWTYPE}: a table or a view. */
    ROW_OF
  }

  /**
   * The text of a variable's type, divided at COLLATE.
   *
   * @param collation the parts of its name; empty without the clause
   */
  public record Collated(String type, List<String> collation) {
    /** Reads the text of a type. */
    public static Collated of(String text) {
      TokenCursor reader = new TokenCursor(text);
      String type = reader.until("collate");
      List<String> collation = reader.take("COLLATE") ? reader.qualifiedName() : List.of();
      return reader.atEnd() && !collation.isEmpty()
          ? new Collated(type, collation)
          : new Collated(text, List.of());
    }
  }

  /** Reads the text of a type. */
  public static TypeReference of(String text) {
    TokenCursor reader = new TokenCursor(text);
    List<String> names = reader.qualifiedName();
    Kind kind =
        reader.take("%", "TYPE")
            ? Kind.TYPE_OF
            : reader.take("%", "ROWTYPE") ? Kind.ROW_OF : Kind.PLAIN;
    boolean array = kind != Kind.PLAIN && takeArray(reader);
    return reader.atEnd()
        ? new TypeReference(kind, names, array)
        : new TypeReference(Kind.PLAIN, List.of(), false);
  }

  /** Sizes and further dimensions mean nothing, as in PostgreSQL. */
  private static boolean takeArray(TokenCursor reader) {
    boolean array = reader.take("ARRAY");
    for (int mark = reader.mark(); reader.take("["); mark = reader.mark()) {
      if (reader.seesInteger()) {
        long unused = reader.integer();
      }
      if (!reader.take("]")) {
        reader.reset(mark);
        break;
      }
      array = true;
    }
    return array;
  }
}
