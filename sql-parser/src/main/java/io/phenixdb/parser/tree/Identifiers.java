package io.phenixdb.parser.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides which names need quotes in canonical text, and lists the reserved words. */
public final class Identifiers {

  /**
   * The reserved words in upper case: each must be quoted to be a name. PostgreSQL reserves all of
   * them too.
   */
  public static final Set<String> RESERVED_WORDS =
      Set.of(
          "ALL",
          "AND",
          "ANY",
          "ARRAY",
          "AS",
          "ASC",
          "ASYMMETRIC",
          "BINARY",
          "BOTH",
          "CASE",
          "CAST",
          "CHECK",
          "COLLATE",
          "COLUMN",
          "CONSTRAINT",
          "CREATE",
          "CROSS",
          "CURRENT_CATALOG",
          "CURRENT_DATE",
          "CURRENT_ROLE",
          "CURRENT_SCHEMA",
          "CURRENT_TIME",
          "CURRENT_TIMESTAMP",
          "CURRENT_USER",
          "DEFAULT",
          "DESC",
          "DISTINCT",
          "ELSE",
          "END",
          "EXCEPT",
          "FALSE",
          "FETCH",
          "FOR",
          "FOREIGN",
          "FROM",
          "FULL",
          "GRANT",
          "GROUP",
          "HAVING",
          "ILIKE",
          "IN",
          "INNER",
          "INTERSECT",
          "INTO",
          "IS",
          "JOIN",
          "LATERAL",
          "LEADING",
          "LEFT",
          "LIKE",
          "LIMIT",
          "LOCALTIME",
          "LOCALTIMESTAMP",
          "NATURAL",
          "NOT",
          "NULL",
          "OFFSET",
          "ON",
          "ONLY",
          "OR",
          "ORDER",
          "OUTER",
          "OVERLAPS",
          "PRIMARY",
          "REFERENCES",
          "RETURNING",
          "RIGHT",
          "SELECT",
          "SESSION_USER",
          "SIMILAR",
          "SOME",
          "SYMMETRIC",
          "SYSTEM_USER",
          "TABLE",
          "TABLESAMPLE",
          "THEN",
          "TO",
          "TRAILING",
          "TRUE",
          "UNION",
          "UNIQUE",
          "USER",
          "USING",
          "WHEN",
          "WHERE",
          "WINDOW",
          "WITH");

  private Identifiers() {}

  /** Returns a name as canonical text writes it: bare where it can be, else in double quotes. */
  public static String text(String name) {
    return isBare(name) ? name : quoted(name);
  }

  /** Returns a name in double quotes. */
  public static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /**
   * Returns the parts of a name that a function is given as a string. Dots separate them; a part in
   * double quotes may contain dots. Letters keep their case.
   */
  public static List<String> parts(String text) {
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quoted && text.startsWith("\"\"", i)) {
        part.append(c);
        i++;
      } else if (c == '"' && (quoted || part.isEmpty())) {
        quoted = !quoted;
      } else if (c == '.' && !quoted) {
        parts.add(part.toString());
        part.setLength(0);
      } else {
        part.append(c);
      }
    }
    parts.add(part.toString());
    return parts;
  }

  private static boolean isBare(String name) {
    if (name.isEmpty() || !isLetter(name.charAt(0))) {
      return false;
    }
    for (int i = 1; i < name.length(); i++) {
      char c = name.charAt(i);
      if (!isLetter(c) && (c < '0' || c > '9')) {
        return false;
      }
    }
    return !RESERVED_WORDS.contains(name.toUpperCase(Locale.ROOT));
  }

  private static boolean isLetter(char c) {
    return c == '_' || (c >= 'a' && c <= 'z');
  }

  /** The parts of a name as SQL writes it in a string: letters outside of quotes are folded. */
  public static List<String> folded(String text) {
    List<String> names =
        Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^.\"]+")
            .matcher(text)
            .results()
            .map(part ->
                part.group(1) == null
                    ? part.group().strip().toLowerCase(Locale.ROOT)
                    : part.group(1).replace("\"\"", "\""))
            .toList();
    return names.isEmpty() ? List.of("") : names;
  }
}
