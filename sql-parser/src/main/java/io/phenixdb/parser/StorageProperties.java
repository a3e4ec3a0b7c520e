package io.phenixdb.parser;

import io.phenixdb.parser.statement.NoEffect.Mention;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Identifiers;
import java.util.ArrayList;
import java.util.List;

/** Finds the actions of an ALTER TABLE that tune PostgreSQL's storage and have no effect here. */
final class StorageProperties {
  /** The statements that have such actions. */
  static final String[] STATEMENTS = {"ALTER TABLE", "ALTER MATERIALIZED VIEW"};

  /** Actions of ALTER TABLE on properties that nothing here depends on. */
  private static final String[] TABLE_PROPERTIES = {
    "CLUSTER ON",
    "SET WITHOUT OIDS",
    "SET WITHOUT CLUSTER",
    "SET (",
    "RESET (",
    "SET TABLESPACE",
    "SET LOGGED",
    "SET UNLOGGED"
  };

  /** The options of views and tables that have an effect. */
  private static final String[] EFFECTIVE_OPTIONS = {
    "SECURITY_BARRIER", "SECURITY_INVOKER", "CHECK_OPTION", "TENANT_COLUMN"
  };

  private final StringBuilder rest;
  private final String table;
  private final List<Mention> columns = new ArrayList<>();
  private boolean found;
  private boolean others;

  /** Reads one of the {@link #STATEMENTS}. */
  StorageProperties(String sql) {
    rest = new StringBuilder(sql);
    TokenCursor cursor = new TokenCursor(sql);
    var _ = cursor.takeAny(STATEMENTS);
    cursor.skip("IF", "EXISTS");
    cursor.skip("ONLY");
    table = cursor.writtenName();
    do {
      int comma = cursor.offset();
      cursor.skip(",");
      int start = cursor.offset();
      boolean property = seesProperty(cursor);
      String unused = cursor.until(",", ";");
      blank(comma, property ? cursor.offset() : found && !others ? start : comma);
      found |= property;
      others |= !property;
    } while (cursor.sees(","));
  }

  /** The columns whose properties are set. */
  List<Mention> columns() {
    return columns;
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

  private boolean seesProperty(TokenCursor cursor) {
    int start = cursor.mark();
    String property;
    if (cursor.take("ALTER")) {
      cursor.skip("COLUMN");
      String column = cursor.seesAnyName() ? cursor.name() : "";
      property =
          cursor.takeAny("SET STATISTICS", "SET STORAGE", "SET COMPRESSION", "SET (", "RESET (");
      if (property != null) {
        columns.add(new Mention(Mention.Kind.COLUMN, Identifiers.folded(table), column));
      }
    } else {
      property = cursor.takeAny(TABLE_PROPERTIES);
    }
    boolean sees = property != null && (!property.endsWith("(") || !hasEffectiveOption(cursor));
    cursor.reset(start);
    return sees;
  }

  private static boolean hasEffectiveOption(TokenCursor cursor) {
    do {
      if (cursor.takeAny(EFFECTIVE_OPTIONS) != null) {
        return true;
      }
      String unused = cursor.until(",", ")");
    } while (cursor.take(","));
    return false;
  }
}
