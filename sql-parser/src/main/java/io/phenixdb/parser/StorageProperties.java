package io.phenixdb.parser;

import io.phenixdb.parser.text.TokenCursor;

/** Finds the actions of an ALTER TABLE that tune PostgreSQL's storage and have no effect here. */
final class StorageProperties {
  /** Actions of ALTER TABLE on properties that nothing here depends on. */
  private static final String[] TABLE_PROPERTIES = {
    "REPLICA IDENTITY",
    "CLUSTER ON",
    "SET WITHOUT OIDS",
    "SET WITHOUT CLUSTER",
    "SET (",
    "RESET (",
    "SET TABLESPACE",
    "SET LOGGED",
    "SET UNLOGGED"
  };

  /** ALTER TABLE sets these for a view. */
  private static final String[] VIEW_OPTIONS = {
    "SECURITY_BARRIER", "SECURITY_INVOKER", "CHECK_OPTION"
  };

  private final StringBuilder rest;
  private boolean found;
  private boolean others;

  /** Reads an ALTER TABLE. */
  StorageProperties(String sql) {
    rest = new StringBuilder(sql);
    TokenCursor cursor = new TokenCursor(sql);
    cursor.expect("ALTER", "TABLE");
    cursor.skip("IF", "EXISTS");
    cursor.skip("ONLY");
    String unused = cursor.writtenName();
    do {
      int comma = cursor.offset();
      cursor.skip(",");
      int start = cursor.offset();
      boolean property = seesProperty(cursor);
      unused = cursor.until(",", ";");
      blank(comma, property ? cursor.offset() : found && !others ? start : comma);
      found |= property;
      others |= !property;
    } while (cursor.sees(","));
  }

  boolean areAllActions() {
    return found && !others;
  }

  /**
   * Any statement with blanks in the place of these actions, so that errors name the right place.
   */
  static String removedFrom(String sql) {
    return new TokenCursor(sql).sees("ALTER", "TABLE")
        ? new StorageProperties(sql).rest.toString()
        : sql;
  }

  private void blank(int from, int to) {
    for (int at = from; at < to; at++) {
      rest.setCharAt(at, rest.charAt(at) == '\n' ? '\n' : ' ');
    }
  }

  private static boolean seesProperty(TokenCursor cursor) {
    int start = cursor.mark();
    String property;
    if (cursor.take("ALTER")) {
      cursor.skip("COLUMN");
      String unused = cursor.writtenName();
      property =
          cursor.takeAny("SET STATISTICS", "SET STORAGE", "SET COMPRESSION", "SET (", "RESET (");
    } else {
      property = cursor.takeAny(TABLE_PROPERTIES);
    }
    boolean sees =
        property != null && (!property.endsWith("(") || cursor.takeAny(VIEW_OPTIONS) == null);
    cursor.reset(start);
    return sees;
  }
}
