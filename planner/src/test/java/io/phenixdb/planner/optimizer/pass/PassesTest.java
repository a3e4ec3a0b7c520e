package io.phenixdb.planner.optimizer.pass;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.verification.PlanCoverage;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.junit.jupiter.api.Test;

class PassesTest {
  private final Verification verification = new Verification();
  private final RexBuilder builder = new RexBuilder(new PhenixTypeFactory());
  private final RelOptCluster cluster =
      RelOptCluster.create(new HepPlanner(HepProgram.builder().build()), builder);
  private final RelNode plan =
      Plans.project(
          rows(SqlTypeName.INTEGER, false), Plans.columns(rows(SqlTypeName.INTEGER, false)), null);

  private RelNode rows(SqlTypeName type, boolean nullable) {
    return LogicalValues.createEmpty(
        cluster, builder.getTypeFactory().builder().add("a", type).nullable(nullable).build());
  }

  private RelNode run(boolean rewrites, Rule rule, UnaryOperator<RelNode> pass) {
    return verification.during(
        new OptimizerSettings(rewrites, true, Perturbation.NONE),
        () -> Passes.run(rule, plan, pass));
  }

  private void assertViolation(String expected, Runnable planning) {
    DatabaseException failure = assertThrows(DatabaseException.class, planning::run);
    assertEquals(SqlState.INTERNAL_ERROR, failure.state());
    assertTrue(failure.getMessage().contains(expected), failure.getMessage());
  }

  private void assertRefused(String problem, UnaryOperator<RelNode> pass) {
    assertViolation("the rule join_order " + problem, () -> run(true, Rule.JOIN_ORDER, pass));
  }

  @Test
  void aRuleCountsOnlyIfItIsOnAndChangesThePlan() {
    UnaryOperator<RelNode> change = rel -> rel.getInput(0);
    PlanCoverage.Item item = new PlanCoverage.Item("rule", "join_order");
    assertEquals(plan, run(false, Rule.JOIN_ORDER, change));
    assertEquals(plan.getInput(0), run(false, Rule.UNUSED_SORT, change));
    run(true, Rule.JOIN_ORDER, rel -> Plans.replaced(rel, rel.getInputs()));
    assertEquals(0, verification.coverage().counts().get(item));
    run(true, Rule.JOIN_ORDER, change);
    assertEquals(1, verification.coverage().counts().get(item));
  }

  @Test
  void aRuleKeepsTheColumnsAndValidReferences() {
    assertRefused("returns 0 columns", rel -> Plans.project(rel, List.of(), null));
    assertRefused("returns column 0 as INTEGER", _ -> rows(SqlTypeName.DATE, false));
    assertRefused(
        "reads column 0 as INTEGER", rel -> Plans.withInput(rel, 0, rows(SqlTypeName.DATE, false)));
    assertRefused(
        "reads column 0 as never NULL",
        rel -> Plans.withInput(rel, 0, rows(SqlTypeName.INTEGER, true)));
    assertRefused(
        "reads column 0 of 0", rel -> Plans.withInput(rel, 0, Plans.project(rel, List.of(), null)));
    RexNode outer =
        builder.makeFieldAccess(builder.makeCorrel(plan.getRowType(), cluster.createCorrel()), 0);
    assertRefused("reads outer rows", rel -> Plans.project(rel, List.of(outer), null));
  }

  @Test
  void aPhysicalOperatorReadsTheColumnsOfItsInput() {
    PlanNotes notes = new PlanNotes(1, 1, List.of());
    List<PlanColumn> columns = List.of(new PlanColumn("a", DataType.INTEGER, true));
    PhysicalPlan input = new PhysicalPlan.WorkingTable("t", columns, notes);
    Map.of(
            new Expression.Column(1, DataType.INTEGER),
            "reads column 1 of 1",
            new Expression.Column(0, DataType.DATE),
            "reads column 0 as DATE",
            new Expression.Constant(1L, DataType.DATE),
            "declares column 0 as INTEGER")
        .forEach((value, problem) ->
            assertViolation(
                "the operator Project " + problem,
                () ->
                    verification.finish(
                        new PhysicalPlan.Project(input, List.of(value), columns, notes))));
  }
}
