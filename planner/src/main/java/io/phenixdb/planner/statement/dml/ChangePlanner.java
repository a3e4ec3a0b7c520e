package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.binder.query.BoundModification;
import io.phenixdb.planner.binder.query.ModificationBinder;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlKind;

/** Plans UPDATE and DELETE. */
record ChangePlanner(StatementScope scope) {
  Modification update(UpdateStatement statement) {
    TargetTable target =
        TargetTable.of(statement.getTargetTable(), statement.getAlias(), scope, Privilege.UPDATE);
    return new InheritedChanges(scope)
        .plan(
            statement,
            target,
            target.heirs(statement.getTargetTable(), scope),
            (same, each) -> update((UpdateStatement) same, each));
  }

  private Modification update(UpdateStatement statement, TargetTable target) {
    StatementScope.Part part = scope.part();
    BoundModification bound =
        part.bind((queries, names) ->
            new ModificationBinder(queries, target, names)
                .update(statement, target.rows(Command.UPDATE)));
    ReturningPlanner clause =
        new ReturningPlanner(statement.returning(), SqlKind.UPDATE, bound.others(), target, scope);
    ActionInput.Rows rows = new ActionInput(bound, target, scope, part).ofUpdate(clause.carried());
    ReturningClause returning = clause.plan(rows.carried());
    BoundModification.Assignments assignments = bound.actions().getFirst().assignments();
    List<Integer> assigned = assignments.ordinals();
    GeneratedColumns generated = target.generated(scope);
    Set<Integer> affected = generated.affectedBy(assigned);
    PhysicalPlan input = generated.computed(rows.plan(), 1, affected);
    affected.addAll(assigned);
    List<ModifyPlan.Check> checks =
        new ArrayList<>(target.checksOfUpdate(scope, affected, assignments.defaults()));
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.UPDATE_POLICY, true));
    ModifyPlan.Update plan =
        new ModifyPlan.Update(
            target.definition(),
            target.partitionId(),
            input,
            List.copyOf(affected),
            checks,
            returning.expressions(),
            returning.planColumns(),
            input.notes());
    return returning.modification(plan, target, scope);
  }

  Modification delete(DeleteStatement statement) {
    TargetTable target =
        TargetTable.of(statement.getTargetTable(), statement.getAlias(), scope, Privilege.DELETE);
    return new InheritedChanges(scope)
        .plan(
            statement,
            target,
            target.heirs(statement.getTargetTable(), scope),
            (same, each) -> delete((DeleteStatement) same, each));
  }

  private Modification delete(DeleteStatement statement, TargetTable target) {
    StatementScope.Part part = scope.part();
    BoundModification bound =
        part.bind((queries, names) ->
            new ModificationBinder(queries, target, names)
                .delete(statement, target.rows(Command.DELETE)));
    ReturningPlanner clause =
        new ReturningPlanner(statement.returning(), SqlKind.DELETE, bound.others(), target, scope);
    ActionInput.Rows rows =
        new ActionInput(bound, target, scope, part)
            .ofDelete(statement.returning() != null || target.isTriggeredView(), clause.carried());
    ReturningClause returning = clause.plan(rows.carried());
    ModifyPlan.Delete plan =
        new ModifyPlan.Delete(
            target.definition(),
            target.partitionId(),
            rows.plan(),
            List.of(),
            returning.expressions(),
            returning.planColumns(),
            rows.plan().notes());
    return returning.modification(plan, target, scope);
  }
}
