package io.phenixdb.server.postgres.session;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/** A statement about a cursor, which is a portal that SQL has named. */
sealed interface CursorCommand {

  /**
   * DECLARE.
   *
   * @param offset how many characters stand before the query
   * @param hold whether the cursor outlives its transaction
   */
  record Declare(String name, String query, int offset, boolean hold) implements CursorCommand {}

  /**
   * FETCH, or MOVE, which passes over rows.
   *
   * @param rows how many, 0 for all
   */
  record Fetch(String name, long rows, boolean move) implements CursorCommand {}

  /** CLOSE; null for all. */
  record Close(@Nullable String name) implements CursorCommand {}

  /**
   * The command of a statement's text, or null for any other statement.
   *
   * @throws DatabaseException 0A000 for a FETCH that goes backwards
   */
  static @Nullable CursorCommand of(String sql) {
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
    String option;
    do {
      option = cursor.takeAny("BINARY", "ASENSITIVE", "INSENSITIVE", "SCROLL", "NO SCROLL");
    } while (option != null);
    if (name == null || !cursor.take("CURSOR")) {
      return null;
    }
    boolean hold = cursor.take("WITH", "HOLD");
    cursor.skip("WITHOUT", "HOLD");
    return cursor.take("FOR")
        ? new Declare(name, sql.substring(cursor.offset()), cursor.offset(), hold)
        : null;
  }

  private static Fetch fetch(TokenCursor cursor) {
    boolean move = cursor.follows("MOVE");
    long rows = 1;
    if (!cursor.take("NEXT")) {
      cursor.skip("FORWARD");
      rows = cursor.seesInteger() ? cursor.integer() : cursor.take("ALL") ? 0 : 1;
    }
    String unused = cursor.takeAny("FROM", "IN");
    String name = cursor.seesAnyName() ? cursor.name() : null;
    if (name == null || !cursor.atEnd()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cursors go forward alone: FETCH FORWARD 100 FROM name, or FETCH ALL FROM name");
    }
    return new Fetch(name, rows, move);
  }
}
