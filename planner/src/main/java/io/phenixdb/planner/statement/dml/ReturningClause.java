package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The output of a modification: RETURNING, or the generated keys that a client asked for.
 *
 * @param expressions over the columns of a changed row
 * @param list null, or a RETURNING with subqueries that a query over the rows of {@code
 *     expressions} computes
 */
record ReturningClause(
    List<Expression> expressions, List<ResultColumn> columns, @Nullable RowQuery list) {
  /** Neither. */
  static final ReturningClause NOTHING = new ReturningClause(List.of(), List.of(), null);

  /** Items over the changed rows. */
  private record RowQuery(SqlNodeList items, ReturnedVersions versions) {}

  /** A working table with the rows of a clause, and the FROM clause that reads it. */
  private record Rows(String workingTable, SqlNode from) {}

  /** The clause of INSERT, UPDATE, DELETE and MERGE. */
  static ReturningClause of(
      @Nullable SqlNodeList returning, TargetTable target, StatementScope scope) {
    if (returning != null) {
      ReturnedVersions versions = ReturnedVersions.in(returning, target, List.of());
      if (!hasQuery(returning)) {
        return direct(returning, versions, target.columnCount(), target, scope);
      }
      ReturningClause rows =
          versions.addTo(allColumns(target, scope), target, target.columnCount());
      return new ReturningClause(
          rows.expressions(), rows.columns(), new RowQuery(returning, versions));
    }
    GeneratedKeys keys = scope.context().generatedKeys();
    return keys.wanted() ? generated(keys, target) : NOTHING;
  }

  private static ReturningClause allColumns(TargetTable target, StatementScope scope) {
    return direct(SqlNodeList.of(SqlIdentifier.star(SqlParserPos.ZERO)), target, scope);
  }

  private Rows rows(ReturnedVersions versions, TargetTable target, StatementScope scope) {
    SqlWithItem unread = Trees.withItem(target.alias());
    String name = scope.workingTable(unread);
    SqlNode rows = ChangePlanner.named(scope.reading(unread, name, columns).query, target.alias());
    return new Rows(name, versions.over(target.inSchema(rows)));
  }

  /**
   * Items that may read the old and the new row.
   *
   * @param oldRow the position of the former
   */
  static ReturningClause direct(
      SqlNodeList items,
      ReturnedVersions versions,
      int oldRow,
      TargetTable target,
      StatementScope scope) {
    if (versions.names().isEmpty()) {
      return direct(items, target, scope);
    }
    ReturningClause all = versions.addTo(allColumns(target, scope), target, oldRow);
    StatementScope.Scalars scalars =
        scope.scalars(items.getList(), all.rows(versions, target, scope).from());
    return new ReturningClause(
        scalars.expressions().stream()
            .map(each ->
                ColumnPositions.replaced(
                    each,
                    column ->
                        ScalarList.cast(all.expressions().get(column.index()), column.type())))
            .toList(),
        scalars.columns(),
        null);
  }

  /** Items without correlated subqueries. */
  static ReturningClause direct(SqlNodeList items, TargetTable target, StatementScope scope) {
    StatementScope.Scalars scalars = scope.scalars(items.getList(), target.shown());
    if (scalars.expressions().stream()
        .flatMap(each -> ColumnPositions.of(each).stream())
        .anyMatch(position -> position >= target.columnCount())) {
      throw StatementErrors.unsupported(
          items, "RETURNING cannot return ctid, xmin or the tier of a row", "return its key");
    }
    return new ReturningClause(scalars.expressions(), scalars.columns(), null);
  }

  static boolean hasQuery(SqlNodeList items) {
    return Calls.anyIn(items, call -> call.isA(SqlKind.QUERY));
  }

  /**
   * The whole statement. Subqueries of RETURNING read what was there before it:
   *
   * <pre>{@code
   * INSERT INTO t VALUES (1) RETURNING (SELECT COUNT(*) FROM u WHERE u.a = t.a)
   *
   * WithModifications
   *   Insert t                                                  part t$0
   *   SELECT (SELECT COUNT(*) FROM u WHERE u.a = t.a) FROM t$0 AS t
   * }</pre>
   */
  Modification modification(ModifyPlan plan, TargetTable target, StatementScope scope) {
    if (target.isAuthorized()) {
      scope.authorize(plan);
    }
    RowQuery later = list;
    if (later == null) {
      return new Modification(plan, columns, scope.parameters());
    }

    Rows rows = rows(later.versions(), target, scope);
    Query query =
        scope.query(
            Selects.of(later.items().getParserPosition(), later.items(), rows.from(), null));
    return new Modification(
        new ModifyPlan.WithModifications(
            List.of(new PhysicalPlan.NamedQuery(rows.workingTable(), plan)),
            query.plan(),
            query.plan().columns(),
            query.plan().notes(),
            Set.of(rows.workingTable())),
        query.columns(),
        scope.parameters());
  }

  private static ReturningClause generated(GeneratedKeys keys, TargetTable target) {
    TableDefinition table = target.definition();
    List<Expression> expressions = new ArrayList<>();
    List<ResultColumn> columns = new ArrayList<>();
    for (int ordinal : ordinals(keys, table)) {
      ColumnDefinition column = table.columns().get(ordinal);
      expressions.add(new Expression.Column(ordinal, column.type()));
      columns.add(
          new ResultColumn(
              column.name(),
              column.type(),
              column.nullable(),
              table.name().schema(),
              table.name().name(),
              column.name(),
              column.identity() != IdentityKind.NONE));
    }
    return new ReturningClause(expressions, columns, null);
  }

  private static List<Integer> ordinals(GeneratedKeys keys, TableDefinition table) {
    if (!keys.columns().isEmpty()) {
      List<Integer> named = new ArrayList<>();
      for (String name : keys.columns()) {
        int ordinal = table.columnOrdinal(name);
        if (ordinal < 0) {
          ordinal = table.columnOrdinal(name.toLowerCase(Locale.ROOT));
        }
        if (ordinal < 0) {
          throw new DatabaseException(
              SqlState.UNDEFINED_COLUMN,
              "table " + table.name().name() + " has no column " + name + " to return");
        }
        named.add(ordinal);
      }
      return named;
    }
    Set<Integer> generated = new TreeSet<>();
    for (int i = 0; i < table.columns().size(); i++) {
      if (table.columns().get(i).identity() != IdentityKind.NONE) {
        generated.add(i);
      }
    }
    if (generated.isEmpty() && table.primaryKey() != null) {
      generated.addAll(table.primaryKey().columns());
    }
    return List.copyOf(generated);
  }

  List<PlanColumn> planColumns() {
    List<PlanColumn> plan = new ArrayList<>();
    for (ResultColumn column : columns) {
      plan.add(new PlanColumn(column.label(), column.type(), column.nullable()));
    }
    return plan;
  }
}
