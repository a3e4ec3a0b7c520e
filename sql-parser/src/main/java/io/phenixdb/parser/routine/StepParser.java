package io.phenixdb.parser.routine;

import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Reads the statements of PL/pgSQL that hold no other statements. Confined to one body. */
final class StepParser {
  private static final List<String> LEVELS =
      List.of("EXCEPTION", "WARNING", "NOTICE", "INFO", "LOG", "DEBUG");
  private static final Set<String> RAISE_OPTIONS =
      Set.of(
          "message",
          "detail",
          "hint",
          "errcode",
          "column",
          "constraint",
          "datatype",
          "table",
          "schema");

  private final TokenCursor reader;
  private final List<Sql> statements = new ArrayList<>();

  StepParser(TokenCursor reader) {
    this.reader = reader;
  }

  /** All SQL that was read. */
  List<Sql> statements() {
    return statements;
  }

  /** Counts a statement among those that were read. */
  Sql noted(Sql sql) {
    statements.add(sql);
    return sql;
  }

  /** The expression up to one of some words or signs. */
  Sql expression(String... stops) {
    Sql text = text("an expression", stops);
    return noted(Sql.ofExpression(text.text(), text.line()));
  }

  /** The statement up to one of some words or signs. */
  Sql statement(String... stops) {
    return noted(text("a statement", stops));
  }

  private Sql text(String wanted, String... stops) {
    int line = reader.line();
    String text = reader.until(stops);
    if (text.isEmpty()) {
      throw reader.unexpected(wanted);
    }
    return new Sql(text, line);
  }

  private List<Sql> expressions(String... stops) {
    String[] withComma = Stream.concat(Stream.of(","), Stream.of(stops)).toArray(String[]::new);
    List<Sql> expressions = new ArrayList<>();
    do {
      expressions.add(expression(withComma));
    } while (reader.take(","));
    return expressions;
  }

  /** A query, or {@code EXECUTE text [USING values]}. */
  Step.Source source(String stop) {
    if (!reader.take("EXECUTE")) {
      return Step.Source.of(statement(stop));
    }
    Sql text = expression("using", stop);
    return new Step.Source(text, true, reader.take("USING") ? expressions(stop) : List.of());
  }

  Step.Target target() {
    List<String> names = new ArrayList<>(List.of(reader.variable()));
    while (reader.take(".")) {
      names.add(reader.name());
    }
    return new Step.Target(names);
  }

  List<Step.Target> targets() {
    List<Step.Target> targets = new ArrayList<>();
    do {
      targets.add(target());
    } while (reader.take(","));
    return targets;
  }

  /** The name of a condition, or {@code SQLSTATE 'code'}. */
  String condition() {
    if (!reader.take("SQLSTATE")) {
      return reader.name();
    }
    String code = reader.text();
    if (code == null || !code.matches("[0-9A-Z]{5}")) {
      throw ParseError.syntax(
          reader.place(), "a SQLSTATE has five digits or capital letters", null);
    }
    return code;
  }

  /** Whether an assignment comes next; the name of a variable may be that of a statement. */
  boolean seesAssignment() {
    if (!reader.seesVariable()) {
      return false;
    }
    int mark = reader.mark();
    var unused = target();
    boolean assigns = reader.sees(":=") || reader.sees("=") || reader.sees("[");
    reader.reset(mark);
    return assigns;
  }

  /** An assignment; {@code labeled} tells whether its first name is the label of a block. */
  Step assignment(boolean labeled) {
    List<String> names = target().names();
    List<String> whole = names.subList(0, Math.min(names.size(), labeled ? 3 : 2));
    List<String> path = new ArrayList<>();
    names.stream().skip(whole.size()).forEach(name -> path.add(PartAssignment.fieldText(name)));
    Sql subscript = null;
    while (reader.takeAny("[", ".") instanceof String sign) {
      if (sign.equals(".")) {
        path.add(PartAssignment.fieldText(reader.name()));
        continue;
      }
      Sql first = text("a subscript", "]", ":");
      boolean slice = reader.take(":");
      subscript = slice ? null : noted(Sql.ofExpression(first.text(), first.line()));
      path.add(slice ? PartAssignment.sliceText(first.text(), reader.until("]")) : first.text());
      reader.expect("]");
    }
    expectAssignment();
    Sql value = text("an expression", ";");
    Sql given = noted(Sql.ofExpression(value.text(), value.line()));
    return new Step.Assign(
        new Step.Target(whole),
        path.size() == 1 && subscript != null ? new Step.Element(subscript, given) : null,
        path.isEmpty()
            ? given
            : Sql.ofExpression(PartAssignment.text(whole, value.text(), path), value.line()));
  }

  private void expectAssignment() {
    if (!reader.take("=")) {
      reader.expect(":=");
    }
  }

  /** Any of the statements but an assignment, up to its semicolon. */
  Step step() {
    if (reader.take("RETURN", "QUERY")) {
      return new Step.ReturnQuery(source(";"));
    } else if (reader.take("RETURN", "NEXT")) {
      return new Step.ReturnNext(reader.sees(";") ? null : expression(";"));
    } else if (reader.take("RETURN")) {
      return new Step.Return(reader.sees(";") ? null : expression(";"));
    } else if (reader.take("RAISE")) {
      return raise();
    } else if (reader.take("ASSERT")) {
      return assertion();
    } else if (reader.take("PERFORM")) {
      return new Step.Run(Step.Source.of(expression(";")), List.of(), false, true);
    } else if (reader.take("EXECUTE")) {
      return execute();
    } else if (reader.sees("CALL")) {
      return new Step.Call(statement(";"));
    } else if (reader.take("GET")) {
      return diagnostics();
    } else if (reader.take("OPEN")) {
      return open();
    } else if (reader.sees("FETCH") || reader.sees("MOVE")) {
      return fetch(reader.word().equals("fetch"));
    } else if (reader.take("CLOSE")) {
      return new Step.Close(reader.variable());
    } else if (!reader.sees("ROLLBACK", "TO")
        && reader.takeAny("COMMIT", "ROLLBACK") instanceof String end) {
      // A routine cannot set the modes of its transaction, so the next one has the same anyway.
      var _ = reader.takeAny("AND CHAIN", "AND NO CHAIN");
      return new Step.EndTransaction(end.equals("COMMIT"));
    }
    return sql();
  }

  /** A statement of SQL, with INTO taken out of it. */
  private Step sql() {
    int line = reader.line();
    StringBuilder text = new StringBuilder(reader.until("into", ";"));
    List<Step.Target> into = List.of();
    boolean strict = false;
    while (reader.sees("INTO")) {
      boolean ofTable = reader.follows("INSERT") || reader.follows("MERGE");
      reader.expect("INTO");
      if (ofTable) {
        text.append(" INTO");
      } else {
        strict = reader.take("STRICT");
        into = targets();
      }
      text.append(' ').append(reader.until("into", ";"));
    }
    if (text.isEmpty()) {
      throw reader.unexpected("a statement");
    }
    return new Step.Run(Step.Source.of(noted(new Sql(text.toString(), line))), into, strict, false);
  }

  private Step execute() {
    Sql text = expression("into", "using", ";");
    List<Sql> using = List.of();
    List<Step.Target> into = List.of();
    boolean strict = false;
    while (!reader.sees(";")) {
      if (reader.take("USING")) {
        using = expressions("into", ";");
      } else {
        reader.expect("INTO");
        strict = reader.take("STRICT");
        into = targets();
      }
    }
    return new Step.Run(new Step.Source(text, true, using), into, strict, true);
  }

  private Step raise() {
    String level = LEVELS.stream().filter(reader::take).findFirst().orElse("EXCEPTION");
    String condition = null;
    List<Sql> values = List.of();
    if (reader.seesAnyName() && !reader.sees("USING")) {
      condition = condition();
    } else if (!reader.sees("USING") && !reader.sees(";")) {
      values = formatAndValues();
    }
    Map<String, Sql> options = new LinkedHashMap<>();
    for (boolean more = reader.take("USING"); more; more = reader.take(",")) {
      if (RAISE_OPTIONS.stream().noneMatch(reader::sees)) {
        throw reader.unexpected("MESSAGE, DETAIL, HINT, ERRCODE or another option of RAISE");
      }
      String option = reader.word();
      expectAssignment();
      options.put(option, expression(",", ";"));
    }
    return values.isEmpty()
        ? new Step.Raise(level, condition, null, values, options)
        : new Step.Raise(level, null, values.getFirst(), values.subList(1, values.size()), options);
  }

  private List<Sql> formatAndValues() {
    SqlParserPos place = reader.place();
    List<Sql> all = expressions("using", ";");
    long wanted = all.getFirst().text().replace("%%", "").chars().filter(c -> c == '%').count();
    if (wanted != all.size() - 1) {
      throw ParseError.syntax(
          place,
          "RAISE has "
              + (wanted < all.size() ? "more" : "fewer")
              + " values than its message has %",
          null);
    }
    return all;
  }

  private Step assertion() {
    Sql condition = expression(",", ";");
    Sql message =
        reader.take(",")
            ? expression(";")
            : Sql.ofExpression("'assertion failed'", condition.line());
    Step failure =
        new Step.Raise("EXCEPTION", "assert_failure", null, List.of(), Map.of("message", message));
    return new Step.If(condition, List.of(), List.of(failure));
  }

  private Step diagnostics() {
    reader.skip("CURRENT");
    boolean stacked = reader.take("STACKED");
    reader.expect("DIAGNOSTICS");
    List<Step> items = new ArrayList<>();
    do {
      Step.Target target = target();
      expectAssignment();
      items.add(new Step.Diagnostics(target, reader.word(), stacked));
    } while (reader.take(","));
    return Block.of(items);
  }

  /** What follows OPEN. */
  Step.Open open() {
    String cursor = reader.variable();
    if (reader.takeAny("FOR", "SCROLL FOR", "NO SCROLL FOR") instanceof String kind) {
      return new Step.Open(cursor, List.of(), source(";"), !kind.startsWith("NO"));
    }
    List<Step.Argument> arguments = new ArrayList<>();
    if (reader.take("(")) {
      do {
        arguments.add(argument());
      } while (reader.take(","));
      reader.expect(")");
    }
    return new Step.Open(cursor, arguments, null, true);
  }

  private Step.Argument argument() {
    int mark = reader.mark();
    String name = reader.seesAnyName() ? reader.name() : null;
    if (name == null || reader.takeAny(":=", "=>") == null) {
      name = null;
      reader.reset(mark);
    }
    return new Step.Argument(name, expression(",", ")"));
  }

  private Step fetch(boolean returns) {
    int line = reader.line();
    boolean absolute = reader.sees("FIRST") || reader.sees("LAST") || reader.sees("ABSOLUTE");
    String count = "1";
    if (reader.take("PRIOR") || reader.take("LAST")) {
      count = "-1";
    } else if (reader.take("ABSOLUTE") || reader.take("RELATIVE")) {
      count = reader.until("from", "in");
    } else if (reader.sees("FORWARD") || reader.sees("BACKWARD")) {
      String sign = reader.word().equals("forward") ? "(" : "-(";
      String rows =
          reader.take("ALL") ? Integer.toString(Integer.MAX_VALUE) : reader.until("from", "in");
      count = sign + (rows.isEmpty() ? "1" : rows) + ")";
    } else if (!reader.take("NEXT")) {
      reader.skip("FIRST");
    }
    if (!reader.take("FROM")) {
      reader.skip("IN");
    }
    String cursor = reader.variable();
    if (returns) {
      reader.expect("INTO");
    }
    return new Step.Fetch(
        cursor, absolute, noted(Sql.ofExpression(count, line)), returns ? targets() : List.of());
  }
}
