package io.phenixdb.parser.routine;

import io.phenixdb.parser.access.AlterOwner;
import io.phenixdb.parser.access.GrantTarget;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Reads the statements that define functions, procedures and triggers, and DO. Confined to one
 * statement.
 */
public final class RoutineParser {
  private final String text;
  private final TokenCursor reader;

  private RoutineParser(String text) {
    this.text = text;
    this.reader = new TokenCursor(text);
  }

  /** The statement in a text that is one of these. */
  public static Statement parse(String text) {
    RoutineParser parser = new RoutineParser(text);
    SqlParserPos start = parser.reader.place();
    Statement statement = parser.statement(start);
    parser.reader.skip(";");
    if (!parser.reader.atEnd()) {
      throw parser.reader.unexpected("the end of the statement");
    }
    return statement;
  }

  private Statement statement(SqlParserPos start) {
    if (reader.take("CREATE", "OPERATOR", "CLASS")) {
      return new RoutineStatement(start, "CREATE OPERATOR CLASS", HashClasses.create(reader), text);
    }
    if (reader.take("DROP", "OPERATOR", "CLASS")) {
      return new RoutineStatement(start, "DROP OPERATOR CLASS", HashClasses.drop(reader), text);
    }
    if (reader.take("CREATE")) {
      return create(start);
    }
    if (reader.take("DO")) {
      return new RoutineStatement(start, "DO", anonymous(), text);
    }
    if (reader.take("COMMENT", "ON")) {
      String unused = reader.word();
      RoutineName name = new FunctionParser(reader).signature();
      reader.expect("IS");
      return new RoutineStatement(
          start,
          "COMMENT",
          new RoutineStatement.Comment(name, reader.take("NULL") ? null : literal()),
          text);
    }
    boolean drop = reader.word().equals("drop");
    String kind = reader.word().toUpperCase(Locale.ROOT);
    String title = (drop ? "DROP " : "ALTER ") + kind;
    if (kind.equals("TRIGGER")) {
      return new RoutineStatement(start, title, ofTrigger(drop), text);
    }
    if (drop) {
      return new RoutineStatement(start, title, drop(), text);
    }
    RoutineName name = new FunctionParser(reader).signature();
    if (reader.take("OWNER", "TO")) {
      return new AlterOwner(
          start, GrantTarget.FUNCTION, kind, name, new SqlIdentifier(reader.name(), start));
    }
    return new RoutineStatement(start, title, alter(name), text);
  }

  private String literal() {
    String literal = reader.text();
    if (literal == null) {
      throw reader.unexpected("a text");
    }
    return literal;
  }

  private RoutineStatement.Action anonymous() {
    SqlParserPos place = reader.place();
    String language = reader.take("LANGUAGE") ? FunctionParser.language(reader) : "plpgsql";
    String body = literal();
    if (!FunctionParser.isProcedural(
        reader.take("LANGUAGE") ? FunctionParser.language(reader) : language, place)) {
      throw ParseError.unsupported(place, "DO runs PL/pgSQL only", null);
    }
    return new RoutineStatement.Do(body);
  }

  private Statement create(SqlParserPos start) {
    boolean replace = reader.take("OR", "REPLACE");
    boolean constraint = reader.take("CONSTRAINT");
    if (reader.take("TRIGGER")) {
      return trigger(start, replace, constraint);
    }
    if (reader.take("AGGREGATE")) {
      return CreateAggregate.read(start, replace, reader, text);
    }
    boolean procedure = reader.take("PROCEDURE");
    if (!procedure) {
      reader.expect("FUNCTION");
    }
    return new CreateFunction(start, new FunctionParser(reader).create(replace, procedure), text);
  }

  private RoutineStatement.Action drop() {
    boolean ifExists = reader.take("IF", "EXISTS");
    List<RoutineName> names = new ArrayList<>();
    do {
      names.add(new FunctionParser(reader).signature());
    } while (reader.take(","));
    reader.skip("RESTRICT");
    return new RoutineStatement.Drop(names, ifExists, reader.take("CASCADE"));
  }

  private RoutineStatement.Action alter(RoutineName name) {
    if (reader.take("RENAME", "TO")) {
      String newName = reader.name();
      HashClasses.requireSameKind(name, newName);
      return new RoutineStatement.Rename(name, null, newName);
    }
    return reader.take("SET", "SCHEMA")
        ? new RoutineStatement.Rename(name, reader.name(), null)
        : new RoutineStatement.Alter(name, new FunctionParser(reader).changes());
  }

  private RoutineStatement.Action ofTrigger(boolean drop) {
    boolean ifExists = drop && reader.take("IF", "EXISTS");
    String name = reader.name();
    reader.expect("ON");
    List<String> table = reader.qualifiedName();
    if (!drop) {
      reader.expect("RENAME", "TO");
      return new RoutineStatement.RenameTrigger(name, table, reader.name());
    }
    reader.skip("CASCADE");
    reader.skip("RESTRICT");
    return new RoutineStatement.DropTrigger(name, table, ifExists);
  }

  private CreateTrigger.Options options(boolean constraint) {
    List<String> from = reader.take("FROM") ? reader.qualifiedName() : List.of();
    reader.skip("NOT", "DEFERRABLE");
    boolean deferrable = reader.take("DEFERRABLE");
    boolean deferred = reader.take("INITIALLY", "DEFERRED");
    reader.skip("INITIALLY", "IMMEDIATE");
    String oldTable = null;
    String newTable = null;
    reader.skip("REFERENCING");
    while (reader.sees("OLD", "TABLE") || reader.sees("NEW", "TABLE")) {
      boolean old = reader.word().equals("old");
      reader.expect("TABLE");
      reader.skip("AS");
      if (old) {
        oldTable = reader.name();
      } else {
        newTable = reader.name();
      }
    }
    return new CreateTrigger.Options(
        oldTable, newTable, deferrable || deferred, deferred, constraint ? from : null);
  }

  private Statement trigger(SqlParserPos start, boolean replace, boolean constraint) {
    String name = reader.name();
    boolean instead = reader.take("INSTEAD", "OF");
    boolean before = instead || reader.take("BEFORE");
    if (!before && !reader.take("AFTER")) {
      throw reader.unexpected("BEFORE, AFTER or INSTEAD OF");
    }
    List<String> events = new ArrayList<>();
    List<String> columns = new ArrayList<>();
    do {
      if (events.stream().anyMatch(reader::sees)) {
        throw reader.unexpected("another event");
      }
      events.add(event(columns));
    } while (reader.take("OR"));
    reader.expect("ON");
    List<String> table = reader.qualifiedName();
    CreateTrigger.Options options = options(constraint);
    boolean eachRow = false;
    if (reader.take("FOR")) {
      boolean unused = reader.take("EACH");
      eachRow = reader.take("ROW");
      if (!eachRow) {
        reader.expect("STATEMENT");
      }
    }
    String condition = null;
    if (reader.take("WHEN")) {
      reader.expect("(");
      condition = reader.until(")");
      reader.expect(")");
    }
    reader.expect("EXECUTE");
    if (!reader.take("FUNCTION")) {
      reader.expect("PROCEDURE");
    }
    List<String> function = reader.qualifiedName();
    return new CreateTrigger(
        start,
        new CreateTrigger.Clauses(
            name,
            replace,
            before,
            instead,
            events,
            columns,
            table,
            eachRow,
            condition,
            function,
            arguments(),
            options),
        text);
  }

  private String event(List<String> columns) {
    String event = reader.word().toUpperCase(Locale.ROOT);
    switch (event) {
      case "INSERT", "DELETE", "TRUNCATE" -> {}
      case "UPDATE" -> {
        if (reader.take("OF")) {
          do {
            columns.add(reader.name());
          } while (reader.take(","));
        }
      }
      default ->
          throw ParseError.unsupported(
              reader.place(), "triggers for " + event + " are not supported", null);
    }
    return event;
  }

  /** What a trigger hands to its function: texts. */
  private List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    reader.expect("(");
    while (!reader.take(")")) {
      @Nullable String argument = reader.text();
      arguments.add(argument == null ? folded(reader.until(",", ")")) : argument);
      boolean unused = reader.take(",");
    }
    return arguments;
  }

  /** An argument that is one name is read as names are. */
  private static String folded(String argument) {
    TokenCursor tokens = new TokenCursor(argument);
    return tokens.seesAnyName() && tokens.name() instanceof String name && tokens.atEnd()
        ? name
        : argument;
  }
}
