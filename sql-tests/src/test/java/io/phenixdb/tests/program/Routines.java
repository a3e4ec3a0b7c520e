package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import io.phenixdb.tests.program.World.Relation;
import io.phenixdb.tests.program.World.Routine;
import io.phenixdb.tests.program.World.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Draws functions, procedures and triggers. */
record Routines(Draw draw, World world, Terms terms, Writes writes, Blocks blocks) {

  String create() {
    Shape shape =
        draw.of(
            List.of(
                Shape.SCALAR,
                Shape.SCALAR,
                Shape.SCALAR,
                Shape.SCALAR,
                Shape.ROWS,
                Shape.PROCEDURE));
    Calls calls =
        switch (shape) {
          case SCALAR ->
              world.has(Feature.FUNCTIONS_THAT_WRITE) && draw.chance(50)
                  ? Calls.WRITING
                  : draw.of(List.of(Calls.IMMUTABLE, Calls.STABLE, Calls.READING));
          case ROWS -> Calls.STABLE;
          case PROCEDURE -> Calls.WRITING;
        };
    // The results of a set are called id and a.
    boolean collides = world.has(Feature.COLLISIONS);
    String first =
        collides && draw.chance(50)
            ? draw.of(World.NAMES.subList(shape == Shape.ROWS ? 2 : 0, 4))
            : "p";
    List<String> parameters = List.of(first, collides && draw.chance(25) ? "n" : "q");
    world.routines.add(new Routine(draw.alias("f"), shape, calls, parameters));
    return define(world.routines.size() - 1);
  }

  /** Gives a routine a body, or another one. */
  String define(int index) {
    Routine routine = world.routines.get(index);
    List<String> parameters = routine.parameters();
    Scope scope =
        new Scope(parameters, routine.calls(), index)
            .with(Scope.qualified(routine.name(), parameters));
    String volatility =
        routine.calls().includes(Calls.READING) ? "VOLATILE" : routine.calls().name();
    String signature =
        switch (routine.shape()) {
          case SCALAR ->
              "FUNCTION %s(%s int, %s int) RETURNS int "
                  + volatility
                  + terms.sometimes(15, () -> " STRICT");
          case ROWS -> "FUNCTION %s(%s int, %s int) RETURNS TABLE (id int, a int) STABLE";
          case PROCEDURE -> "PROCEDURE %s(%s int, INOUT %s int)";
        };
    return "CREATE OR REPLACE "
        + signature.formatted(routine.name(), parameters.getFirst(), parameters.getLast())
        + (!world.has(Feature.PLPGSQL) || draw.chance(30)
            ? inSql(routine, scope)
            : inPlpgsql(routine, scope));
  }

  private String inSql(Routine routine, Scope named) {
    Scope scope = named.with(List.of("$1"));
    boolean writing = routine.calls() == Calls.WRITING;
    String last =
        routine.shape() == Shape.ROWS
            ? rows(scope)
            : routine.calls() == Calls.IMMUTABLE
                    || routine.shape() == Shape.PROCEDURE
                    || draw.chance(40)
                ? "SELECT " + terms.value(scope, 2)
                : writing && draw.chance(30)
                    ? writes.statement(scope, 1)
                    : terms.query(scope.atMost(Calls.READING), 1);
    // PostgreSQL may inline a bare call, and then a STABLE callee misses the statement's writes.
    if (routine.calls() == Calls.READING && last.matches("(?s)(?!.* FROM ).*\\bf\\d+\\(.*")) {
      last += " LIMIT 1";
    }
    String first =
        !writing
            ? ""
            : (draw.chance(50)
                    ? writes.statement(scope, 0)
                    : Blocks.note(routine.name(), terms.atom(scope), terms.value(scope, 1)))
                + "; ";
    return draw.chance(35)
        ? " LANGUAGE sql BEGIN ATOMIC " + first + last + "; END"
        : " LANGUAGE sql AS $$" + first + last + "$$";
  }

  /** Rows that differ in their first column. */
  private String rows(Scope scope) {
    Terms.Source from = terms.source(scope);
    return "SELECT %s::int, %s AS result FROM %s%s%s"
        .formatted(
            from.key(),
            terms.value(from.scope(), 1),
            from.text(),
            terms.where(from.scope(), 1),
            terms.sometimes(50, () -> " ORDER BY id DESC LIMIT 2"));
  }

  private String inPlpgsql(Routine routine, Scope scope) {
    Blocks.Frame frame = new Blocks.Frame(scope, routine.parameters());
    Function<Blocks.Frame, String> end =
        inner ->
            switch (routine.shape()) {
              case SCALAR -> "RETURN " + terms.value(inner.scope(), 1) + ";";
              case ROWS ->
                  "RETURN QUERY %s; %s.id := -1; %2$s.a := %s; RETURN NEXT;"
                      .formatted(rows(inner.scope()), routine.name(), terms.atom(inner.scope()));
              case PROCEDURE -> "";
            };
    String body =
        routine.calls() == Calls.WRITING
            ? blocks.body(frame, end)
            : blocks.total(
                frame,
                end,
                code ->
                    routine.shape() == Shape.ROWS
                        ? "RETURN QUERY SELECT -2, " + code + ";"
                        : "RETURN " + code + ";");
    return " LANGUAGE plpgsql AS $$" + body + "$$";
  }

  String anonymous(Scope scope) {
    return "DO $$" + blocks.body(new Blocks.Frame(scope, List.of()), _ -> "") + "$$";
  }

  /** A trigger after its function. */
  List<String> trigger() {
    Relation table = draw.of(draw.chance(50) ? world.relations(World.Kind.TABLE) : world.relations);
    boolean ofRows = draw.chance(75);
    boolean isView = table.kind() == World.Kind.VIEW;
    String timing = isView && ofRows ? "INSTEAD OF" : draw.of("BEFORE", "AFTER");
    List<String> events = draw.some(List.of("INSERT", "UPDATE", "DELETE"), 1, 3);
    boolean after = timing.equals("AFTER") && !isView;
    boolean transition =
        after
            && events.size() == 1
            && (!ofRows || table.kind() == World.Kind.TABLE)
            && draw.chance(70);
    boolean deferred = after && ofRows && !transition && draw.chance(25);
    String row = events.contains("DELETE") ? "OLD" : "NEW";
    String name = draw.of("a", "m", "z") + draw.alias("_trigger");
    world.triggers.add(List.of(table.name(), name));
    String listed = String.join(" OR ", events);
    boolean hasRow = ofRows && !isView && !(events.contains("INSERT") && events.contains("DELETE"));
    List<String> statements = new ArrayList<>(deferred ? witness(name, listed, table) : List.of());
    Collections.addAll(
        statements,
        "CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql AS $$%s$$"
            .formatted(name, triggerBody(table, ofRows, transition)),
        "CREATE %sTRIGGER %s %s %s ON %s%s%s FOR EACH %s%s EXECUTE FUNCTION %2$s()"
            .formatted(
                deferred ? "CONSTRAINT " : "",
                name,
                timing,
                !isView && !transition && draw.chance(25)
                    ? listed.replace("UPDATE", "UPDATE OF " + draw.of(table.columns()))
                    : listed,
                table.name(),
                deferred ? " DEFERRABLE INITIALLY DEFERRED" : "",
                transition ? " REFERENCING " + row + " TABLE AS changed" : "",
                ofRows ? "ROW" : "STATEMENT",
                hasRow && draw.chance(25)
                    ? " WHEN (%s.%s <> %s)".formatted(row, draw.of(table.values()), terms.literal())
                    : ""));
    return statements;
  }

  /** A trigger that shows the judge the order of rows at once, and not only at the commit. */
  private static List<String> witness(String deferred, String events, Relation table) {
    return List.of(
        "CREATE FUNCTION %s_order() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN NULL; END$$"
            .formatted(deferred, Blocks.note("order", "OLD.id", "NEW.id")),
        "CREATE TRIGGER %s_order AFTER %s ON %s FOR EACH ROW EXECUTE FUNCTION %1$s_order()"
            .formatted(deferred, events, table.name()));
  }

  /** The number of notes ends a recursion, also through deferred triggers. */
  private String triggerBody(Relation table, boolean ofRows, boolean transition) {
    List<String> fields = new ArrayList<>();
    if (ofRows) {
      fields.addAll(Scope.qualified("OLD", table.values()));
      fields.addAll(Scope.qualified("NEW", table.values()));
      fields.addAll(List.of("NEW.id", "OLD.id", "coalesce(OLD.id, NEW.id)"));
    }
    fields.add("tg_nargs");
    Scope scope = new Scope(fields, Calls.WRITING, world.routines.size());
    // PostgreSQL reports a row outside a partition differently once an inherited trigger assigns to
    // it.
    List<String> targets =
        ofRows && table.kind() != World.Kind.PARTITIONED
            ? Scope.qualified("NEW", table.values())
            : List.of();
    String result = ofRows ? "CASE tg_op WHEN 'DELETE' THEN OLD ELSE NEW END" : "NULL";
    String seen =
        "(SELECT count(*) * 100 + coalesce(sum(seen.%s), 0) FROM %s AS seen)"
            .formatted(draw.of(table.values()), transition ? "changed" : table.name());
    String work =
        terms.either(
            List.of(
                () -> "NULL",
                () -> writes.statement(scope.atMost(Calls.STABLE), 0),
                // PostgreSQL lets a trigger skip a referential action, and so break the key.
                () ->
                    "IF (%s) AND pg_trigger_depth() = 1 THEN RETURN NULL; END IF"
                        .formatted(terms.condition(scope, 2)),
                () ->
                    blocks
                        .body(new Blocks.Frame(scope, targets), _ -> "")
                        .replaceFirst("#.*\n", "")));
    return "BEGIN %s; IF pg_trigger_depth() < 3 AND (SELECT count(*) FROM note) < 30 THEN %s; END IF; RETURN %s; END"
        .formatted(
            Blocks.note(
                "concat_ws(' ', tg_name, tg_op, tg_table_name, pg_trigger_depth())",
                ofRows ? "coalesce(NEW.id, OLD.id)" : "0",
                seen),
            work,
            result);
  }
}
