package io.phenixdb.executor.operator.verification;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.operator.BatchMorsels;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckedOperatorTest {
  private static final RowFacts SORTED =
      new RowFacts(List.of(new SortKey(0, false, false)), List.of());
  private static final RowFacts UNIQUE = RowFacts.unique(List.of(Set.of(0)));

  private static Batch batch(long... values) {
    return Batch.of(values.length, new LongColumn(DataType.INTEGER, values, null, values.length));
  }

  /** The message of the violation; empty for none. */
  private static String check(RowFacts facts, Batch... batches) {
    PhysicalPlan plan =
        new PhysicalPlan.WorkingTable(
            "t",
            List.of(new PlanColumn("a", DataType.INTEGER, false)),
            new PlanNotes(1, 1, List.of()));
    Operator rows =
        context -> new BatchMorsels(List.of(batches), 1, Cursors.empty()).open(0, context);
    try (BatchCursor cursor =
        new CheckedOperator(plan, List.of(facts), Set.of(0), rows).open(null)) {
      for (Batch batch : batches) {
        assertEquals(batch, cursor.next());
      }
      return "";
    } catch (DatabaseException e) {
      assertEquals(SqlState.INTERNAL_ERROR, e.state());
      return e.getMessage().replace("verification failed: the operator WorkingTable ", "");
    }
  }

  @Test
  void anOrderHoldsWithinAndAcrossBatches() {
    assertEquals("", check(SORTED, batch(1, 2), batch(2, 3)));
    assertEquals("is not sorted by [column 0 (a)]", check(SORTED, batch(2, 1)));
    assertEquals("is not sorted by [column 0 (a)]", check(SORTED, batch(1, 3), batch(2)));
  }

  @Test
  void aKeyDoesNotRepeat() {
    assertEquals("", check(UNIQUE, batch(2, 1), batch(3)));
    assertEquals(
        "repeats a value of its unique key [column 0 (a)]", check(UNIQUE, batch(2, 1), batch(2)));
    assertEquals("", check(RowFacts.ONE_ROW, batch(1)));
    assertEquals(
        "returns several rows, and declares at most one",
        check(RowFacts.ONE_ROW, batch(1), batch(2)));
  }

  @Test
  void aBatchHasTheDeclaredColumns() {
    assertEquals(
        "returns NULL in column 0 (a), which it declares never NULL",
        check(RowFacts.NONE, batch(1).select(new int[] {-1}, 1)));
    assertEquals(
        "returns a batch of 1 rows and 0 columns, and declares 1 columns",
        check(RowFacts.NONE, Batch.of(1)));
    assertEquals(
        "declares column 0 (a) as INTEGER, which is DATE",
        check(RowFacts.NONE, Batch.of(1, new LongColumn(DataType.DATE, new long[1], null, 1))));
  }
}
