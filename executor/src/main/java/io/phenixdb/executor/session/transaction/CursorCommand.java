package io.phenixdb.executor.session.transaction;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The syntax of a statement about a cursor. */
public sealed interface CursorCommand {

  /**
   * DECLARE.
   *
   * @param query with blanks in place of what precedes it, so that errors have their positions
   * @param hold whether the cursor outlives its transaction
   * @param scroll true for SCROLL, false for NO SCROLL, null for neither
   */
  record Declare(String name, String query, boolean hold, @Nullable Boolean scroll)
      implements CursorCommand {}

  /**
   * FETCH, or MOVE, which passes over rows.
   *
   * @param rows how many rows it goes, backwards if negative; or the row's number for ABSOLUTE
   */
  record Fetch(String name, Direction direction, long rows, boolean move)
      implements CursorCommand {}

  /** Which rows a FETCH returns. */
  enum Direction {
    /** All that it passes. */
    EACH,
    /** The one that it stops at. */
    RELATIVE,
    /** The one with a number; a negative number counts from the end. */
    ABSOLUTE
  }

  /** CLOSE; null for all. */
  record Close(@Nullable String name) implements CursorCommand {}

  /**
   * The command of a statement's text, or null for any other statement.
   *
   * @throws DatabaseException 42601 for a FETCH that is malformed
   */
  static @Nullable CursorCommand of(String sql) {
    if (sql.isEmpty() || "SsIiUuBb".indexOf(sql.charAt(0)) >= 0) {
      return null; // The most frequent statements need no lexer.
    }
    TokenCursor cursor = new TokenCursor(sql);
    if (cursor.take("DECLARE")) {
      return declare(cursor, sql);
    }
    if (cursor.take("FETCH") || cursor.take("MOVE")) {
      return fetch(cursor);
    }
    if (!cursor.take("CLOSE") || !cursor.seesAnyName()) {
      return null;
    }
    Close close = new Close(cursor.take("ALL") ? null : cursor.name());
    return cursor.atEnd() ? close : null;
  }

  private static @Nullable Declare declare(TokenCursor cursor, String sql) {
    String name = cursor.seesAnyName() ? cursor.name() : null;
    Boolean scroll = null;
    while (cursor.takeAny("BINARY", "ASENSITIVE", "INSENSITIVE", "SCROLL", "NO SCROLL")
        instanceof String option) {
      scroll = option.endsWith("SCROLL") ? Boolean.valueOf(option.equals("SCROLL")) : scroll;
    }
    if (name == null || !cursor.take("CURSOR")) {
      return null;
    }
    boolean hold = cursor.take("WITH", "HOLD");
    cursor.skip("WITHOUT", "HOLD");
    if (!cursor.take("FOR")) {
      return null;
    }
    String query =
        sql.substring(0, cursor.offset()).replaceAll("\\S", " ") + sql.substring(cursor.offset());
    return new Declare(name, query, hold, scroll);
  }

  private static Fetch fetch(TokenCursor cursor) {
    boolean move = cursor.follows("MOVE");
    String word =
        Objects.requireNonNullElse(
            cursor.takeAny(
                "NEXT", "PRIOR", "FIRST", "LAST", "ABSOLUTE", "RELATIVE", "FORWARD", "BACKWARD"),
            "FORWARD");
    long rows =
        switch (word) {
          case "NEXT", "FIRST" -> 1;
          case "PRIOR", "LAST" -> -1;
          case "BACKWARD" -> -count(cursor);
          default -> count(cursor);
        };
    Direction direction =
        switch (word) {
          case "FIRST", "LAST", "ABSOLUTE" -> Direction.ABSOLUTE;
          case "RELATIVE" -> Direction.RELATIVE;
          default -> rows == 0 ? Direction.RELATIVE : Direction.EACH;
        };
    String unused = cursor.takeAny("FROM", "IN");
    String name = cursor.seesAnyName() ? cursor.name() : null;
    if (name == null || !cursor.atEnd()) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "FETCH and MOVE take a direction and a cursor, as in FETCH FORWARD 100 FROM name");
    }
    return new Fetch(name, direction, rows, move);
  }

  private static long count(TokenCursor cursor) {
    if (cursor.take("ALL")) {
      return Long.MAX_VALUE;
    }
    int sign = cursor.take("-") ? -1 : 1;
    cursor.skip("+");
    return sign * (cursor.seesInteger() ? cursor.integer() : 1);
  }
}
