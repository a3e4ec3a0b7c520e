package io.phenixdb.tests.program;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.phenixdb.tests.script.Databases;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs programs on new databases, and reduces those that go wrong. Confined to one thread. */
final class Campaign {

  /** Other orders take most of the time of a reduction. */
  private static final int ORDERS_OF_A_REPLAY = 3;

  private final Connection peer;
  private String shardOrder = "";
  private final Set<List<String>> reported = new HashSet<>();
  final Map<String, Integer> counts = new TreeMap<>();
  final List<String> findings = new ArrayList<>();

  /** The statements that succeeded, as in PostgreSQL. */
  final List<String> judged = new ArrayList<>();

  /** The last statement of the program is the one that went wrong. */
  private record Finding(Program program, Answer actual, Answer expected) {
    boolean resembles(Finding other) {
      return actual.state().equals(other.actual.state())
          && expected.state().equals(other.expected.state());
    }
  }

  /** The schema {@code public} of PostgreSQL is replaced for each program. */
  Campaign(Connection peer) {
    this.peer = peer;
  }

  void run(long seed, Databases.Way way) throws Exception {
    counts.merge("programs", 1, Integer::sum);
    if (way == Databases.Way.SHARDED && shardOrder.isEmpty()) {
      shardOrder = ShardOrder.preparation();
    }
    Program program = Program.of(seed, way == Databases.Way.SHARDED);
    Finding found = run(program, way, counts, Judge.ORDERS);
    // Each pair of different states is reported once. The program goes on without its statement.
    while (found != null
        && !found.actual.state().equals(found.expected.state())
        && !reported.add(List.of(found.actual.state(), found.expected.state()))) {
      int length = found.program.statements().size();
      program = program.without(length - 1, length);
      found = run(program, way, new TreeMap<>(), ORDERS_OF_A_REPLAY);
    }
    if (found != null) {
      Finding small = reduced(found, way);
      findings.add(
          "-- Seed %s, %s\n%s;\n-- PhenixDB:\n--   %s\n-- PostgreSQL:\n--   %s\n"
              .formatted(
                  seed,
                  way,
                  String.join(";\n", small.program.statements()),
                  small.actual.without(small.expected),
                  small.expected.without(small.actual)));
      System.out.println(findings.getLast());
    }
  }

  private Finding reduced(Finding found, Databases.Way way) {
    Finding[] small = {found};
    new Reduction(
            found.program,
            shorter -> {
              Finding again =
                  assertDoesNotThrow(() -> run(shorter, way, new TreeMap<>(), ORDERS_OF_A_REPLAY));
              boolean same =
                  again != null && again.program.equals(shorter) && again.resembles(found);
              small[0] = same ? again : small[0];
              return same;
            })
        .run();
    // With few orders, a reduction may have ended at a difference that another order explains.
    return assertDoesNotThrow(() -> run(small[0].program, way, new TreeMap<>(), Judge.ORDERS))
            == null
        ? found
        : small[0];
  }

  private @Nullable Finding run(
      Program program, Databases.Way way, Map<String, Integer> seen, int orders) throws Exception {
    try (Databases database = Databases.openOnChosenBuild(way, "program");
        Connection own = database.connect()) {
      Judge judge = new Judge(peer, orders, shardOrder);
      List<String> tables = new ArrayList<>();
      Answer before = Answer.of(own, "SELECT 1");
      List<String> statements = program.statements();
      for (int i = 0; i < statements.size(); i++) {
        String sql = statements.get(i);
        Answer actual = Answer.of(own, sql);
        if (!actual.failed()) {
          program.tables().stream()
              .filter(each -> sql.startsWith("CREATE TABLE " + each + " "))
              .forEach(tables::add);
        }
        actual = actual.in(own, tables);
        Judge.Ruling ruling = judge.judge(sql, actual, before, tables);
        seen.merge(ruling.verdict().toString(), 1, Integer::sum);
        seen.merge(
            actual.failed() ? "failed with " + actual.state() : "succeeded", 1, Integer::sum);
        if (ruling.verdict() == Judge.Verdict.WRONG) {
          return new Finding(program.without(i + 1, statements.size()), actual, ruling.expected());
        } else if (ruling.verdict() != Judge.Verdict.RIGHT
            && ruling.verdict() != Judge.Verdict.RIGHT_IN_ANOTHER_ORDER) {
          break;
        } else if (!actual.failed()) {
          judged.add(sql);
        }
        before = actual;
        if (!before.contents().getOrDefault("note", List.of()).isEmpty()) {
          Answer.of(own, "DELETE FROM note");
          Answer.of(peer, "DELETE FROM note");
        }
      }
      Answer check = Answer.of(own, "CHECK DATABASE");
      return check.result().size() == 1 ? null : new Finding(program, check, before);
    }
  }
}
