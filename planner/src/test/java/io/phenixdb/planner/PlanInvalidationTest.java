package io.phenixdb.planner;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.plan.command.PlannedStatement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cached plan is discarded exactly when something that it looked up has changed. */
class PlanInvalidationTest {
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT abs(n) FROM t WHERE n > 1",
          "SELECT * FROM v",
          "UPDATE t SET n = abs(n) WHERE id > 5");

  private static PlannerFixture fixture() {
    return new PlannerFixture(
        "CREATE ROLE tester SUPERUSER",
        "CREATE TABLE t (id INT PRIMARY KEY, n INT DEFAULT 1 CHECK (n < 100))",
        "CREATE VIEW v AS SELECT n FROM t",
        "CREATE TABLE other (id INT PRIMARY KEY)");
  }

  @Test
  void changesOfOtherObjectsKeepPlans() {
    try (PlannerFixture fixture = fixture()) {
      List<PlannedStatement> plans = STATEMENTS.stream().map(fixture::plan).toList();
      for (String change :
          List.of(
              "CREATE SCHEMA s",
              "CREATE TABLE s.t (id SERIAL PRIMARY KEY)",
              "CREATE VIEW w AS SELECT * FROM t",
              "CREATE INDEX ON other (id)",
              "CREATE TYPE e AS ENUM ('a')",
              "CREATE FUNCTION f() RETURNS INT LANGUAGE sql AS 'SELECT 1'",
              "CREATE ROLE ann",
              "GRANT SELECT ON other TO ann",
              "CREATE POLICY p ON other USING (id > 1)",
              "COMMENT ON VIEW w IS 'new'",
              "DROP TABLE other")) {
        fixture.define(change);
        for (int i = 0; i < plans.size(); i++) {
          assertTrue(
              plans.get(i) == fixture.plan(STATEMENTS.get(i)),
              change + " discards " + STATEMENTS.get(i));
        }
      }
    }
  }

  @Test
  void changesOfUsedObjectsAndOfMissingNamesDiscardPlans() {
    try (PlannerFixture fixture = fixture()) {
      for (String change :
          List.of(
              "CREATE INDEX ON t (n)",
              "CREATE FUNCTION abs(x INT) RETURNS INT LANGUAGE sql AS 'SELECT x'",
              "CREATE TABLE heir () INHERITS (t)",
              "ALTER ROLE tester NOSUPERUSER")) {
        PlannedStatement before = fixture.plan(STATEMENTS.getFirst());
        fixture.define(change);
        assertTrue(before != fixture.plan(STATEMENTS.getFirst()), change);
      }
    }
  }
}
