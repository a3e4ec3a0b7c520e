package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import io.phenixdb.tests.program.World.Relation;
import io.phenixdb.tests.program.World.Routine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The statements that a seed gives.
 *
 * @param tables those that store rows, apart from {@code note}
 */
record Program(List<String> statements, List<String> tables) {
  private static final int STEPS = 40;

  private static final Pattern COMPARED = Pattern.compile("(?<=[<>] )\\d\\b");
  private static final Pattern TABLE = Pattern.compile("(?<=(FROM|INTO|UPDATE) )t\\d(?![.\\w])");

  static Program of(long seed, boolean sharded) {
    Draw draw = new Draw(new Random(seed).nextLong());
    World world = new World();
    int density = draw.number(35, 90);
    Stream.of(Feature.values()).filter(_ -> draw.chance(density)).forEach(world.features::add);
    world.features.removeIf(each -> sharded && each == Feature.SUBQUERIES_THAT_WRITE);
    Terms terms = new Terms(draw, world);
    Writes writes = new Writes(draw, world, terms);
    Routines routines =
        new Routines(draw, world, terms, writes, new Blocks(draw, world, terms, writes));
    Schemas schemas = new Schemas(draw, world, terms, routines);
    List<String> statements = new ArrayList<>(schemas.tables());
    statements.addAll(draw.times(0, 2, schemas::view));
    statements.addAll(draw.times(4, 7, routines::create));
    if (world.has(Feature.TRIGGERS)) {
      draw.times(1, 4, routines::trigger).forEach(statements::addAll);
    }
    for (int i = 0; i < STEPS; i++) {
      Supplier<String> work =
          () ->
              spelled(
                  terms,
                  work(routines, new Scope(List.of(), Calls.WRITING, world.routines.size())));
      if (draw.chance(12)) {
        statements.addAll(schemas.change());
      } else if (draw.chance(8)) {
        statements.addAll(List.of("BEGIN", work.get(), "SAVEPOINT s", work.get()));
        statements.add(draw.of("ROLLBACK TO s", "RELEASE s", "SET CONSTRAINTS ALL IMMEDIATE"));
        statements.addAll(List.of(work.get(), draw.of("COMMIT", "COMMIT", "ROLLBACK")));
      } else {
        // A statement that is repeated has a cached plan, also with other constants.
        statements.add(
            draw.chance(8)
                ? COMPARED
                    .matcher(draw.of(statements.stream().filter(Program::isWork).toList()))
                    .replaceAll(same -> draw.chance(50) ? same.group() : terms.literal())
                : work.get());
      }
    }
    return new Program(statements, world.leaves().stream().map(Relation::name).toList());
  }

  /**
   * The statement with another spelling of a table. The other database does not exist. It is not
   * named in an assignment, because SQL leaves open whether its error or that of RETURNING is
   * raised.
   */
  private static String spelled(Terms terms, String statement) {
    Draw draw = terms.draw();
    Matcher table = TABLE.matcher(statement);
    if (!terms.world().has(Feature.SPELLINGS) || draw.chance(70)) {
      return statement;
    }
    String spelling = draw.of("public.$0", "\"$0\"", "PUBLIC.\"$0\"", "elsewhere.public.$0");
    boolean afterSet = table.find() && statement.substring(0, table.start()).contains(" SET ");
    return table.replaceFirst(afterSet ? spelling.replace("elsewhere.", "") : spelling);
  }

  private static boolean isWork(String statement) {
    return statement.matches("(?s)(SELECT|INSERT|UPDATE|DELETE|MERGE|CALL|WITH) .*");
  }

  private static String work(Routines routines, Scope scope) {
    Draw draw = routines.draw();
    Terms terms = routines.terms();
    List<Routine> procedures = terms.routines(scope, World.Shape.PROCEDURE, Calls.WRITING);
    int kind = draw.number(0, 99);
    if (kind < 55) {
      return routines.writes().statement(scope, draw.chance(50) ? 0 : 2);
    } else if (kind < 63) {
      return routines.writes().nested(scope);
    } else if (kind < 73 && terms.world().has(Feature.PLPGSQL)) {
      return routines.anonymous(scope);
    }
    return kind < 80 && !procedures.isEmpty()
        ? "CALL " + terms.call(draw.of(procedures), scope)
        : terms.query(scope, 2);
  }

  Program without(int from, int to) {
    List<String> rest = new ArrayList<>(statements);
    rest.subList(from, to).clear();
    return new Program(rest, tables);
  }
}
