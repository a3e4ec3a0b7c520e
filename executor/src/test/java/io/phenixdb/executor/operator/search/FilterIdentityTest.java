package io.phenixdb.executor.operator.search;

import static io.phenixdb.executor.fixture.Plans.NOTES;
import static io.phenixdb.executor.fixture.Plans.column;
import static io.phenixdb.executor.fixture.Plans.condition;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.executor.compiler.ExpressionCompiler;
import io.phenixdb.executor.fixture.Plans;
import io.phenixdb.executor.fixture.TestDatabase;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.index.vector.Distance;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FilterIdentityTest {
  private static final DataType VECTOR = DataType.vector(2, VectorElement.FLOAT32);
  private final TestDatabase database = new TestDatabase();
  private final TableDefinition table =
      database.table("doc", 1, "id", DataType.BIGINT, "owner", DataType.VARCHAR, "v", VECTOR);

  @AfterEach
  void close() {
    database.close();
  }

  private FilterIdentity identity(Expression filter, int column) {
    return FilterIdentity.of(
        new PhysicalPlan.VectorSearch(
            new PhysicalPlan.Values(List.of(List.of()), List.of(), NOTES),
            table,
            null,
            2,
            Distance.EUCLIDEAN,
            Plans.constant(new float[2], VECTOR),
            Plans.number(3),
            null,
            null,
            true,
            false,
            100,
            Plans.ALL_TIERS,
            List.of(column),
            filter,
            PhysicalPlan.FilterAccess.NONE,
            List.of(0),
            null,
            List.of(),
            NOTES),
        new ExpressionCompiler(plan -> {
          throw new AssertionError("no filter here has a subquery");
        })
            ::compile);
  }

  private static Expression ownerIs(Expression other) {
    return condition(LogicOperator.EQUAL, column(0, DataType.VARCHAR), other);
  }

  private static Expression call(ScalarFunction function, DataType type) {
    return new Expression.Call(function, List.of(), type);
  }

  @Test
  void theSameConditionWithTheSameValuesIsTheSameFilter() {
    Expression filter = ownerIs(new Expression.Parameter(0, DataType.VARCHAR));
    FilterIdentity one = identity(filter, 1);
    FilterIdentity other = identity(ownerIs(new Expression.Parameter(0, DataType.VARCHAR)), 1);
    assertNotNull(one);
    Object ann = one.asked(database.parameters((Object) new byte[] {1}).context());
    assertEquals(ann, other.asked(database.parameters((Object) new byte[] {1}).context()));
    assertNotEquals(ann, other.asked(database.parameters((Object) new byte[] {2}).context()));
    assertNotEquals(ann, other.asked(database.parameters((Object) null).context()));
    assertNotEquals(one, identity(filter, 0));
  }

  @Test
  void whatMayChangeFromOneStatementToTheNextHasNoIdentity() {
    assertNotNull(identity(ownerIs(call(SessionFunction.CURRENT_USER, DataType.VARCHAR)), 1));
    assertNull(identity(ownerIs(column(0, DataType.VARCHAR)), ScanRequest.TIER));
    for (ScalarFunction function :
        new ScalarFunction[] {
          DatetimeFunction.CURRENT_TIMESTAMP, NumberFunction.RANDOM, SessionFunction.GEN_RANDOM_UUID
        }) {
      assertNull(identity(ownerIs(call(function, DataType.VARCHAR)), 1), function.name());
    }
    Expression noon = Plans.constant(0L, DataType.TIME);
    assertNull(identity(ownerIs(new Expression.Cast(noon, DataType.TIMESTAMP_TZ, false)), 1));
  }
}
