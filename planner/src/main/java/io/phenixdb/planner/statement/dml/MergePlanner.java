package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.query.BoundModification;
import io.phenixdb.planner.binder.query.ModificationBinder;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Plans MERGE. */
record MergePlanner(StatementScope scope) {
  private static final String MAY_UPDATE = "$may_update";
  private static final String MAY_DELETE = "$may_delete";

  /** Plans a statement. The tables that inherit its target take the actions for their own rows. */
  PlannedStatement.Modification plan(MergeStatement statement) {
    MergeStatement.Clauses all = statement.clauses;
    TargetTable parent = target(all);
    List<TargetTable> heirs = parent.heirs(all.table(), scope);
    boolean onlyInserts =
        actions(all).allMatch(action -> action.match == MergeAction.Match.NOT_MATCHED);
    return new InheritedChanges(scope)
        .plan(
            statement,
            parent,
            onlyInserts ? List.of() : heirs,
            (same, target) -> {
              MergeStatement.Clauses clauses = ((MergeStatement) same).clauses;
              return plan(heirs.isEmpty() ? clauses : ofOneTable(clauses, target), target);
            });
  }

  /** Plans the statement that stands for an UPDATE or DELETE with FOR PORTION OF. */
  PlannedStatement.Modification planPortion(MergeStatement statement) {
    MergeStatement.Clauses clauses = statement.clauses;
    return plan(clauses, TargetTable.of(clauses.table(), clauses.alias(), scope));
  }

  private static Stream<MergeAction> actions(MergeStatement.Clauses clauses) {
    return clauses.actions().stream().map(MergeAction.class::cast);
  }

  /** Under inheritance, the ancestor alone inserts, and only the rows that match in no table. */
  private static MergeStatement.Clauses ofOneTable(MergeStatement.Clauses all, TargetTable target) {
    SqlNode matches =
        SelectBuilder.select(Trees.truth(true))
            .from(all.table(), target.alias())
            .where(all.condition())
            .build();
    SqlNode elsewhere =
        target.inherited() == null
            ? Trees.apply(SqlStdOperatorTable.EXISTS, matches)
            : Trees.truth(true);
    SqlNode skip =
        new MergeAction(
            SqlParserPos.ZERO,
            MergeAction.Match.NOT_MATCHED,
            elsewhere,
            MergeAction.Kind.NOTHING,
            SqlNodeList.EMPTY,
            null,
            SqlNodeList.EMPTY);
    List<SqlNode> actions = new ArrayList<>(List.of(skip));
    actions(all)
        .filter(
            action -> target.inherited() == null || action.match != MergeAction.Match.NOT_MATCHED)
        .forEach(actions::add);
    return new MergeStatement.Clauses(
        all.table(),
        all.alias(),
        all.source(),
        all.condition(),
        Trees.list(actions),
        all.returning());
  }

  /**
   * The table, partition or view; the last two are checked here for the privilege of each action.
   */
  private TargetTable target(MergeStatement.Clauses clauses) {
    List<TargetTable> targets =
        events(clauses).stream()
            .map(event ->
                TargetTable.of(
                    clauses.table(), clauses.alias(), scope, Privilege.valueOf(event.name())))
            .toList();
    if (targets.stream().noneMatch(TargetTable::isTriggeredView)) {
      return TargetTable.of(clauses.table(), clauses.alias(), scope, Privilege.SELECT);
    } else if (!targets.stream().allMatch(TargetTable::isTriggeredView)) {
      throw StatementErrors.unsupported(
          clauses.table(),
          "MERGE needs an INSTEAD OF trigger for each of its actions, or for none",
          null);
    }
    return targets.getFirst();
  }

  private PlannedStatement.Modification plan(MergeStatement.Clauses clauses, TargetTable target) {
    RowConditions policies = target.policies(scope);
    SqlNode targetRows = policies == null ? target.readRows() : judged(policies, target);
    StatementScope.Part part = scope.part();
    BoundModification bound =
        part.bind((queries, names) ->
            new ModificationBinder(queries, target, names)
                .merge(
                    clauses,
                    targetRows,
                    kind -> policies == null ? null : permitted(kind, target)));
    ReturningPlanner clause =
        new ReturningPlanner(clauses.returning(), SqlKind.MERGE, bound.others(), target, scope);
    ActionInput.Rows rows = new ActionInput(bound, target, scope, part).ofMerge(clause.carried());
    ReturningClause returning = clause.plan(rows.carried());
    GeneratedColumns generated = target.generated(scope);
    PhysicalPlan input = generated.computed(rows.plan(), 2);
    List<Integer> named =
        bound.actions().stream()
            .filter(action -> action.kind() == MergeAction.Kind.UPDATE)
            .flatMap(action -> action.assignments().ordinals().stream())
            .toList();
    List<ModifyPlan.Check> checks = new ArrayList<>(target.checks(scope));
    boolean readable = !returning.expressions().isEmpty();
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.INSERT_POLICY, readable));
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.UPDATE_POLICY, true));
    ModifyPlan plan =
        new ModifyPlan.Merge(
            target.definition(),
            input,
            events(clauses),
            Stream.concat(named.stream(), generated.affectedBy(named).stream()).distinct().toList(),
            checks,
            returning.expressions(),
            returning.planColumns(),
            input.notes(),
            target.partitionId());
    return returning.modification(plan, target, scope);
  }

  private static Set<TriggerDefinition.Event> events(MergeStatement.Clauses clauses) {
    Set<TriggerDefinition.Event> events = EnumSet.noneOf(TriggerDefinition.Event.class);
    for (MergeAction action : actions(clauses).toList()) {
      switch (action.kind) {
        case INSERT -> events.add(TriggerDefinition.Event.INSERT);
        case UPDATE -> events.add(TriggerDefinition.Event.UPDATE);
        case DELETE -> events.add(TriggerDefinition.Event.DELETE);
        case REMAINDER, NOTHING -> {}
      }
    }
    return events;
  }

  /** The target's rows with what row policies let be done to each. */
  private SqlNode judged(RowConditions conditions, TargetTable target) {
    String name = target.definition().name().name();
    List<SqlNode> items = new ArrayList<>();
    target.definition().columns().forEach(column -> items.add(Trees.name(name, column.name())));
    items.add(Trees.name(name, HiddenColumns.ROW_ID));
    items.add(Trees.as(conditions.reachable(Set.of(Command.UPDATE)), MAY_UPDATE));
    items.add(Trees.as(conditions.reachable(Set.of(Command.DELETE)), MAY_DELETE));
    SqlSelect select = Selects.of(items, Trees.as(target.source(), name), null);
    return Trees.as(scope.plannedInside(target.definition(), select), target.alias());
  }

  /** The column of those rows that tells whether a kind of action is allowed, or null. */
  private static @Nullable SqlNode permitted(MergeAction.Kind kind, TargetTable target) {
    return switch (kind) {
      case UPDATE -> Trees.name(target.alias(), MAY_UPDATE);
      case DELETE -> Trees.name(target.alias(), MAY_DELETE);
      case INSERT, REMAINDER, NOTHING -> null;
    };
  }
}
