package io.phenixdb.parser.routine;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.TokenCursor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;

/** Reads the blocks, conditions and loops of PL/pgSQL. Confined to one body. */
final class BlockParser {
  private static final int MAX_DEPTH = 100;

  /** Holds the value that CASE compares; no statement can declare it without quotes. */
  private static final String CASE_SUBJECT = "case subject";

  private final TokenCursor reader;
  private final StepParser simple;
  private final Set<String> cursors = new HashSet<>();
  private final Map<Step, Integer> lines = new IdentityHashMap<>();

  /** The blocks and loops around the statement that is being read, innermost first. */
  private final Deque<Enclosing> enclosing = new ArrayDeque<>();

  private int depth;

  private record Enclosing(String label, boolean loop) {}

  BlockParser(String body) {
    this.reader = new TokenCursor(TriggerArguments.shifted(body));
    this.simple = new StepParser(reader);
  }

  Body body() {
    VariableConflict conflict = VariableConflict.ERROR;
    while (reader.take("#")) {
      if (reader.take("VARIABLE_CONFLICT")) {
        conflict = variableConflict();
      } else {
        // The other options, print_strict_params and dump, only add diagnostics.
        var unusedOption = reader.word();
        var unusedValue = reader.word();
      }
    }
    Block block = block(label());
    reader.skip(";");
    if (!reader.atEnd()) {
      throw reader.unexpected("the end of the body");
    }
    return new Body(block, conflict, simple.statements(), lines);
  }

  private VariableConflict variableConflict() {
    for (VariableConflict conflict : VariableConflict.values()) {
      if (reader.take(conflict.name())) {
        return conflict;
      }
    }
    throw reader.unexpected("error, use_variable or use_column");
  }

  private String label() {
    if (!reader.take("<<")) {
      return "";
    }
    String label = reader.name();
    reader.expect(">>");
    return label;
  }

  private Block block(String label) {
    List<Block.Declaration> declarations = new ArrayList<>();
    if (reader.take("DECLARE")) {
      while (!reader.sees("BEGIN")) {
        if (!reader.take("DECLARE")) {
          declarations.add(declaration());
          reader.expect(";");
        }
      }
    }
    reader.expect("BEGIN");
    enclosing.push(new Enclosing(label, false));
    List<Step> steps = steps("EXCEPTION", "END");
    List<Block.Handler> handlers = new ArrayList<>();
    if (reader.take("EXCEPTION")) {
      do {
        handlers.add(handler());
      } while (reader.sees("WHEN"));
    }
    enclosing.pop();
    reader.expect("END");
    endLabel(label);
    return new Block(label, declarations, steps, handlers);
  }

  private void endLabel(String label) {
    SqlParserPos place = reader.place();
    if (!reader.atEnd() && !reader.sees(";") && !reader.name().equals(label)) {
      throw ParseError.syntax(place, "the label after END is not that of its block", null);
    }
  }

  private Block.Declaration declaration() {
    String name = reader.name();
    if (reader.take("ALIAS", "FOR")) {
      return new Block.Alias(name, reader.variable());
    }
    if (reader.takeAny("CURSOR", "SCROLL CURSOR", "NO SCROLL CURSOR") instanceof String kind) {
      return cursor(name, !kind.startsWith("NO"));
    }
    boolean constant = reader.take("CONSTANT");
    String type = reader.until(":=", "=", "default", "not", ";");
    if (type.isEmpty()) {
      throw reader.unexpected("a type");
    }
    boolean notNull = reader.take("NOT", "NULL");
    boolean given = reader.take(":=") || reader.take("=") || reader.take("DEFAULT");
    return new Block.Variable(name, type, constant, notNull, given ? simple.expression(";") : null);
  }

  private Block.Cursor cursor(String name, boolean scrolls) {
    List<Block.Variable> parameters = new ArrayList<>();
    if (reader.take("(")) {
      do {
        parameters.add(
            new Block.Variable(reader.name(), reader.until(",", ")"), false, false, null));
      } while (reader.take(","));
      reader.expect(")");
    }
    if (!reader.take("IS")) {
      reader.expect("FOR");
    }
    cursors.add(name);
    return new Block.Cursor(name, parameters, simple.statement(";"), scrolls);
  }

  private Block.Handler handler() {
    reader.expect("WHEN");
    List<String> conditions = new ArrayList<>();
    do {
      conditions.add(simple.condition());
    } while (reader.take("OR"));
    reader.expect("THEN");
    return new Block.Handler(conditions, steps("WHEN", "END"));
  }

  private List<Step> steps(String... ends) {
    if (++depth > MAX_DEPTH) {
      throw ParseError.of(
          ParseError.TOO_COMPLEX,
          ParseError.Place.of(reader.place()),
          "the body is nested deeper than " + MAX_DEPTH + " levels",
          null);
    }
    List<Step> steps = new ArrayList<>();
    while (Arrays.stream(ends).noneMatch(reader::sees)) {
      int line = reader.line();
      if (!reader.take("NULL")) {
        steps.add(step());
        place(steps.getLast(), line);
      }
      reader.expect(";");
    }
    depth--;
    return List.copyOf(steps);
  }

  /** Notes the line of a step, which is also that of the steps that it was translated into. */
  private void place(Step step, int line) {
    boolean fresh = lines.putIfAbsent(step, line) == null;
    if (fresh && step instanceof Block block) {
      block.steps().forEach(part -> place(part, line));
    } else if (fresh && step instanceof Step.If choice) {
      choice.otherwise().forEach(part -> place(part, line));
    }
  }

  private Step step() {
    String label = label();
    if (reader.sees("DECLARE") || reader.sees("BEGIN")) {
      return block(label);
    } else if (simple.seesAssignment()) {
      return simple.assignment(enclosing.stream().map(Enclosing::label).anyMatch(reader::seesName));
    } else if (reader.sees("LOOP")) {
      return new Step.While(label, null, loop(label));
    } else if (reader.take("WHILE")) {
      return new Step.While(label, simple.expression("loop"), loop(label));
    } else if (reader.take("FOR")) {
      return forLoop(label);
    } else if (reader.take("FOREACH")) {
      List<Step.Target> targets = simple.targets();
      int slice = reader.take("SLICE") ? reader.smallNumber() : 0;
      reader.expect("IN", "ARRAY");
      return new Step.ForEach(label, targets, slice, simple.expression("loop"), loop(label));
    } else if (reader.take("IF")) {
      Step choice = choice();
      reader.expect("END", "IF");
      return choice;
    } else if (reader.take("CASE")) {
      return cases();
    }
    return reader.sees("EXIT") || reader.sees("CONTINUE") ? jump() : simple.step();
  }

  private List<Step> loop(String label) {
    reader.expect("LOOP");
    enclosing.push(new Enclosing(label, true));
    List<Step> body = steps("END");
    enclosing.pop();
    reader.expect("END", "LOOP");
    endLabel(label);
    return body;
  }

  private Step forLoop(String label) {
    List<Step.Target> targets = simple.targets();
    String variable = targets.getFirst().names().getLast();
    reader.expect("IN");
    if (reader.sees("EXECUTE")) {
      return new Step.ForRows(label, targets, simple.source("loop"), loop(label));
    }
    if (cursors.stream().anyMatch(reader::seesName)) {
      return new Step.ForCursor(label, variable, simple.open(), loop(label));
    }
    boolean reverse = reader.take("REVERSE");
    int mark = reader.mark();
    boolean range = !reader.until("..", "loop").isEmpty() && reader.sees("..");
    reader.reset(mark);
    if (!range) {
      return new Step.ForRows(label, targets, simple.source("loop"), loop(label));
    }
    Sql from = simple.expression("..");
    reader.expect("..");
    Sql to = simple.expression("by", "loop");
    Sql step = reader.take("BY") ? simple.expression("loop") : null;
    return new Step.ForRange(label, variable, reverse, from, to, step, loop(label));
  }

  private Step choice() {
    Sql condition = simple.expression("then");
    reader.expect("THEN");
    List<Step> steps = steps("ELSIF", "ELSEIF", "ELSE", "END");
    if (reader.take("ELSIF") || reader.take("ELSEIF")) {
      return new Step.If(condition, steps, List.of(choice()));
    }
    return new Step.If(condition, steps, reader.take("ELSE") ? steps("END") : List.of());
  }

  /** CASE becomes a chain of IFs; its subject is computed once, into a variable. */
  private Step cases() {
    if (reader.sees("WHEN")) {
      return Block.of(branches(false));
    }
    int line = reader.line();
    Sql subject = simple.noted(Sql.ofExpression("ROW((" + reader.until("when") + "\n))", line));
    List<Step> steps = new ArrayList<>();
    steps.add(new Step.Assign(new Step.Target(List.of(CASE_SUBJECT)), null, subject));
    steps.addAll(branches(true));
    return new Block(
        "",
        List.of(new Block.Variable(CASE_SUBJECT, "record", false, false, null)),
        steps,
        List.of());
  }

  private List<Step> branches(boolean compares) {
    int line = reader.line();
    if (reader.take("WHEN")) {
      String test = reader.until("then");
      reader.expect("THEN");
      Sql condition =
          simple.noted(
              Sql.ofExpression(
                  compares ? '"' + CASE_SUBJECT + "\".f1 IN (" + test + ")" : test, line));
      return List.of(new Step.If(condition, steps("WHEN", "ELSE", "END"), branches(compares)));
    }
    List<Step> otherwise =
        reader.take("ELSE")
            ? steps("END")
            : List.of(
                new Step.Raise(
                    "EXCEPTION",
                    "case_not_found",
                    Sql.ofExpression("'case not found'", line),
                    List.of(),
                    Map.of()));
    reader.expect("END", "CASE");
    return otherwise;
  }

  private Step jump() {
    SqlParserPos place = reader.place();
    boolean again = reader.word().equals("continue");
    String label = reader.sees(";") || reader.sees("WHEN") ? "" : reader.name();
    boolean enclosed =
        enclosing.stream()
            .anyMatch(each ->
                label.isEmpty()
                    ? each.loop()
                    : each.label().equals(label) && (each.loop() || !again));
    if (!enclosed) {
      throw ParseError.syntax(
          place,
          (again ? "CONTINUE" : "EXIT")
              + " is not inside a loop"
              + (label.isEmpty() ? "" : " with the label " + label),
          null);
    }
    Step jump = new Step.Jump(label, again);
    return reader.take("WHEN")
        ? new Step.If(simple.expression(";"), List.of(jump), List.of())
        : jump;
  }
}
