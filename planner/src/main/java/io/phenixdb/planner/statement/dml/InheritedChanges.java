package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWithItem;

/**
 * Plans an UPDATE, DELETE or MERGE of a table that others inherit as one modification for each
 * table. All of them read the state before the statement.
 */
record InheritedChanges(StatementScope scope) {

  /**
   * The statement for a table and its heirs.
   *
   * @param returns whether the statement has RETURNING
   */
  Modification plan(
      TargetTable parent,
      List<TargetTable> heirs,
      boolean returns,
      Function<TargetTable, Modification> planning) {
    Modification own = planning.apply(parent);
    if (heirs.isEmpty()) {
      return own;
    }
    List<Modification> others = heirs.stream().map(planning).toList();
    List<PhysicalPlan.NamedQuery> parts = new ArrayList<>();
    if (!returns) {
      others.forEach(other -> add(parts, other));
      return new Modification(
          new ModifyPlan.WithModifications(
              parts, own.plan(), own.plan().columns(), own.plan().notes(), names(parts)),
          own.columns(),
          scope.parameters());
    }
    List<SqlNode> returned = new ArrayList<>(List.of(add(parts, own)));
    others.forEach(other -> returned.add(add(parts, other)));
    Query all = scope.query(Trees.unionAll(returned));
    return new Modification(
        new ModifyPlan.WithModifications(
            parts, all.plan(), all.plan().columns(), all.plan().notes(), names(parts)),
        own.columns(),
        scope.parameters());
  }

  private static Set<String> names(List<PhysicalPlan.NamedQuery> parts) {
    return parts.stream().map(PhysicalPlan.NamedQuery::name).collect(Collectors.toSet());
  }

  /** Makes a modification a part of the statement; returns a query for what it returns. */
  private SqlNode add(List<PhysicalPlan.NamedQuery> parts, Modification modification) {
    PhysicalPlan last = modification.plan();
    if (last instanceof ModifyPlan.WithModifications all) {
      parts.addAll(all.parts());
      last = all.last();
    }
    SqlWithItem item = Trees.withItem("changed");
    String table = scope.workingTable(item);
    parts.add(new PhysicalPlan.NamedQuery(table, last));
    return scope.reading(item, table, modification.columns()).query;
  }
}
