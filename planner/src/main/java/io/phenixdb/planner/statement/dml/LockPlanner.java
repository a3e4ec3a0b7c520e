package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.SelectItems;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowLockMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans SELECT ... FOR UPDATE and FOR SHARE: a query for the rows, in the order in which they are
 * locked.
 *
 * @param part whether the rows go to another part of the statement, not to the client
 */
record LockPlanner(StatementScope scope, boolean part) {
  /** The assumed value of a LIMIT that is no constant. */
  private static final double UNKNOWN_LIMIT = 10;

  /** The estimated number of rows that a lock returns. */
  static double estimatedRows(ModifyPlan.Lock lock) {
    double input = lock.input().notes().estimatedRows();
    return switch (lock.limit()) {
      case null -> input;
      case Expression.Constant constant when constant.value() instanceof Long limit ->
          Math.min(input, limit.doubleValue());
      default -> Math.min(input, UNKNOWN_LIMIT);
    };
  }

  Modification plan(RowLock lock) {
    SqlNode from = requireNonNull(lock.select().getFrom());
    if (!RowLock.isTable(from) || isWithQuery(from) || returnsRowIds(lock)) {
      return ofJoin(lock, from);
    }
    TargetTable target = target(from);
    PhysicalPlan input = ChangePlanner.typed(scope.query(rows(lock, target)).plan(), 1, target);
    ReturningClause returning =
        ReturningClause.direct(lock.select().getSelectList(), target, scope);
    Modification modification =
        modification(lock, target.definition(), List.of(), input, returning);
    if (target.isAuthorized()) {
      scope.authorize(modification.plan());
    }
    return modification;
  }

  /** A WITH query hides a table of its name, and has no rows to lock. */
  private boolean isWithQuery(SqlNode item) {
    SqlNodeList named = scope.named();
    SqlNode source = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
    return named != null
        && source instanceof SqlIdentifier name
        && named.stream().anyMatch(each -> ((SqlWithItem) each).name.names.equals(name.names));
  }

  private static boolean returnsRowIds(RowLock lock) {
    return Calls.names(lock.select().getSelectList()).stream()
        .anyMatch(name -> name.names.getLast().equals(HiddenColumns.CTID));
  }

  private TargetTable target(SqlNode item) {
    SqlIdentifier name =
        item instanceof SqlCall aliased ? aliased.operand(0) : (SqlIdentifier) item;
    TargetTable target =
        TargetTable.of(
            name,
            item instanceof SqlCall aliased ? aliased.operand(1) : null,
            scope,
            Privilege.UPDATE);
    if (target.isTriggeredView()) {
      throw StatementErrors.unsupported(
          name,
          "the rows of a view with INSTEAD OF triggers cannot be locked",
          "lock those of its tables");
    }
    if (!target.heirs(name, scope).isEmpty()) {
      throw StatementErrors.unsupported(
          name, "the rows of a table that others inherit cannot be locked", "write FROM ONLY");
    }
    return target;
  }

  /**
   * The query with the row ids of the locked tables behind its own columns, which ORDER BY counts.
   */
  private Modification ofJoin(RowLock lock, SqlNode from) {
    List<TargetTable> targets = new ArrayList<>();
    SqlNode lockable = lockable(from, lock, targets);
    if (targets.isEmpty()) {
      throw StatementErrors.unsupported(from, lock.title() + " needs a table in FROM", null);
    }
    SqlParserPos position = lock.getParserPosition();
    List<SqlNode> items = new ArrayList<>(lock.select().getSelectList());
    targets.forEach(target -> items.add(ChangePlanner.rowId(target.alias())));
    SqlNode select =
        Selects.of(position, new SqlNodeList(items, position), lockable, lock.select().getWhere());
    SqlNode ordered =
        lock.order().isEmpty()
            ? select
            : new SqlOrderBy(position, select, lock.order(), null, null);
    PlannedStatement.Query query = part ? scope.intermediate(ordered) : scope.query(ordered);
    int width = query.columns().size() - targets.size();
    List<Expression> values =
        IntStream.range(0, width)
            .<Expression>mapToObj(
                i -> new Expression.Column(i, query.plan().columns().get(i).type()))
            .toList();
    List<TableDefinition> tables = targets.stream().map(TargetTable::definition).toList();
    return modification(
        lock,
        tables.getFirst(),
        tables,
        query.plan(),
        new ReturningClause(values, query.columns().subList(0, width), null));
  }

  /** A FROM clause in which the locked tables have only the rows that the user may update. */
  private SqlNode lockable(SqlNode item, RowLock lock, List<TargetTable> targets) {
    if (item instanceof SqlJoin join) {
      return new SqlJoin(
          join.getParserPosition(),
          lockable(join.getLeft(), lock, targets),
          join.isNaturalNode(),
          join.getJoinTypeNode(),
          lockable(join.getRight(), lock, targets),
          join.getConditionTypeNode(),
          join.getCondition());
    }
    if (!lock.locks(item) || isWithQuery(item)) {
      return item;
    }
    TargetTable target = RowLock.isTable(item) ? target(item) : null;
    if (target == null || (target.isAuthorized() && target.partition() == null)) {
      throw StatementErrors.unsupported(
          item,
          lock.title() + " of a join locks tables, not views, subqueries or functions",
          "name the tables with OF");
    }
    targets.add(target);
    return target.rows(Command.UPDATE);
  }

  private Modification modification(
      RowLock lock,
      TableDefinition table,
      List<TableDefinition> joined,
      PhysicalPlan input,
      ReturningClause returning) {
    RowLockMode mode =
        switch (lock.strength()) {
          case UPDATE -> RowLockMode.UPDATE;
          case NO_KEY_UPDATE -> RowLockMode.NO_KEY_UPDATE;
          case SHARE -> RowLockMode.SHARE;
          case KEY_SHARE -> RowLockMode.KEY_SHARE;
        };
    ModifyPlan plan =
        new ModifyPlan.Lock(
            table,
            input,
            mode,
            mode.strength(),
            switch (lock.waiting()) {
              case WAIT -> ModifyPlan.Locked.WAIT;
              case NOWAIT -> ModifyPlan.Locked.FAIL;
              case SKIP_LOCKED -> ModifyPlan.Locked.SKIP;
            },
            true,
            count(lock.fetch()),
            count(lock.offset()),
            joined,
            returning.expressions(),
            returning.planColumns(),
            input.notes());
    return new Modification(plan, returning.columns(), scope.parameters());
  }

  private static SqlNode rows(RowLock lock, TargetTable target) {
    SqlParserPos position = lock.getParserPosition();
    List<SqlNode> items = new ArrayList<>();
    items.add(target.rowId());
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      items.add(target.column(ordinal));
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

  /** The number of rows in LIMIT or OFFSET. */
  private @Nullable Expression count(@Nullable SqlNode node) {
    return switch (node) {
      case null -> null;
      case SqlDynamicParam parameter -> {
        scope.parameter(parameter.getIndex(), DataType.BIGINT);
        yield new Expression.Parameter(parameter.getIndex(), DataType.BIGINT);
      }
      case SqlNumericLiteral number ->
          new Expression.Constant(number.longValue(true), DataType.BIGINT);
      default ->
          scope.scalars(List.of(Trees.cast(node, DataType.BIGINT)), null).expressions().getFirst();
    };
  }
}
