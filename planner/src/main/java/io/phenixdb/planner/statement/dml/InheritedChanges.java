package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.ModificationShuttle;
import io.phenixdb.parser.dml.RowAssignment;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * Plans an UPDATE, DELETE or MERGE of a table that others inherit as one modification for each
 * table. All of them read the state before the statement. Used once.
 */
final class InheritedChanges {
  private final StatementScope scope;
  private final List<PhysicalPlan.NamedQuery> parts = new ArrayList<>();
  private final Set<String> counted = new HashSet<>();

  InheritedChanges(StatementScope scope) {
    this.scope = scope;
  }

  /**
   * The statement for a table and its heirs.
   *
   * @param planning plans the statement, or an equivalent one, for one table
   */
  Modification plan(
      SqlNode statement,
      TargetTable parent,
      List<TargetTable> heirs,
      BiFunction<SqlNode, TargetTable, Modification> planning) {
    if (heirs.isEmpty()) {
      return planning.apply(statement, parent);
    }
    Set<SqlNode> uncorrelated = Collections.newSetFromMap(new IdentityHashMap<>());
    Modification alone =
        scope.notingUncorrelated(uncorrelated, () -> planning.apply(statement, parent));
    SqlNode shared = new VolatileSubqueries(uncorrelated).in(statement);
    Modification own = parts.isEmpty() ? alone : planning.apply(shared, parent);
    List<Modification> others = heirs.stream().map(heir -> planning.apply(shared, heir)).toList();
    PhysicalPlan last = own.plan();
    if (WithPlanner.returning(statement) == null) {
      // Where triggers can tell, parts run after the main statement, the last one first.
      others.reversed().forEach(this::add);
    } else {
      last =
          scope
              .query(
                  Trees.unionAll(
                      Stream.concat(Stream.of(own), others.stream()).map(this::add).toList()))
              .plan();
    }
    return new Modification(
        new ModifyPlan.WithModifications(parts, last, last.columns(), last.notes(), counted),
        own.columns(),
        scope.parameters());
  }

  /** Makes a modification a part of the statement; returns a query for what it returns. */
  private SqlNode add(Modification modification) {
    PhysicalPlan last = modification.plan();
    if (last instanceof ModifyPlan.WithModifications all) {
      parts.addAll(all.parts());
      counted.addAll(all.counted());
      last = all.last();
    }
    SqlNode rows = add(last, modification.columns());
    counted.add(parts.getLast().name());
    return rows;
  }

  private SqlNode add(PhysicalPlan part, List<PlannedStatement.ResultColumn> columns) {
    SqlWithItem item = Trees.withItem("changed");
    String table = scope.workingTable(item);
    parts.add(new PhysicalPlan.NamedQuery(table, part));
    return scope.reading(item, table, columns).query;
  }

  /** Makes each uncorrelated volatile subquery a part, so that it runs once for all tables. */
  private final class VolatileSubqueries extends ModificationShuttle {
    /** {@code SET (a, b) = (SELECT ...)} has the same subquery once for each column. */
    private final Map<SqlNode, SqlNode> replaced = new IdentityHashMap<>();

    private final Set<SqlNode> uncorrelated;

    VolatileSubqueries(Set<SqlNode> uncorrelated) {
      this.uncorrelated = uncorrelated;
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (!call.isA(SqlKind.QUERY) || RowAssignment.partOf(call) != null) {
        return super.visit(call);
      }
      if (!replaced.containsKey(call)
          && uncorrelated.contains(call)
          && planned(call) instanceof Query query
          && !RepeatedParts.isRepeatable(query.plan())) {
        replaced.put(call, add(query.plan(), query.columns()));
      }
      return replaced.getOrDefault(call, call);
    }

    /** Null for a query that needs its place in the statement, such as an item of FROM. */
    private @Nullable Query planned(SqlNode query) {
      try {
        return scope.query(query);
      } catch (DatabaseException failure) {
        if (failure.state().code().startsWith("42")) {
          return null;
        }
        throw failure;
      }
    }
  }
}
