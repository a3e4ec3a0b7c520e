package io.phenixdb.parser;

import io.phenixdb.parser.access.OwnerParser;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.replication.PublicationParser;
import io.phenixdb.parser.routine.RoutineParser;
import io.phenixdb.parser.statement.ExtensionStatement;
import io.phenixdb.parser.statement.NoEffect;
import io.phenixdb.parser.statement.NoEffect.Mention;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Parses the statements that the grammar leaves to recursive descent: those about routines and
 * triggers, whose bodies are in another language, and those about objects and properties of
 * PostgreSQL that do not exist here. The first words tell them apart.
 */
final class PostgresObjects {

  private static final String[] KINDS = {
    "FUNCTION",
    "PROCEDURE",
    "ROUTINE",
    "AGGREGATE",
    "LANGUAGE",
    "TRIGGER",
    "RULE",
    "EXTENSION",
    "CAST",
    "OPERATOR CLASS",
    "OPERATOR FAMILY",
    "OPERATOR",
    "COLLATION",
    "CONVERSION",
    "TEXT SEARCH CONFIGURATION",
    "TEXT SEARCH DICTIONARY",
    "TEXT SEARCH PARSER",
    "TEXT SEARCH TEMPLATE",
    "PUBLICATION",
    "SUBSCRIPTION",
    "SERVER",
    "FOREIGN TABLE",
    "FOREIGN DATA WRAPPER",
    "STATISTICS",
    "CONSTRAINT",
    "DATABASE",
    "ROLE"
  };

  private static final Set<String> ROUTINES =
      Set.of("FUNCTION", "PROCEDURE", "ROUTINE", "AGGREGATE");

  /** The forms of ALTER DATABASE that the grammar reads. */
  private static final String[] DATABASE_ACTIONS = {
    "ROTATE ENCRYPTION",
    "DESTROY ENCRYPTION",
    "ADD NODE",
    "DRAIN NODE",
    "DROP NODE",
    "REPLACE NODE",
    "ADD SHARDS",
    "SPLIT SHARD",
    "MERGE SHARDS",
    "MOVE SHARD",
    "SET",
    "REBALANCE SHARDS"
  };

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
          "ltree",
          "pg_stat_statements",
          "pg_trgm",
          "timescaledb",
          "unaccent");

  private final String sql;
  private final TokenCursor cursor;
  private final List<Mention> mentions = new ArrayList<>();

  private PostgresObjects(String sql) {
    this.sql = sql;
    this.cursor = new TokenCursor(sql);
  }

  /**
   * The statement in a text; null for one that the grammar is to read.
   *
   * @throws ParseError 0A000 for a kind of object that does not exist here
   */
  static @Nullable Statement find(String sql) {
    return new PostgresObjects(sql).statement();
  }

  private @Nullable Statement statement() {
    if (cursor.sees("DO")) {
      return RoutineParser.parse(sql);
    }
    if (cursor.takeAny(StorageProperties.STATEMENTS) instanceof String title) {
      StorageProperties properties = new StorageProperties(sql);
      mentions.addAll(properties.columns());
      return properties.areAllActions() ? unusedProperty(title) : null;
    }
    if (cursor.take("ALTER", "VIEW")) {
      refuseDefaultOfView();
      cursor.reset(0);
    }
    if (cursor.takeAny("ALTER SEQUENCE", "ALTER INDEX") instanceof String title) {
      String name = cursor.writtenName();
      if (cursor.take("ALTER", "COLUMN")) {
        if (cursor.seesInteger()) {
          mentions.add(
              new Mention(
                  Mention.Kind.INDEX_EXPRESSION,
                  Identifiers.folded(name),
                  Long.toString(cursor.integer())));
        }
        return unusedProperty(title);
      }
      return cursor.takeAny(
                  "SET LOGGED",
                  "SET UNLOGGED",
                  "SET TABLESPACE",
                  "ATTACH PARTITION",
                  "SET (",
                  "RESET (")
              == null
          ? null
          : unusedProperty(title);
    }
    if (OwnerParser.parse(cursor) instanceof Statement ownership) {
      return ownership;
    }
    cursor.reset(0);
    String verb = cursor.takeAny("CREATE", "ALTER", "DROP", "COMMENT ON");
    return verb == null ? null : ofObject(verb);
  }

  private void refuseDefaultOfView() {
    cursor.skip("IF", "EXISTS");
    String unused = cursor.writtenName();
    if (cursor.sees("ALTER")) {
      throw ParseError.unsupported(
          cursor.place(),
          "the columns of a view cannot have defaults",
          "set the default on the table");
    }
  }

  private @Nullable Statement ofObject(String verb) {
    cursor.skip("OR", "REPLACE");
    cursor.skip("TRUSTED");
    cursor.skip("PROCEDURAL");
    cursor.skip("EVENT");
    if (cursor.sees("CONSTRAINT", "TRIGGER")) {
      cursor.skip("CONSTRAINT");
    }
    SqlParserPos place = cursor.place();
    String kind = cursor.takeAny(KINDS);
    if (kind == null || isInGrammar(verb, kind)) {
      return null;
    }
    boolean comment = verb.equals("COMMENT ON");
    if (ROUTINES.contains(kind)
        || (kind.equals("OPERATOR CLASS") && !comment && !verb.equals("ALTER"))
        || (kind.equals("TRIGGER") && !comment)) {
      return RoutineParser.parse(sql);
    }
    if (kind.equals("PUBLICATION") && !comment) {
      return PublicationParser.parse(sql);
    }
    String title = verb + " " + kind;
    if (kind.equals("EXTENSION")
        && !verb.equals("ALTER")
        && extension(verb) instanceof Statement found) {
      return found;
    }
    if (comment) {
      return noEffect(title, "comments are not kept for this kind of object");
    }
    boolean conditional = cursor.takeAny("IF EXISTS", "IF NOT EXISTS") != null;
    String name = cursor.writtenName();
    if ((kind.equals("EXTENSION") || kind.equals("LANGUAGE"))
        && BUILT_IN.contains(name.replace("\"", "").toLowerCase(Locale.ROOT))) {
      return noEffect(title, name + " is built in");
    } else if (kind.equals("FOREIGN DATA WRAPPER")
        && name.equals("jdbc")
        && (cursor.atEnd() || cursor.sees(";") || cursor.sees("OWNER", "TO"))) {
      return noEffect(title, name + " is built in");
    } else if (kind.equals("STATISTICS")) {
      return noEffect(title, "the planner uses no extended statistics");
    } else if (verb.equals("DROP") && conditional) {
      return noEffect(title, "there is no " + kind.toLowerCase(Locale.ROOT) + " " + name);
    }
    throw ParseError.unsupported(
        place, title + " is not supported" + (name.isEmpty() ? "" : ": " + name), null);
  }

  /** Null for an extension that is not built in, and for the one that every database has. */
  private @Nullable Statement extension(String verb) {
    int start = cursor.mark();
    var _ = cursor.takeAny("IF EXISTS", "IF NOT EXISTS");
    List<String> names = new ArrayList<>();
    do {
      names.add(cursor.name().toLowerCase(Locale.ROOT));
    } while (verb.equals("DROP") && cursor.take(","));
    names.removeIf(name -> !BUILT_IN.contains(name) || name.equals("plpgsql"));
    String comment = cursor.take("IS") ? Objects.requireNonNullElse(cursor.text(), "") : "";
    cursor.reset(names.isEmpty() ? start : 0);
    return names.isEmpty()
        ? null
        : new ExtensionStatement(
            ExtensionStatement.Action.valueOf(verb.replace(' ', '_')),
            names,
            comment,
            cursor.until(";"));
  }

  private boolean isInGrammar(String verb, String kind) {
    return switch (kind) {
      case "DATABASE" ->
          verb.equals("CREATE")
              || verb.equals("DROP")
              || cursor.takeAny(DATABASE_ACTIONS) != null
              || changesSetting();
      case "ROLE" -> !verb.equals("COMMENT ON");
      case "COLLATION" -> !verb.equals("ALTER");
      case "CONSTRAINT" -> verb.equals("COMMENT ON") && !isOfDomain();
      case "TRIGGER" -> verb.equals("COMMENT ON");
      case "SERVER", "FOREIGN TABLE" -> true;
      default -> false;
    };
  }

  /** Whether {@code database SET setting} or {@code database RESET setting} follows. */
  private boolean changesSetting() {
    int start = cursor.mark();
    String unused = cursor.writtenName();
    boolean changes = cursor.takeAny("SET", "RESET") != null && !cursor.sees("TABLESPACE");
    cursor.reset(start);
    return changes;
  }

  /** Whether {@code name ON DOMAIN domain} follows; a table may be called domain too. */
  private boolean isOfDomain() {
    String name = cursor.seesAnyName() ? cursor.name() : "";
    boolean ofDomain = cursor.take("ON", "DOMAIN") && cursor.seesAnyName() && !cursor.sees("IS");
    if (ofDomain) {
      mentions.add(new Mention(Mention.Kind.DOMAIN_CONSTRAINT, cursor.qualifiedName(), name));
    }
    return ofDomain;
  }

  private Statement unusedProperty(String title) {
    return noEffect(title, "nothing here depends on that property");
  }

  private Statement noEffect(String title, String reason) {
    cursor.reset(0);
    return new NoEffect(new SqlParserPos(1, 1), title, cursor.until(";"), reason, mentions);
  }
}
