package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.optimizer.fact.SubqueryParameters;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.security.policy.SecuredScan;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlHint;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlTableRef;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Puts the conditions of row policies on the scans of one statement. Every scan shows what the user
 * may SELECT; the scan of a table that an UPDATE or DELETE changes carries a hint, and shows what
 * the user may change besides. Confined to the statement.
 */
final class PolicyFilters {
  /** The hint that names the command which the rows of a scan are for. */
  static final String HINT = "row_policy";

  private static final SqlParserPos ZERO = SqlParserPos.ZERO;

  private final ActingUser user;
  private final Deque<Long> open = new ArrayDeque<>();

  PolicyFilters(ActingUser user) {
    this.user = user;
  }

  /** A table whose rows are read for a command. */
  static SqlNode forCommand(SqlIdentifier table, Command command) {
    SqlHint hint =
        new SqlHint(
            ZERO,
            Trees.name(HINT),
            SqlNodeList.of(Trees.name(command.name().toLowerCase(Locale.ROOT))),
            SqlHint.HintOptionFormat.ID_LIST);
    return new SqlTableRef(ZERO, table, SqlNodeList.of(hint));
  }

  /** The hints of a scan whose rows are locked, so that the policies for UPDATE apply too. */
  static List<RelHint> forLocking(List<RelHint> hints) {
    RelHint update = RelHint.builder(HINT).hintOption(Command.UPDATE.name()).build();
    return Stream.concat(hints.stream(), Stream.of(update)).toList();
  }

  /**
   * The rows that the acting user may reach.
   *
   * @param rows all rows of the table: a scan, or the query of a continuous aggregate
   * @throws DatabaseException 42P17 for a policy that reads its own table
   */
  RelNode apply(TableDefinition table, RelNode rows) {
    RowConditions conditions = RowConditions.of(user.context(), table);
    if (conditions == null) {
      return rows;
    }
    if (open.contains(table.id())) {
      throw new DatabaseException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "infinite recursion: a policy of table " + table.name() + " reads the table itself");
    }
    open.push(table.id());
    try {
      List<RelHint> hints = rows instanceof LogicalTableScan scan ? scan.getHints() : List.of();
      Filter filter = user.filter(table, conditions.reachable(commands(hints)));
      return filter == null ? rows : secured(rows, filter);
    } finally {
      open.pop();
    }
  }

  private static RelNode secured(RelNode rows, Filter bound) {
    // The columns of a history table are nullable where those of its table are not.
    List<RexNode> columns = Plans.columns(rows);
    Filter filter =
        bound.copy(
            bound.getTraitSet(),
            rows,
            bound.getCondition().accept(Rewrites.substituted(columns::get)));
    return rows instanceof LogicalTableScan scan
            && !SubqueryParameters.hasOtherSubqueries(filter.getCondition())
            && !RexUtil.containsCorrelation(filter.getCondition())
        ? new SecuredScan(scan, filter.getCondition())
        : OptimizerBarrier.security(filter);
  }

  private static Set<Command> commands(List<RelHint> hints) {
    Set<Command> commands = EnumSet.of(Command.SELECT);
    for (RelHint hint : hints) {
      if (hint.hintName.equals(HINT)) {
        hint.listOptions.forEach(
            name -> commands.add(Command.valueOf(name.toUpperCase(Locale.ROOT))));
      }
    }
    return commands;
  }
}
