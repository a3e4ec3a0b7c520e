package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ForeignSql;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A statement that the binary log has as text. Only the forms listed here count as harmless. */
final class LoggedStatement {
  /** Objects without rows. The comparison of schemas finds changes of their definitions. */
  private static final Set<String> WITHOUT_ROWS =
      Set.of(
          "USER",
          "ROLE",
          "VIEW",
          "TRIGGER",
          "FUNCTION",
          "PROCEDURE",
          "PACKAGE",
          "EVENT",
          "INDEX",
          "SEQUENCE",
          "SERVER",
          "TABLESPACE",
          "INSTANCE");

  private static final Set<String> WITH_ROWS = Set.of("TABLE", "TABLES", "DATABASE", "SCHEMA");

  /** The actions of ALTER TABLE that change neither rows, nor their layout, nor cascades. */
  private static final Pattern HARMLESS_ACTION =
      Pattern.compile(
          """
          ADD ((CONSTRAINT (\\S+ )?)?(UNIQUE|CHECK)|INDEX|KEY|FULLTEXT|SPATIAL|PARTITION) .*\
          |(DROP|RENAME) (INDEX|KEY|CHECK) .*|ALTER .*|(ENABLE|DISABLE) KEYS |FORCE \
          |((AUTO_INCREMENT|COMMENT|ALGORITHM|LOCK|ROW_FORMAT|STATS_\\w+) (= )?\\S+ |ENGINE (= )?INNODB )*\
          """);

  private static final char UNDECODED = '\uFFFD';

  private final List<ForeignSql.Token> tokens;
  private final String currentDatabase;

  /** What a statement does to rows. */
  enum Action {
    NONE,
    TRUNCATE,
    /** It may change or replace the named tables without logging their rows. */
    ALTER,
    /** It drops the named database. */
    DROP_DATABASE,
    /** It changes rows, through views, triggers and functions perhaps in any table. */
    WRITE,
    UNKNOWN
  }

  /** An action with the objects that it names. */
  record Effect(Action action, List<TableName> names) {
    static Effect of(Action action) {
      return new Effect(action, List.of());
    }
  }

  LoggedStatement(String sql, String currentDatabase) {
    List<ForeignSql.Token> all =
        new ForeignSql(ForeignSql.Dialect.MYSQL, "")
            .tokens(sql).stream()
                .filter(token -> token.kind() != ForeignSql.Kind.SPACE && !token.is(";"))
                .toList();
    // MariaDB logs SET STATEMENT ... FOR in front of the statement.
    if (all.size() > 1 && all.get(0).is("SET") && all.get(1).is("STATEMENT")) {
      all = all.stream().dropWhile(token -> !token.is("FOR")).skip(1).toList();
    }
    this.tokens = all;
    this.currentDatabase = currentDatabase;
  }

  /** A keyword or symbol in upper case, {@code ?} for anything quoted, or empty beyond the ends. */
  String word(int index) {
    if (index < 0 || index >= tokens.size()) {
      return "";
    }
    ForeignSql.Token token = tokens.get(index);
    return token.kind() == ForeignSql.Kind.NAME || token.kind() == ForeignSql.Kind.STRING
        ? "?"
        : token.text().toUpperCase(Locale.ROOT);
  }

  /** The tokens from one on, without quotes and in lower case. */
  String textFrom(int index) {
    return SqlText.join(tokens.subList(index, tokens.size()), ForeignSql.Token::text, " ")
        .toLowerCase(Locale.ROOT);
  }

  /** Whether the session's database or any name in the text passes a test. */
  boolean mentions(Predicate<String> database) {
    return database.test(currentDatabase)
        || tokens.stream().map(ForeignSql.Token::text).anyMatch(database);
  }

  Effect effect() {
    Effect effect =
        switch (word(0)) {
          case "", "GRANT", "REVOKE", "FLUSH", "ANALYZE", "OPTIMIZE", "RELEASE" ->
              Effect.of(Action.NONE);
          case "SET" ->
              Effect.of(
                  word(1).equals("PASSWORD") || word(1).equals("DEFAULT")
                      ? Action.NONE
                      : Action.UNKNOWN);
          case "TRUNCATE" ->
              new Effect(Action.TRUNCATE, List.of(name(word(1).equals("TABLE") ? 2 : 1)));
          case "INSERT", "UPDATE", "DELETE", "REPLACE", "SELECT", "WITH", "DO" ->
              Effect.of(Action.WRITE);
          case "CREATE", "ALTER", "DROP", "RENAME", "REPAIR" -> definition();
          default -> Effect.of(Action.UNKNOWN);
        };
    // The text is in the character set of its session.
    return effect.names().stream().anyMatch(name -> name.sql().indexOf(UNDECODED) >= 0)
        ? Effect.of(Action.UNKNOWN)
        : effect;
  }

  private Effect definition() {
    int object =
        positions(word -> WITHOUT_ROWS.contains(word) || WITH_ROWS.contains(word))
            .findFirst()
            .orElse(-1);
    if (!WITH_ROWS.contains(word(object))) {
      return Effect.of(object < 0 ? Action.UNKNOWN : Action.NONE);
    }
    boolean onlyCreates = word(0).equals("CREATE") && !word(2).equals("REPLACE");
    if (!word(object).startsWith("TABLE")) {
      return onlyCreates || word(0).equals("ALTER")
          ? Effect.of(Action.NONE)
          : new Effect(Action.DROP_DATABASE, List.of(name(object + 1)));
    }
    if (positions("SELECT"::equals).findAny().isPresent()) {
      return Effect.of(Action.WRITE);
    }
    if (onlyCreates
        || word(object - 1).equals("TEMPORARY")
        || (word(0).equals("ALTER") && keepsRows(object))) {
      return Effect.of(Action.NONE);
    }
    Set<String> beforeName =
        word(0).equals("ALTER") || word(0).equals("CREATE")
            ? Set.of("TABLE")
            : Set.of("TABLE", "TABLES", ",", "TO");
    return new Effect(
        Action.ALTER, positions(beforeName::contains).mapToObj(i -> name(i + 1)).toList());
  }

  private boolean keepsRows(int table) {
    if (positions("IGNORE"::equals).anyMatch(i -> i < table)) {
      return false;
    }
    int name = afterCondition(table + 1);
    StringBuilder actions = new StringBuilder();
    int depth = 0;
    for (int i = name + (word(name + 1).equals(".") ? 3 : 1); i < tokens.size(); i++) {
      depth += word(i).equals("(") ? 1 : word(i).equals(")") ? -1 : 0;
      actions.append(depth == 0 && word(i).equals(",") ? "\n" : word(i) + " ");
    }
    return actions.toString().lines().allMatch(HARMLESS_ACTION.asMatchPredicate());
  }

  private IntStream positions(Predicate<String> ofWord) {
    return IntStream.range(0, tokens.size()).filter(i -> ofWord.test(word(i)));
  }

  private int afterCondition(int index) {
    return word(index).equals("IF") ? index + 2 : index;
  }

  private TableName name(int index) {
    int at = afterCondition(index);
    if (word(at).equals(".")) {
      return new TableName(currentDatabase, text(at + 1));
    }
    return word(at + 1).equals(".")
        ? new TableName(text(at), text(at + 2))
        : new TableName(currentDatabase, text(at));
  }

  private String text(int index) {
    return index < tokens.size() ? tokens.get(index).text() : "";
  }

  /** The beginning of the statement, without its strings, which could be passwords. */
  @Override
  public String toString() {
    return Table.abbreviate(
        SqlText.join(
            tokens, token -> token.kind() == ForeignSql.Kind.STRING ? "?" : token.text(), " "));
  }
}
