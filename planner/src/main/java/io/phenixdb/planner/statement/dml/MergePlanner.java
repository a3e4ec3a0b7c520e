package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.MergeStatement;
import io.phenixdb.parser.dml.RowAssignment;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Preferring;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans MERGE as a query over {@code source LEFT JOIN target}: the number of the action, the row
 * id, and the row that the action writes, each a CASE over the actions in their order. With an
 * action for rows that the source does not match, it is a FULL JOIN.
 */
final class MergePlanner {
  private static final SqlParserPos POSITION = SqlParserPos.ZERO;
  private static final int NONE = 0;
  private static final int INSERT = 1;
  private static final int UPDATE = 2;
  private static final int DELETE = 3;
  private static final int REFUSED = 4;
  private static final int REMAINDER = 5;
  private static final String IN_SOURCE = "$in_source";
  private static final String MAY_UPDATE = "$may_update";
  private static final String MAY_DELETE = "$may_delete";
  private static final String SHARED = "$shared";

  private final StatementScope scope;
  private final MergeStatement.Clauses clauses;
  private final TargetTable target;
  private final @Nullable RowConditions policies;

  /** Tells that no table which inherits the target has a match either; null without such tables. */
  private final @Nullable SqlNode unmatched;

  /** The values that several columns read. */
  private final List<SqlNode> shared = new ArrayList<>();

  /** The names of the rows of {@code SET (a, b) = (SELECT ...)}, by their first assignment. */
  private final Map<SqlNode, SqlNode> assignedRows = new IdentityHashMap<>();

  MergePlanner(MergeStatement statement, StatementScope scope) {
    this(
        statement.clauses(),
        TargetTable.of(statement.clauses().table(), statement.clauses().alias(), scope),
        null,
        scope);
  }

  private MergePlanner(
      MergeStatement.Clauses clauses,
      TargetTable target,
      @Nullable SqlNode unmatched,
      StatementScope scope) {
    this.scope = scope;
    this.clauses = clauses;
    this.target = target;
    this.unmatched = unmatched;
    this.policies = target.policies(scope);
  }

  /** Plans a statement. The tables that inherit its target take the actions for matched rows. */
  static PlannedStatement.Modification plan(MergeStatement statement, StatementScope scope) {
    MergeStatement.Clauses all = statement.clauses();
    TargetTable parent = target(all, scope);
    List<TargetTable> heirs = parent.heirs(all.table(), scope);
    if (!parent.heirsOfView().isEmpty()) {
      throw StatementErrors.unsupported(
          all.table(),
          "MERGE cannot change a view of a table that others inherit",
          "change the table itself");
    }
    return new InheritedChanges(scope)
        .plan(
            statement,
            parent,
            ofTargetRows(all).actions().isEmpty() ? List.of() : heirs,
            (same, target) -> {
              MergeStatement.Clauses clauses = ((MergeStatement) same).clauses();
              return new MergePlanner(
                      target.inherited() == null ? clauses : ofTargetRows(clauses),
                      target,
                      heirs.isEmpty() ? null : unmatched(clauses, parent.alias()),
                      scope)
                  .plan();
            });
  }

  private static SqlNode unmatched(MergeStatement.Clauses clauses, String alias) {
    SqlNode matches =
        SelectBuilder.select(integer(1))
            .from(clauses.table(), alias)
            .where(clauses.condition())
            .build();
    return Trees.not(Trees.apply(SqlStdOperatorTable.EXISTS, matches));
  }

  /** The statement without its actions for source rows that match nothing. */
  private static MergeStatement.Clauses ofTargetRows(MergeStatement.Clauses all) {
    List<SqlNode> actions =
        all.actions().stream()
            .filter(action -> ((MergeAction) action).match() != MergeAction.Match.NOT_MATCHED)
            .toList();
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
  private static TargetTable target(MergeStatement.Clauses clauses, StatementScope scope) {
    List<TargetTable> targets =
        Stream.concat(
                Stream.of(Privilege.SELECT),
                changes(clauses.actions().stream().map(MergeAction.class::cast).toList()).stream()
                    .map(event -> Privilege.valueOf(event.name())))
            .map(privilege -> TargetTable.of(clauses.table(), clauses.alias(), scope, privilege))
            .toList();
    if (targets.stream().anyMatch(TargetTable::isTriggeredView)) {
      throw StatementErrors.unsupported(
          clauses.table(), "MERGE is not supported for a view with INSTEAD OF triggers", null);
    }
    return targets.getFirst();
  }

  PlannedStatement.Modification plan() {
    List<SqlNode> conditions = new ArrayList<>();
    List<SqlNode> numbers = new ArrayList<>();
    List<MergeAction> actions = new ArrayList<>();
    for (SqlNode node : clauses.actions()) {
      MergeAction action = (MergeAction) node;
      actions.add(action);
      conditions.add(condition(action));
      numbers.add(number(action));
    }
    if (actions.stream().anyMatch(action -> action.condition() != null)) {
      conditions = testedOnce(conditions);
    }
    List<SqlNode> items = new ArrayList<>();
    items.add(ChangePlanner.named(choose(conditions, numbers, integer(NONE)), "$action"));
    items.add(target.rowId());
    Map<Integer, Expression> defaults = new HashMap<>();
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      items.add(column(ordinal, actions, conditions));
    }
    SqlNode from = join();
    SqlNodeList returned = MergeActionCalls.resolved(clauses.returning());
    JoinedReturning joined =
        JoinedReturning.ofMerge(returned, from, clauses.source(), target, scope);
    int own = items.size();
    if (joined != null) {
      items.addAll(joined.carried());
    }
    PlannedStatement.Query rows = scope.query(Selects.of(items, withShared(from), null));
    PhysicalPlan input = ChangePlanner.typed(rows.plan(), 2, target);
    input = target.generated(scope).computed(withDefaults(input, actions, defaults), 2);
    ReturningClause returning =
        joined == null ? ReturningClause.of(returned, target, scope) : joined.clause(rows, own);
    List<ModifyPlan.Check> checks = new ArrayList<>(target.checks(scope));
    boolean readable = !returning.expressions().isEmpty();
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.INSERT_POLICY, readable));
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.UPDATE_POLICY, true));
    ModifyPlan plan =
        new ModifyPlan.Merge(
            target.definition(),
            input,
            changes(actions),
            assigned(actions),
            checks,
            returning.expressions(),
            returning.planColumns(),
            input.notes(),
            target.partitionId());
    return returning.modification(plan, target, scope);
  }

  /** Conditions that share one evaluation of the given ones, which may be volatile. */
  private List<SqlNode> testedOnce(List<SqlNode> conditions) {
    List<SqlNode> positions =
        IntStream.rangeClosed(1, conditions.size()).mapToObj(MergePlanner::integer).toList();
    SqlNode chosen = share(choose(conditions, positions, integer(0)));
    return positions.stream().map(position -> Trees.equal(chosen, position)).toList();
  }

  /** A name for a value that is computed once for each row of the join. */
  private SqlNode share(SqlNode value) {
    shared.add(value);
    return Trees.name(SHARED + shared.size(), SHARED + shared.size());
  }

  private SqlNode withShared(SqlNode join) {
    SqlNode from = join;
    for (int i = 1; i <= shared.size(); i++) {
      SqlNode query = Selects.of(List.of(Trees.as(shared.get(i - 1), SHARED + i)), null, null);
      from =
          SelectBuilder.joined(
              from,
              JoinType.CROSS,
              Trees.as(Trees.apply(SqlStdOperatorTable.LATERAL, query), SHARED + i),
              null);
    }
    return from;
  }

  private static Set<TriggerDefinition.Event> changes(List<MergeAction> actions) {
    Set<TriggerDefinition.Event> events = EnumSet.noneOf(TriggerDefinition.Event.class);
    for (MergeAction action : actions) {
      switch (action.kind()) {
        case INSERT -> events.add(TriggerDefinition.Event.INSERT);
        case UPDATE -> events.add(TriggerDefinition.Event.UPDATE);
        case DELETE -> events.add(TriggerDefinition.Event.DELETE);
        case REMAINDER, NOTHING -> {}
      }
    }
    return events;
  }

  private List<Integer> assigned(List<MergeAction> actions) {
    List<Integer> named =
        actions.stream()
            .filter(action -> action.kind() == MergeAction.Kind.UPDATE)
            .flatMap(action -> action.assignments().stream())
            .map(node -> target.ordinal(((Assignment) node).column()))
            .toList();
    return Stream.concat(named.stream(), target.generated(scope).affectedBy(named).stream())
        .distinct()
        .toList();
  }

  /** Columns that an INSERT action leaves out get their defaults. */
  private PhysicalPlan withDefaults(
      PhysicalPlan input, List<MergeAction> actions, Map<Integer, Expression> defaults) {
    for (MergeAction action : actions) {
      if (action.kind() == MergeAction.Kind.INSERT) {
        for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
          if (insertValue(action, ordinal) == null) {
            defaults.putIfAbsent(ordinal, target.defaultValue(ordinal, scope));
          }
        }
      }
    }
    defaults
        .values()
        .removeIf(
            value -> value instanceof Expression.Constant constant && constant.value() == null);
    if (defaults.isEmpty()) {
      return input;
    }
    Expression inserts =
        new Expression.Call(
            LogicOperator.EQUAL,
            List.of(
                ScalarList.cast(
                    new Expression.Column(0, input.columns().get(0).type()), DataType.BIGINT),
                new Expression.Constant((long) INSERT, DataType.BIGINT)),
            DataType.BOOLEAN);
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < input.columns().size(); i++) {
      Expression own = new Expression.Column(i, input.columns().get(i).type());
      Expression value = defaults.get(i - 2);
      row.add(
          value == null
              ? own
              : new Expression.Case(
                  List.of(inserts), List.of(ScalarList.cast(value, own.type())), own, own.type()));
    }
    return new PhysicalPlan.Project(
        input,
        row,
        PlanColumn.orNull(input.columns(), i -> defaults.containsKey(i - 2)),
        input.notes());
  }

  private SqlNode join() {
    SqlNode aliased = policies == null ? target.readRows() : judged(policies);
    if (keepsUnmatchedTargets()) {
      SqlNode marker =
          Trees.as(Selects.of(List.of(Trees.as(integer(1), IN_SOURCE)), null, null), IN_SOURCE);
      return SelectBuilder.joined(
          SelectBuilder.joined(clauses.source(), JoinType.CROSS, marker, null),
          JoinType.FULL,
          aliased,
          clauses.condition());
    }
    return SelectBuilder.joined(clauses.source(), JoinType.LEFT, aliased, clauses.condition());
  }

  private boolean keepsUnmatchedTargets() {
    return clauses.actions().stream()
        .anyMatch(
            action -> ((MergeAction) action).match() == MergeAction.Match.NOT_MATCHED_BY_SOURCE);
  }

  /** The target's rows with what row policies let be done to each. */
  private SqlNode judged(RowConditions conditions) {
    String name = target.definition().name().name();
    List<SqlNode> items = new ArrayList<>();
    target.definition().columns().forEach(column -> items.add(judgedColumn(name, column.name())));
    items.add(judgedColumn(name, HiddenColumns.ROW_ID));
    items.add(ChangePlanner.named(conditions.reachable(Set.of(Command.UPDATE)), MAY_UPDATE));
    items.add(ChangePlanner.named(conditions.reachable(Set.of(Command.DELETE)), MAY_DELETE));
    SqlSelect select = Selects.of(items, Trees.as(target.source(), name), null);
    return ChangePlanner.named(scope.plannedInside(target.definition(), select), target.alias());
  }

  private static SqlNode judgedColumn(String table, String column) {
    return ChangePlanner.named(Trees.name(table, column), column);
  }

  private SqlNode condition(MergeAction action) {
    SqlNode inTarget = Trees.isNotNull(SqlUtil.stripAs(target.rowId()));
    SqlNode inSource = Trees.isNotNull(Trees.name(IN_SOURCE, IN_SOURCE));
    SqlNode matches =
        switch (action.match()) {
          case MATCHED -> keepsUnmatchedTargets() ? Trees.and(inTarget, inSource) : inTarget;
          case NOT_MATCHED -> Trees.not(inTarget);
          case NOT_MATCHED_BY_SOURCE -> Trees.not(inSource);
        };
    if (unmatched != null && action.match() == MergeAction.Match.NOT_MATCHED) {
      matches = Trees.and(matches, unmatched);
    }
    return action.condition() == null
        ? matches
        : SqlStdOperatorTable.AND.createCall(POSITION, matches, in(action, action.condition()));
  }

  /** An action for a row without a match reads one side, so its names are not ambiguous. */
  private SqlNode in(MergeAction action, SqlNode expression) {
    return switch (action.match()) {
      case MATCHED -> expression;
      case NOT_MATCHED -> Preferring.othersTo(target.alias(), expression);
      case NOT_MATCHED_BY_SOURCE -> Preferring.item(target.alias(), expression);
    };
  }

  private SqlNode number(MergeAction action) {
    return switch (action.kind()) {
      case NOTHING -> integer(NONE);
      case INSERT -> integer(INSERT);
      case REMAINDER -> integer(REMAINDER);
      case UPDATE -> permitted(MAY_UPDATE, UPDATE);
      case DELETE -> permitted(MAY_DELETE, DELETE);
    };
  }

  /** The number of an action on a row, where row policies let it be done. */
  private SqlNode permitted(String column, int number) {
    return policies == null
        ? integer(number)
        : choose(
            List.of(Trees.name(target.alias(), column)),
            List.of(integer(number)),
            integer(REFUSED));
  }

  private static SqlNode integer(int value) {
    return SqlLiteral.createExactNumeric(Integer.toString(value), POSITION);
  }

  private static SqlNode choose(
      List<SqlNode> conditions, List<SqlNode> results, SqlNode otherwise) {
    return new SqlCase(POSITION, null, Trees.list(conditions), Trees.list(results), otherwise);
  }

  /** The value that a column gets: by the first action whose condition holds, else the old one. */
  private SqlNode column(int ordinal, List<MergeAction> actions, List<SqlNode> conditions) {
    DataType type = target.definition().columns().get(ordinal).type();
    List<SqlNode> results = new ArrayList<>();
    SqlNode old = SqlUtil.stripAs(target.column(ordinal));
    for (MergeAction action : actions) {
      SqlNode value =
          switch (action.kind()) {
            case UPDATE -> updateValue(action, ordinal, conditions.get(results.size()));
            case INSERT, REMAINDER -> insertValue(action, ordinal);
            case DELETE, NOTHING -> null;
          };
      boolean isNew = action.match() == MergeAction.Match.NOT_MATCHED;
      results.add(
          value != null
              ? in(action, Assigned.to(type, value))
              : isNew ? Assigned.to(type, SqlLiteral.createNull(POSITION)) : old);
    }
    return ChangePlanner.named(choose(conditions, results, old), "c" + ordinal);
  }

  private @Nullable SqlNode updateValue(MergeAction action, int ordinal, SqlNode condition) {
    List<SqlNode> values =
        action.assignments().stream().map(node -> ((Assignment) node).value()).toList();
    for (int i = 0; i < values.size(); i++) {
      SqlNode node = action.assignments().get(i);
      Assignment assignment = (Assignment) node;
      if (target.ordinal(assignment.column()) == ordinal) {
        if (assignment.value().getKind() == SqlKind.DEFAULT) {
          throw StatementErrors.at(
              node,
              SqlState.FEATURE_NOT_SUPPORTED,
              "SET column = DEFAULT is not supported in MERGE");
        }
        target.requireWritable(ordinal, node);
        if (!(RowAssignment.partOf(values, i) instanceof RowAssignment.Part part)) {
          return assignment.value();
        }
        return AssignedRows.field(
            assignedRows.computeIfAbsent(
                values.get(i - part.index()),
                _ -> share(Trees.when(condition, in(action, AssignedRows.rowOf(part)), null))),
            part);
      }
    }
    return null;
  }

  private @Nullable SqlNode insertValue(MergeAction action, int ordinal) {
    int position = -1;
    SqlNodeList columns = action.columns();
    if (columns == null) {
      target.requireAssignable(action.values().size(), action);
      position = target.ordinals().indexOf(ordinal);
    } else {
      for (int i = 0; i < columns.size(); i++) {
        if (target.ordinal((SqlIdentifier) columns.get(i)) == ordinal) {
          position = i;
        }
      }
    }
    boolean given = position >= 0 && position < action.values().size();
    if (!given || action.values().get(position).getKind() == SqlKind.DEFAULT) {
      return null;
    }
    SqlNode value = action.values().get(position);
    if (action.kind() == MergeAction.Kind.REMAINDER) {
      target.requireWritable(ordinal, value);
      return value;
    }
    target.requireInsertable(ordinal, action.overriding(), value);
    return target.isOverridden(ordinal, action.overriding()) ? null : value;
  }
}
