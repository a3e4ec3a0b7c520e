package io.phenixdb.parser.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.routine.CreateFunction.Parameter;
import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.parser.tree.Identifiers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Reads the parameters and clauses of functions and procedures. Confined to one statement. */
final class FunctionParser {
  /** Second words of types, so that the first one is no name of a parameter. */
  private static final Set<String> OF_TYPES =
      Set.of("precision", "varying", "with", "without", "array", "day", "year", "%");

  /** What the clauses begin with, and so ends the one before. */
  private static final String[] CLAUSES = {
    "as",
    "language",
    "immutable",
    "stable",
    "volatile",
    "strict",
    "called",
    "returns",
    "return",
    "begin",
    "security",
    "external",
    "parallel",
    "cost",
    "rows",
    "set",
    "reset",
    "not",
    "leakproof",
    "support",
    ";"
  };

  private final TokenCursor reader;
  private final List<Parameter> columns = new ArrayList<>();
  private final Map<String, Optional<String>> settings = new LinkedHashMap<>();
  private @Nullable String result;
  private boolean rows;
  private boolean standardBody;
  private boolean ofTriggers;
  private @Nullable String volatility;
  private @Nullable Boolean strict;
  private @Nullable Boolean definer;
  private String language = "sql";
  private @Nullable String body;

  FunctionParser(TokenCursor reader) {
    this.reader = reader;
  }

  /** What follows CREATE FUNCTION or CREATE PROCEDURE. */
  CreateFunction.Clauses create(boolean replace, boolean procedure) {
    List<String> name = reader.qualifiedName();
    List<Parameter> parameters = parameters();
    SqlParserPos place = reader.place();
    while (!reader.atEnd() && !reader.sees(";")) {
      clause();
    }
    boolean outputs =
        parameters.stream()
            .anyMatch(each -> "OUT".equals(each.mode()) || "INOUT".equals(each.mode()));
    if (procedure && !outputs) {
      result = "void";
    }
    if (body == null) {
      throw ParseError.syntax(place, "the function has no body", "write AS $$ ... $$");
    }
    if (result == null && !outputs && columns.isEmpty() && !ofTriggers) {
      throw ParseError.syntax(place, "the function does not say what it returns", null);
    }
    return new CreateFunction.Clauses(
        name,
        replace,
        parameters,
        result,
        columns,
        rows,
        procedure,
        isProcedural(language, place),
        body,
        standardBody,
        traits());
  }

  /** Whether a language is PL/pgSQL; 0A000 unless it is that or SQL. */
  static boolean isProcedural(String language, SqlParserPos place) {
    if (!language.equals("sql") && !language.equals("plpgsql")) {
      throw ParseError.unsupported(
          place, "functions in " + language + " are not supported", "write it in SQL or PL/pgSQL");
    }
    return language.equals("plpgsql");
  }

  /** The clauses of ALTER FUNCTION. */
  CreateFunction.Traits changes() {
    do {
      trait();
    } while (!reader.atEnd() && !reader.sees(";"));
    return traits();
  }

  private CreateFunction.Traits traits() {
    return new CreateFunction.Traits(volatility, strict, definer, settings);
  }

  /** A name, with the types of its inputs where parentheses follow. */
  RoutineName signature() {
    SqlParserPos place = reader.place();
    List<String> names = reader.qualifiedName();
    return new RoutineName(names, reader.sees("(") ? parameters() : null, place);
  }

  /** Parameters in parentheses. */
  List<Parameter> parameters() {
    List<Parameter> parameters = new ArrayList<>();
    reader.expect("(");
    reader.skip("*"); // An aggregate without parameters.
    for (boolean more = !reader.sees(")"); more; more = reader.take(",")) {
      parameters.add(parameter());
    }
    reader.expect(")");
    return parameters;
  }

  /** {@code [mode] [name] [mode] type [DEFAULT value]}. */
  private Parameter parameter() {
    String mode = mode();
    int mark = reader.mark();
    String name = reader.name();
    boolean isType =
        Stream.concat(Stream.of(".", "(", "[", ",", ")", "default", "="), OF_TYPES.stream())
            .anyMatch(reader::sees);
    if (isType) {
      reader.reset(mark);
    }
    mode = mode == null ? mode() : mode;
    String type = reader.until(",", ")", "default", "=");
    String value = reader.take("DEFAULT") || reader.take("=") ? reader.until(",", ")") : null;
    return new Parameter(isType ? "" : name, type, value, mode);
  }

  private @Nullable String mode() {
    if (reader.take("IN", "OUT")) {
      return "INOUT";
    }
    reader.skip("IN");
    return Stream.of("OUT", "INOUT", "VARIADIC").filter(reader::take).findFirst().orElse(null);
  }

  private void clause() {
    if (!reader.sees("RETURNS", "NULL") && reader.take("RETURNS")) {
      returns();
    } else if (reader.take("LANGUAGE")) {
      language = language(reader);
    } else if (reader.take("AS")) {
      body = reader.text();
      if (body == null || reader.sees(",")) {
        throw reader.unexpected("the body as a text, between $$ and $$");
      }
    } else if (reader.take("RETURN")) {
      standardBody = true;
      body = "SELECT " + reader.until(";");
    } else if (reader.take("BEGIN", "ATOMIC")) {
      standardBody = true;
      body = reader.until("end");
      body = body.endsWith(";") ? body.substring(0, body.length() - 1) : body;
      reader.expect("END");
    } else {
      trait();
    }
  }

  /** The name behind LANGUAGE. */
  static String language(TokenCursor reader) {
    String quoted = reader.text();
    return quoted == null ? reader.name() : quoted.toLowerCase(Locale.ROOT);
  }

  private void trait() {
    reader.skip("EXTERNAL");
    if (reader.take("RETURNS", "NULL", "ON", "NULL", "INPUT") || reader.take("STRICT")) {
      strict = true;
    } else if (reader.take("CALLED", "ON", "NULL", "INPUT")) {
      strict = false;
    } else if (reader.take("SECURITY", "DEFINER") || reader.take("SECURITY", "INVOKER")) {
      definer = reader.follows("DEFINER");
    } else if (Stream.of("IMMUTABLE", "STABLE", "VOLATILE").anyMatch(reader::sees)) {
      volatility = reader.word().toUpperCase(Locale.ROOT);
    } else if (reader.take("SET")) {
      setting();
    } else if (reader.take("RESET")) {
      settings.put(String.join(".", reader.qualifiedName()), Optional.empty());
    } else if (Stream.of("PARALLEL", "COST", "ROWS", "SUPPORT").anyMatch(reader::take)) {
      String unused = reader.until(CLAUSES); // These are hints to PostgreSQL's planner.
    } else if (!reader.take("LEAKPROOF") && !reader.take("NOT", "LEAKPROOF")) {
      throw reader.unexpected("LANGUAGE, AS or another clause of a function");
    }
  }

  private void setting() {
    String name =
        reader.take("TIME", "ZONE") ? "timezone" : String.join(".", reader.qualifiedName());
    if (reader.sees("FROM", "CURRENT")) {
      throw ParseError.unsupported(
          reader.place(), "SET FROM CURRENT is not supported", "write the value");
    }
    reader.skip("=");
    reader.skip("TO");
    if (reader.take("DEFAULT")) {
      settings.put(name, Optional.empty());
      return;
    }
    List<String> values = new ArrayList<>();
    do {
      String text = reader.text();
      if (text == null) {
        text = reader.seesAnyName() ? reader.name() : reader.until(CLAUSES);
      }
      values.add(name.equals("search_path") && !text.isEmpty() ? Identifiers.text(text) : text);
    } while (reader.take(","));
    settings.put(name.toLowerCase(Locale.ROOT), Optional.of(String.join(", ", values)));
  }

  private void returns() {
    if (reader.take("TABLE")) {
      rows = true;
      columns.addAll(parameters());
      return;
    }
    rows = reader.take("SETOF");
    ofTriggers = reader.take("TRIGGER");
    if (!ofTriggers) {
      result =
          reader.take("VOID") ? "void" : reader.take("RECORD") ? "record" : reader.until(CLAUSES);
    }
  }
}
