package io.phenixdb.parser;

import io.phenixdb.parser.routine.RoutineParser;
import io.phenixdb.parser.statement.NoEffect;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.tree.Statement;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Statements about objects that PostgreSQL has and we have not, such as extensions, and about
 * functions and triggers. Each is told by its first words, since the rest may be in a language of
 * its own.
 */
final class PostgresObjects {
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?:\\s|--[^\\n]*+\\n|/\\*.*?\\*/)*+(?<verb>CREATE|ALTER|DROP|COMMENT\\s+ON)\\s+"
              + "(?:OR\\s+REPLACE\\s+|TRUSTED\\s+|PROCEDURAL\\s+|CONSTRAINT\\s+(?=TRIGGER)|EVENT\\s+)*+"
              + "(?<kind>FUNCTION|PROCEDURE|ROUTINE|AGGREGATE|LANGUAGE|TRIGGER|RULE|EXTENSION|CAST"
              + "|OPERATOR(?:\\s+(?:CLASS|FAMILY))?|COLLATION|CONVERSION|TEXT\\s+SEARCH\\s+\\w+"
              + "|PUBLICATION|SUBSCRIPTION|SERVER|FOREIGN\\s+(?:TABLE|DATA\\s+WRAPPER)|STATISTICS"
              + "|CONSTRAINT|DATABASE(?!\\s+(?:ROTATE\\s+ENCRYPTION|(?:ADD|DRAIN|DROP|REPLACE)\\s+NODE)\\b)"
              + "|DEFAULT\\s+PRIVILEGES)\\b"
              + "\\s*(?<exists>IF\\s+(?:NOT\\s+)?EXISTS\\s+)?(?<name>(?:\"[^\"]*+\"|[\\w.$])*+)",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  /** Properties of tables, types and columns that nothing here depends on. */
  private static final Pattern PROPERTY =
      Pattern.compile(
          "\\s*ALTER\\s+(?:"
              + "(?:TYPE|DOMAIN)\\s+(?:\"[^\"]*+\"|[^\\s\"])++\\s+OWNER\\s+TO\\b"
              + "|TABLE\\s+(?:ONLY\\s+)?\\S+\\s+(?:"
              + "REPLICA\\s+IDENTITY\\b|CLUSTER\\s+ON\\b|SET\\s+WITHOUT\\s+(?:OIDS|CLUSTER)\\b"
              + "|(?:SET|RESET)\\s*\\(|SET\\s+(?:TABLESPACE|LOGGED|UNLOGGED)\\b"
              + "|ALTER\\s+(?:COLUMN\\s+)?\\S+\\s+SET\\s+(?:STATISTICS|STORAGE|COMPRESSION)\\b))",
          Pattern.CASE_INSENSITIVE);

  /** What pg_dump writes around the rows of each table where foreign keys form a circle. */
  private static final Pattern ALL_TRIGGERS =
      Pattern.compile(
          "\\s*ALTER\\s+TABLE\\s+(?:ONLY\\s+)?\\S+\\s+(?<switch>ENABLE|DISABLE)\\s+TRIGGER\\s+ALL"
              + "\\s*;?\\s*",
          Pattern.CASE_INSENSITIVE);

  /** Extensions whose types and functions are ours already. */
  private static final Set<String> BUILT_IN =
      Set.of(
          "vector",
          "uuid-ossp",
          "pgcrypto",
          "plpgsql",
          "btree_gin",
          "btree_gist",
          "citext",
          "hstore",
          "pg_trgm");

  private PostgresObjects() {}

  /**
   * The statement when it asks for nothing that has to be done; null for one that the grammar is to
   * read.
   *
   * @throws ParseError 0A000 for an object that we have not
   */
  static @Nullable Statement find(String sql) {
    if (SqlTokens.beginsWith(sql, "DO")) {
      return RoutineParser.parse(sql);
    }
    Matcher triggers = ALL_TRIGGERS.matcher(sql);
    if (triggers.matches()) {
      boolean off = triggers.group("switch").equalsIgnoreCase("DISABLE");
      return (Statement)
          PhenixParser.parseStatement(
              "SET session_replication_role = " + (off ? "replica" : "origin"));
    }
    if (PROPERTY.matcher(sql).lookingAt()) {
      return noEffect("ALTER", sql, "nothing here depends on that property");
    }
    Matcher head = DEFINITION.matcher(sql);
    if (!head.lookingAt()) {
      return null;
    }
    String verb = spaced(head.group("verb"));
    String kind = spaced(head.group("kind"));
    String name = head.group("name");
    String title = verb + " " + kind;
    boolean create = verb.equals("CREATE");
    if (kind.equals("DATABASE") && (create || verb.equals("DROP"))) {
      return null;
    }
    boolean routine = Set.of("FUNCTION", "PROCEDURE", "ROUTINE").contains(kind);
    if (routine || (kind.equals("TRIGGER") && !verb.startsWith("COMMENT"))) {
      return RoutineParser.parse(sql);
    }
    if (verb.startsWith("COMMENT")) {
      return noEffect(title, sql, "comments are kept for tables and columns");
    }
    boolean builtIn = BUILT_IN.contains(name.replace("\"", "").toLowerCase(Locale.ROOT));
    if (kind.equals("EXTENSION") || kind.equals("LANGUAGE")) {
      if (!create || builtIn) {
        return noEffect(title, sql, name + " is built in");
      }
    } else if (verb.equals("DROP") && head.group("exists") != null) {
      return noEffect(title, sql, "there is no " + kind.toLowerCase(Locale.ROOT) + " " + name);
    }
    throw ParseError.unsupported(
        place(sql, head.start("kind")),
        title + " is not supported" + (name.isEmpty() ? "" : ": " + name),
        null);
  }

  private static Statement noEffect(String title, String sql, String reason) {
    return new NoEffect(new SqlParserPos(1, 1), title, sql.split(";", 2)[0].strip(), reason);
  }

  /** The line and column of a character. */
  static SqlParserPos place(String sql, int offset) {
    int line = 1 + (int) sql.chars().limit(offset).filter(c -> c == '\n').count();
    return new SqlParserPos(line, offset - sql.lastIndexOf('\n', offset - 1));
  }

  private static String spaced(String words) {
    return words.toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
  }
}
