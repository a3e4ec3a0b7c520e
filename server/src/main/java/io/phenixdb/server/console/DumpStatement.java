package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * Classifies a statement of a dump by its first words.
 *
 * @param verb in capitals, such as CREATE
 * @param kind of the object in capitals, such as TABLE; empty where the statement names none
 * @param name of the object, as {@link #plain} has it
 * @param restStart the offset of what follows the name
 */
record DumpStatement(String verb, String kind, String name, int restStart) {

  /** Objects without which the rows of a dump are not all there. */
  private static final Set<String> HOLDING_ROWS =
      Set.of("TABLE", "SEQUENCE", "TYPE", "DOMAIN", "SCHEMA");

  private static final String[] KINDS = {
    "MATERIALIZED VIEW",
    "VIEW",
    "TABLE",
    "INDEX",
    "SEQUENCE",
    "SCHEMA",
    "TYPE",
    "DOMAIN",
    "FUNCTION",
    "PROCEDURE",
    "AGGREGATE",
    "TRIGGER",
    "RULE",
    "EXTENSION"
  };

  static DumpStatement of(String sql) {
    TokenCursor cursor = new TokenCursor(sql);
    String verb = cursor.writtenName().toUpperCase(Locale.ROOT);
    cursor.skip("OR", "REPLACE");
    String unused = cursor.takeAny("UNIQUE", "UNLOGGED", "RECURSIVE", "INTO");
    String kind =
        cursor.take("ON")
            ? "ON " + cursor.writtenName().toUpperCase(Locale.ROOT)
            : Objects.requireNonNullElse(cursor.takeAny(KINDS), "");
    cursor.skip("IF", "EXISTS");
    cursor.skip("IF", "NOT", "EXISTS");
    cursor.skip("ONLY");
    int nameStart = cursor.offset();
    String name = cursor.writtenName();
    return new DumpStatement(verb, kind, plain(name), nameStart + name.length());
  }

  /** A name without the default schema and without quotes that it does not need. */
  private static String plain(String name) {
    return name.replaceFirst("^(?i:public)\\.", "").replaceAll("\"([a-z_][a-z_0-9]*)\"", "$1");
  }

  boolean is(String otherVerb, String otherKind) {
    return verb.equals(otherVerb) && kind.equals(otherKind);
  }

  /** A cursor behind the name, in the text of this statement. */
  TokenCursor rest(String sql) {
    return new TokenCursor(sql.substring(restStart));
  }

  /** Whether rows could be stored or read without it that the source refuses or hides. */
  boolean guardsRows(String sql) {
    TokenCursor all = new TokenCursor(sql);
    return all.sees("CREATE", "UNIQUE")
        || (all.sees("CREATE", "POLICY") && all.skipPast("AS", "RESTRICTIVE"))
        || (is("ALTER", "DOMAIN") && rest(sql).sees("ADD"))
        || (is("ALTER", "TABLE") && rest(sql).skipPast("ROW", "LEVEL", "SECURITY"));
  }

  /** Whether rows would be missing without it; views, indexes and rights can be left out. */
  boolean holdsRows(String sql) {
    return switch (verb) {
      case "COPY", "INSERT", "SELECT" -> true;
      case "CREATE" -> HOLDING_ROWS.contains(kind);
      case "ALTER" -> kind.equals("TABLE") && rest(sql).skipPast("ADD");
      default -> false;
    };
  }
}
