package io.phenixdb.parser.replication;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.replication.PublicationStatement.Action;
import io.phenixdb.parser.replication.PublicationStatement.Option;
import io.phenixdb.parser.replication.PublicationStatement.Table;
import io.phenixdb.parser.text.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Parses CREATE, ALTER and DROP PUBLICATION, except for OWNER TO. */
public final class PublicationParser {
  private final TokenCursor cursor;

  private PublicationParser(String sql) {
    this.cursor = new TokenCursor(sql);
  }

  /** The statement in a text. */
  public static PublicationStatement parse(String sql) {
    return new PublicationParser(sql).statement();
  }

  private PublicationStatement statement() {
    String verb = oneOf("CREATE", "ALTER", "DROP");
    cursor.expect("PUBLICATION");
    Action action =
        switch (verb) {
          case "CREATE" -> create(name());
          case "ALTER" -> alter(name());
          default -> drop();
        };
    cursor.skip(";");
    if (!cursor.atEnd()) {
      throw cursor.unexpected("the end of the statement");
    }
    cursor.reset(0);
    return new PublicationStatement(verb, action, cursor.until(";"));
  }

  private Action create(SqlIdentifier name) {
    boolean all = cursor.take("FOR", "ALL", "TABLES");
    List<Table> tables = !all && cursor.take("FOR") ? tables() : List.of();
    return new PublicationStatement.Create(
        name, all, tables, cursor.take("WITH") ? options() : List.of());
  }

  private Action alter(SqlIdentifier name) {
    if (cursor.take("RENAME", "TO")) {
      return new PublicationStatement.Rename(name, cursor.name());
    }
    PublicationStatement.Verb verb = PublicationStatement.Verb.valueOf(oneOf("ADD", "SET", "DROP"));
    return verb == PublicationStatement.Verb.SET && cursor.sees("(")
        ? new PublicationStatement.SetOptions(name, options())
        : new PublicationStatement.ChangeTables(name, verb, tables());
  }

  private Action drop() {
    boolean ifExists = cursor.take("IF", "EXISTS");
    List<SqlIdentifier> names = new ArrayList<>();
    do {
      names.add(name());
    } while (cursor.take(","));
    var _ = cursor.takeAny("CASCADE", "RESTRICT");
    return new PublicationStatement.Drop(names, ifExists);
  }

  private List<Table> tables() {
    List<Table> tables = new ArrayList<>();
    do {
      refuse(
          cursor.sees("TABLES", "IN"),
          "TABLES IN SCHEMA",
          "list the tables, or write FOR ALL TABLES");
      if (!cursor.take("TABLE") && tables.isEmpty()) {
        throw cursor.unexpected("TABLE");
      }
      boolean only = cursor.take("ONLY");
      SqlParserPos place = cursor.place();
      tables.add(new Table(new SqlIdentifier(cursor.qualifiedName(), place), only));
      cursor.skip("*");
      refuse(cursor.sees("("), "a column list", "publish all columns");
      refuse(cursor.sees("WHERE"), "a row filter", "publish all rows");
    } while (cursor.take(","));
    return tables;
  }

  private void refuse(boolean found, String what, String remedy) {
    if (found) {
      throw ParseError.unsupported(
          cursor.place(), what + " is not supported in a publication", remedy);
    }
  }

  private List<Option> options() {
    List<Option> options = new ArrayList<>();
    cursor.expect("(");
    do {
      options.add(new Option(name(), cursor.take("=") ? value() : null));
    } while (cursor.take(","));
    cursor.expect(")");
    return options;
  }

  private String value() {
    if (cursor.text() instanceof String text) {
      return text;
    }
    return cursor.seesInteger() ? Long.toString(cursor.integer()) : cursor.name();
  }

  private SqlIdentifier name() {
    SqlParserPos place = cursor.place();
    return new SqlIdentifier(cursor.name(), place);
  }

  private String oneOf(String... words) {
    if (cursor.takeAny(words) instanceof String word) {
      return word;
    }
    throw cursor.unexpected(String.join(" or ", words));
  }
}
