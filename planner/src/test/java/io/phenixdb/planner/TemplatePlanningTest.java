package io.phenixdb.planner;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which statements share the plan of a template. */
class TemplatePlanningTest {
  private final PlannerFixture fixture =
      new PlannerFixture(
          "CREATE TABLE sale (id INT PRIMARY KEY, sold INT, item INT, state VARCHAR)",
          "CREATE INDEX ON sale (sold)",
          "CREATE TABLE kinds (c CHAR(3), d DECIMAL(8, 2), r REAL, m TIMESTAMP, a INT[], v VECTOR(2))",
          "CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR)");

  @AfterEach
  void close() {
    fixture.close();
  }

  private static boolean has(PhysicalPlan plan, Class<? extends PhysicalPlan> type) {
    return type.isInstance(plan) || plan.inputs().stream().anyMatch(input -> has(input, type));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM sale WHERE sold BETWEEN # AND # + 5 ORDER BY sold LIMIT 3",
        "SELECT state, count(*) FROM sale WHERE item IN (#, 9) GROUP BY state HAVING count(*) > #",
        "SELECT name FROM item WHERE id = (SELECT max(item) FROM sale WHERE sold < #)",
        "SELECT * FROM sale WHERE id = # FOR UPDATE",
        "UPDATE kinds SET c = 'c#', d = d + #.5, r = #.5, m = '2024-01-0#', a = '{#}' WHERE c = '#' AND d > #.25",
        "SELECT c || '#' FROM kinds WHERE r > #.1 AND m < TIMESTAMP '2024-01-0#' AND d <> -#",
        "SELECT c FROM kinds WHERE m > '2024-01-0#'::timestamp ORDER BY v <-> '[#,1]' LIMIT #",
        "SELECT substr(state, #) FROM sale WHERE id = ANY ('{#,4}') AND sold = '1#'::int",
        "INSERT INTO kinds VALUES ('#', -#.5, #e0, '2024-01-0#', '{#}', '[#,2]')",
        "UPDATE sale SET item = item * #, state = lower('S#') WHERE id = #",
        "INSERT INTO item VALUES (#, 'n#') ON CONFLICT (id) DO UPDATE SET name = 'm#'",
        "DELETE FROM sale WHERE sold > # AND state LIKE '#%'"
      })
  void statementsThatDifferInLiteralsHaveOnePlan(String sql) {
    assertNull(fixture.shared(sql.replace("#", "1")));
    PlannedStatement second = fixture.shared(sql.replace("#", "2"));
    assertNotNull(second);
    assertSame(second, fixture.shared(sql.replace("#", "3")));
  }

  @Test
  void aJoinIsPlannedAgainForValuesThatSelectManyMoreRows() {
    fixture.rows("sale", 1e6);
    fixture.rows("item", 1e5);
    fixture.column("sale", 1, new ColumnStatistics(10_000, 0, List.of(), List.of(0L, 10_000L)));
    String sql = "SELECT name FROM sale s JOIN item i ON i.id = s.item WHERE sold < ";
    assertNull(fixture.shared(sql + 1));
    PlannedStatement.Query few = (PlannedStatement.Query) fixture.shared(sql + 2);
    PlannedStatement.Query many = (PlannedStatement.Query) fixture.shared(sql + 9_000);
    assertTrue(has(Objects.requireNonNull(few).plan(), PhysicalPlan.KeyLookupJoin.class));
    assertTrue(has(Objects.requireNonNull(many).plan(), PhysicalPlan.HashJoin.class));
    assertSame(few, fixture.shared(sql + 3));
    assertSame(many, fixture.shared(sql + 8_000));
  }
}
