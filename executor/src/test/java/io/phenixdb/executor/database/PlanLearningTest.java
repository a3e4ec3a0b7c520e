package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.drain;
import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.workload.PlanLearner;
import io.phenixdb.executor.workload.PlanObservation;
import io.phenixdb.planner.statistics.Corrections;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlanLearningTest {
  private static final Corrections ERRORS = new Corrections(Map.of(1L, 50.0));
  private static final PlanObservation OLD = new PlanObservation(1, 9e6, ERRORS);
  private static final PlanObservation NEW = new PlanObservation(2, 5e6, Corrections.NONE);

  private final List<Boolean> verdicts = new ArrayList<>();
  private final PlanLearner learner =
      new PlanLearner(() -> {}, verdict -> verdicts.add(verdict.kept()));

  private Corrections planned(double cost) {
    return learner.corrections(corrections -> new PlanLearner.Alternative(2, cost));
  }

  private Corrections afterTrial(long newNanos, long oldNanos) {
    learner.executed(Corrections.NONE, OLD, 1000, 0);
    for (int run = 0; run < 6; run++) {
      Corrections used = planned(5e6);
      assertEquals(run < 3 ? ERRORS : Corrections.NONE, used);
      learner.executed(used, run < 3 ? NEW : OLD, run < 3 ? newNanos : oldNanos, 0);
    }
    return planned(5e6);
  }

  @Test
  void aFasterPlanIsKept() {
    assertEquals(ERRORS, afterTrial(600, 900));
    assertEquals(List.of(true), verdicts);
  }

  @Test
  void aPlanThatOnlyBeatsTheColdFirstExecutionIsReverted() {
    assertEquals(Corrections.NONE, afterTrial(600, 400));
    assertEquals(List.of(false), verdicts);
  }

  @Test
  void aSlightlyCheaperPlanIsNotTriedAndTheStatementIsProfiledAgainLater() {
    learner.executed(Corrections.NONE, OLD, 1000, 0);
    assertEquals(Corrections.NONE, planned(7e6));
    assertFalse(learner.wantsProfile(29_000));
    assertTrue(learner.wantsProfile(30_000));
  }

  @Test
  @Tag("long")
  void correlatedPredicatesAreEstimatedFromTheFirstExecution() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory())) {
      Session session = database.connect("");
      run(session, "ALTER SYSTEM SET learn_plans = on");
      run(
          session,
          "CREATE TABLE t AS SELECT i % 10 AS a, i % 10 AS b, i % 10 AS c"
              + " FROM generate_series(1, 100000) AS g (i)");
      String query = "SELECT COUNT(*) FROM t WHERE a = %1$d AND b = %1$d AND c = %1$d";
      assertEquals(100, estimate(session, query.formatted(1)), 20);
      for (int value = 1; value <= 3; value++) {
        try (Result result = session.prepareOnce(query.formatted(value)).execute(List.of(), 0, 0)) {
          assertEquals(List.of(List.of(10_000L)), drain(result));
        }
      }
      assertEquals(10_000, estimate(session, query.formatted(1)), 100);
      run(session, "ALTER SYSTEM SET learn_plans = off");
      assertEquals(100, estimate(session, query.formatted(1)), 20);
    }
  }

  private static double estimate(Session session, String query) {
    String scan = rows(session, "EXPLAIN " + query).getLast().getFirst().toString();
    return Double.parseDouble(scan.substring(scan.lastIndexOf('=') + 1, scan.length() - 1));
  }
}
