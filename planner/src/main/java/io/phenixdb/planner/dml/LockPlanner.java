package io.phenixdb.planner.dml;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.planner.command.PlannedStatement.Modification;
import io.phenixdb.planner.convert.StatementScope;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.physical.ModifyPlan;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.syntax.SelectItems;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.storage.access.RowPolicy.Command;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans SELECT ... FOR UPDATE and FOR SHARE: a query for the rows, in the order in which they are
 * locked.
 */
final class LockPlanner {
  private final StatementScope scope;

  LockPlanner(StatementScope scope) {
    this.scope = scope;
  }

  Modification plan(RowLock lock) {
    TargetTable target = TargetTable.of(lock.table(), lock.alias(), scope);
    if (!target.heirs(lock.table(), scope).isEmpty()) {
      throw StatementErrors.unsupported(
          lock, "the rows of a table that others inherit cannot be locked", "write FROM ONLY");
    }
    PhysicalPlan input = ChangePlanner.typed(scope.query(rows(lock, target)).plan(), 1, target);
    ReturningClause returning =
        ReturningClause.direct(lock.select().getSelectList(), target, scope);
    ModifyPlan plan =
        new ModifyPlan.Lock(
            target.definition(),
            input,
            switch (lock.strength()) {
              case UPDATE -> LockStrength.EXCLUSIVE;
              case SHARE -> LockStrength.SHARED;
            },
            switch (lock.waiting()) {
              case WAIT -> ModifyPlan.Locked.WAIT;
              case NOWAIT -> ModifyPlan.Locked.FAIL;
              case SKIP_LOCKED -> ModifyPlan.Locked.SKIP;
            },
            count(lock.fetch()),
            count(lock.offset()),
            returning.expressions(),
            returning.planColumns(),
            input.notes());
    return new Modification(plan, returning.columns(), scope.parameters());
  }

  private static SqlNode rows(RowLock lock, TargetTable target) {
    SqlParserPos position = lock.getParserPosition();
    List<SqlNode> items = new ArrayList<>();
    items.add(ChangePlanner.rowId(target.alias()));
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      items.add(ChangePlanner.column(target, ordinal));
    }
    SqlNode select =
        Selects.of(
            position,
            new SqlNodeList(items, position),
            target.rows(Command.UPDATE),
            lock.select().getWhere());
    if (lock.order().isEmpty()) {
      return select;
    }
    SqlNodeList order =
        new SelectItems(lock.select().getSelectList()).expressions(lock.order(), position);
    return new SqlOrderBy(position, select, order, null, null);
  }

  /** A number of rows: a literal or a parameter. */
  private @Nullable Expression count(@Nullable SqlNode node) {
    return switch (node) {
      case null -> null;
      case SqlDynamicParam parameter -> {
        scope.parameter(parameter.getIndex(), DataType.BIGINT);
        yield new Expression.Parameter(parameter.getIndex(), DataType.BIGINT);
      }
      default -> new Expression.Constant(((SqlLiteral) node).longValue(true), DataType.BIGINT);
    };
  }
}
