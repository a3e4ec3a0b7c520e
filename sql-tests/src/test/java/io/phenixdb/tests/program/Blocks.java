package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Draws blocks of PL/pgSQL. */
record Blocks(Draw draw, World world, Terms terms, Writes writes) {

  /** What the statements of a block may read and assign. */
  record Frame(Scope scope, List<String> targets) {
    Frame with(List<String> variables) {
      return new Frame(
          scope.with(variables), Stream.concat(targets.stream(), variables.stream()).toList());
    }

    Frame reading(String name) {
      return new Frame(scope.with(List.of(name, name)), targets);
    }
  }

  /** A name for a variable, which often is that of a column too. */
  String variable() {
    return world.has(Feature.COLLISIONS) && draw.chance(45)
        ? draw.of(World.NAMES)
        : draw.alias("v");
  }

  /** A whole body, with the statements that a function gives for its end. */
  String body(Frame outer, Function<Frame, String> end) {
    return conflicts() + block(outer, 2, end);
  }

  /**
   * The body of a function that only reads. A plan may leave out its call, or make it for more
   * rows, so it turns an error into a result.
   */
  String total(Frame outer, Function<Frame, String> end, UnaryOperator<String> result) {
    return "%sBEGIN %s; EXCEPTION WHEN OTHERS THEN %s END"
        .formatted(
            conflicts(),
            block(outer, 2, end),
            result.apply("-translate(SQLSTATE, 'AP', '11')::int"));
  }

  private String conflicts() {
    return terms.sometimes(
        35, () -> "#variable_conflict " + draw.of("use_column", "use_variable") + "\n");
  }

  private String block(Frame outer, int depth, Function<Frame, String> end) {
    String label = draw.alias("l");
    String name = variable();
    Frame frame = outer.with(List.of(name, label + "." + name));
    String handler =
        terms.sometimes(
            depth == 2 ? 10 : 60,
            () ->
                " EXCEPTION WHEN %s THEN %s%s"
                    .formatted(
                        draw.of("raise_exception", "integrity_constraint_violation", "OTHERS"),
                        statement(frame, 0),
                        end.apply(frame)));
    return "<<%s>> DECLARE %s int := %s; %1$s_row record; BEGIN %s%s%s END"
        .formatted(
            label,
            name,
            terms.value(outer.scope(), 1),
            statements(frame, depth, label + "_row"),
            end.apply(frame),
            handler);
  }

  private String statements(Frame frame, int depth, String record) {
    return String.join(
        "",
        draw.times(
            1,
            3,
            () ->
                depth > 0 && draw.chance(35)
                    ? compound(frame, depth - 1, record)
                    : statement(frame, 2)));
  }

  private String compound(Frame frame, int depth, String record) {
    Scope scope = frame.scope();
    String counter = variable();
    String cursor = draw.alias("c");
    return terms.either(
        List.of(
            () ->
                "IF (%s) THEN %sELSE %sEND IF; "
                    .formatted(
                        terms.condition(scope, 2),
                        statements(frame, depth, record),
                        statement(frame, 1)),
            () ->
                "FOR %s IN %s LOOP CONTINUE WHEN %s; %sEND LOOP; "
                    .formatted(
                        counter,
                        draw.of("1..2", "REVERSE 3..1 BY 2"),
                        terms.condition(scope, 0),
                        statement(frame.reading(counter), 1)),
            () ->
                "FOR %s IN SELECT * FROM (%s) AS q (x, y) LOOP %sEXIT WHEN %s; END LOOP; "
                    .formatted(
                        record,
                        terms.query(scope.atMost(Calls.STABLE), 2),
                        statement(frame.reading(record + ".x").reading(record + ".y"), 1),
                        terms.condition(scope, 0)),
            () ->
                "FOREACH %s IN ARRAY ARRAY[%s, 2] LOOP %sEND LOOP; "
                    .formatted(draw.of(frame.targets()), terms.atom(scope), statement(frame, 1)),
            () ->
                "CASE (%s) WHEN 1, 2 THEN %sELSE %sEND CASE; "
                    .formatted(terms.item(scope), statement(frame, 1), statement(frame, 1)),
            () ->
                "DECLARE %s CURSOR FOR %s; BEGIN OPEN %1$s; %sFETCH %1$s INTO %s; CLOSE %1$s; END; "
                    .formatted(
                        cursor,
                        terms.query(scope.atMost(Calls.STABLE), 1),
                        statement(frame, 1),
                        draw.of(frame.targets())),
            () -> block(frame, depth, _ -> "") + "; ",
            () -> block(frame, depth, _ -> "") + "; "));
  }

  private String statement(Frame frame, int depth) {
    Scope scope = frame.scope();
    String target = draw.of(frame.targets());
    List<Supplier<String>> forms = new ArrayList<>();
    forms.add(() -> target + " := " + (depth == 0 ? terms.atom(scope) : terms.item(scope)));
    if (depth > 0 && scope.calls() != Calls.IMMUTABLE) {
      forms.add(
          () -> terms.query(scope, 1) + " INTO " + terms.sometimes(10, () -> "STRICT ") + target);
      forms.add(
          () -> "PERFORM" + terms.query(scope, 1).substring("SELECT".length()) + after(target));
      forms.add(() ->
          "EXECUTE $q$%s$q$ INTO %s USING %s"
              .formatted(
                  terms.query(new Scope(List.of("$1"), scope.calls(), scope.routines()), 1),
                  target,
                  terms.atom(scope)));
    }
    if (scope.calls() == Calls.WRITING) {
      forms.add(() -> note("step", terms.atom(scope), terms.value(scope, depth)));
      forms.add(() -> note("step", terms.atom(scope), terms.value(scope, depth)));
    }
    if (scope.calls() == Calls.WRITING && depth > 0) {
      forms.add(() -> writes.statement(scope, 0) + after(target));
      forms.add(() -> writes.statement(scope, 0));
      forms.add(() ->
          draw.chance(40)
              ? writes.into(scope, target)
              : "IF (%s AND %s) THEN RAISE 'refused'; END IF"
                  .formatted(terms.condition(scope, 1), terms.condition(scope, 0)));
    }
    return terms.either(forms) + "; ";
  }

  private String after(String target) {
    return draw.of(
        "; GET DIAGNOSTICS " + target + " = ROW_COUNT", "; " + target + " := FOUND::int");
  }

  /** Adds a row to the table whose numbers show the order of events. */
  static String note(String event, String x, String y) {
    return "INSERT INTO note (event, x, y) VALUES (%s, %s, %s)"
        .formatted(event.contains("tg_") ? event : "'" + event + "'", x, y);
  }
}
