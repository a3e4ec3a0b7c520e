package io.phenixdb.executor.monitor.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.planner.catalog.statistics.Corrections;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlanLearnerTest {
  private static final Corrections ERRORS = new Corrections(Map.of(1L, 50.0));
  private static final long MILLI = 1_000_000;

  private final List<Boolean> verdicts = new ArrayList<>();
  private final PlanLearner learner =
      new PlanLearner(() -> {}, verdict -> verdicts.add(verdict.kept()));
  private double oldCost = 9e6;
  private double newCost = 5e6;
  private long nowMillis;
  private int profiles;

  private Corrections planned() {
    return learner.corrections(
        corrections -> new PlanLearner.Alternative(corrections.factors().size(), newCost));
  }

  /**
   * Executes the statement, and returns an "o" for each run of the old plan and an "n" for the new.
   */
  private String execute(int times, long oldMillis, long newMillis) {
    StringBuilder plans = new StringBuilder();
    for (int i = 0; i < times; i++) {
      Corrections used = planned();
      boolean old = used.equals(Corrections.NONE);
      long nanos = MILLI * (old ? oldMillis : newMillis);
      plans.append(old ? 'o' : 'n');
      if (learner.interest(nowMillis) == PlanLearner.Interest.PROFILE) {
        profiles++;
        PlanObservation seen =
            old
                ? new PlanObservation(oldCost, ERRORS)
                : new PlanObservation(newCost, Corrections.NONE);
        learner.profiled(used, seen, nanos, nowMillis);
      } else {
        learner.timed(used, nanos, nowMillis);
      }
    }
    return plans.toString();
  }

  @Test
  void thePlansTakeTurnsAndTheFasterOneIsKept() {
    assertEquals("onnononon" + "nnn", execute(12, 90, 60));
    assertEquals(List.of(true), verdicts);
  }

  @Test
  void aPlanThatOnlyBeatsTheColdFirstExecutionIsRevertedAndNotTriedAgain() {
    assertEquals("o", execute(1, 1_000, 0));
    assertEquals("nnononoo", execute(8, 40, 45));
    nowMillis += 60_000;
    assertEquals("o".repeat(20), execute(20, 40, 45));
    assertEquals(List.of(false), verdicts);
  }

  @Test
  void aMuchSlowerPlanIsRevertedEarly() {
    assertEquals("onnooo", execute(6, 40, 100));
    assertEquals(List.of(false), verdicts);
  }

  @Test
  void aVerySlowPlanIsNotRunAgainOnlyToBeMeasured() {
    oldCost = 1e10;
    assertEquals("onnnn", execute(5, 60_000, 50));
    assertEquals(List.of(true), verdicts);
  }

  @Test
  void aKeptPlanThatTurnsOutSlowerIsReverted() {
    execute(10, 90, 60);
    assertEquals("nnn" + "nonono" + "oo", execute(11, 90, 120));
    assertEquals(List.of(true, false), verdicts);
  }

  @Test
  void aPlanThatFailsIsReverted() {
    execute(1, 90, 0);
    learner.failed(planned(), 50, 0);
    assertEquals("oo", execute(2, 90, 0));
    assertEquals(List.of(false), verdicts);
  }

  @Test
  void aStatementWhoseCostGrowsBeyondTheAlternativeIsPlannedAgainWithinAMinute() {
    oldCost = 7e6;
    assertEquals("ooo", execute(3, 70, 50));
    oldCost = 20e6;
    assertEquals("o", execute(1, 200, 50));
    nowMillis += 30_000;
    assertEquals("on", execute(2, 200, 50));
  }

  @Test
  void aRareStatementWithItsUsualTimeIsSeldomProfiled() {
    oldCost = 7e6;
    for (int i = 0; i < 18; i++) {
      nowMillis += 60_000;
      execute(1, 70, 50);
    }
    assertEquals(2, profiles);
  }
}
