package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * The locking clauses of one SELECT. The row ids of the locked tables follow its select list, and
 * the rows are locked between ORDER BY and LIMIT.
 *
 * <p>A view or subquery in FROM inherits the clause. If it has a limit, it locks its rows itself.
 * Otherwise it passes their ids on, so that only the rows of the outer query are locked.
 */
final class Locking {
  /** A table, and how its rows are locked. */
  record Target(TableDefinition table, RowLock.Mode mode) {}

  private final List<RowLock> clauses;
  private final boolean passesOn;

  /** Those of the whole statement, by the hidden names of their row ids. */
  private final Map<String, Target> targets;

  /** The column ids of the row ids in FROM, by those names. */
  private final Map<String, Integer> rowIds = new LinkedHashMap<>();

  /**
   * The clauses of a query.
   *
   * @param limited whether it has LIMIT or OFFSET
   */
  Locking(List<RowLock> clauses, boolean limited, Map<String, Target> targets) {
    this.clauses = clauses;
    this.passesOn = !limited && clauses.stream().allMatch(RowLock::isInherited);
    this.targets = targets;
  }

  /** The same for a query without clauses. */
  static Locking none() {
    return new Locking(List.of(), false, Map.of());
  }

  /** How an item of FROM is locked; null if it is not. */
  RowLock.@Nullable Mode modeOf(String alias) {
    return clauses.stream()
        .filter(clause -> clause.aliases.isEmpty() || clause.aliases.contains(alias))
        .map(node -> node.mode)
        .reduce(RowLock.Mode::and)
        .orElse(null);
  }

  /** Refuses OF with a function or a WITH query, which a clause without OF leaves alone. */
  void requireUnnamed(String alias) {
    for (RowLock clause : clauses) {
      if (clause.aliases.contains(alias)) {
        throw StatementErrors.unsupported(
            clause,
            clause.title() + " cannot be applied to " + alias + ", which is no table",
            null);
      }
    }
  }

  /** Raises 0A000 if the query has clauses, which a construct does not allow. */
  void refuse(String construct) {
    if (!clauses.isEmpty()) {
      throw StatementErrors.unsupported(
          clauses.getFirst(),
          clauses.getFirst().title() + " is not allowed with " + construct,
          "lock the rows in a subquery that selects them from their tables");
    }
  }

  /** Notes a base table in FROM. */
  void addTable(TableDefinition table, List<Column> columns, RowLock.Mode mode) {
    String name = HiddenColumns.LOCKED + targets.size();
    targets.put(name, new Target(table, mode));
    addPassed(
        columns.stream()
            .filter(column -> column.name().equals(HiddenColumns.ROW_ID))
            .map(column -> column.named(name))
            .toList());
  }

  /** Notes the row ids among the columns of a view or subquery in FROM. */
  void addPassed(List<Column> columns) {
    for (Column column : columns) {
      if (targets.containsKey(column.name()) && column.value() instanceof RexInputRef rowId) {
        rowIds.put(column.name(), rowId.getIndex());
      }
    }
  }

  /** The row ids, as columns of the rows of FROM. */
  List<RexNode> rowIds(Relation rows) {
    return rowIds.values().stream()
        .<RexNode>map(id -> rows.column(rows.ids().indexOf(id)))
        .toList();
  }

  /** The result columns for the row ids that the query passes on. */
  List<BoundQuery.Output> passed() {
    return passesOn ? rowIds.keySet().stream().map(BoundQuery.Output::new).toList() : List.of();
  }

  /** Whether the query locks rows itself. */
  boolean locks() {
    return !passesOn && !rowIds.isEmpty();
  }

  /** Whether it may leave out rows. */
  boolean skips() {
    return clauses.stream().anyMatch(clause -> clause.mode.waiting() == RowLock.Wait.SKIP_LOCKED);
  }

  /** Locks some rows, whose ids begin at a field. There is one operator for each mode. */
  RelNode over(RelNode rows, int first) {
    List<Target> own =
        rowIds.keySet().stream().map(name -> Objects.requireNonNull(targets.get(name))).toList();
    RelNode locked = rows;
    for (RowLock.Mode mode : own.stream().map(Target::mode).distinct().toList()) {
      List<Integer> positions =
          IntStream.range(0, own.size())
              .filter(i -> own.get(i).mode().equals(mode))
              .boxed()
              .toList();
      locked =
          new LockRows(
              locked,
              positions.stream().map(i -> own.get(i).table()).toList(),
              positions.stream().map(i -> first + i).toList(),
              mode);
    }
    return locked;
  }
}
