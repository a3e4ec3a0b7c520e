package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Restates {@code period CONTAINS moment} and {@code period CONTAINS period} as comparisons. A
 * period is the name of a table's period, or a start and an end in parentheses.
 */
record PeriodPredicates(Catalog catalog) {
  /** The comparisons for a call of CONTAINS. */
  SqlNode contains(SqlCall call, Scope scope) {
    if (!(ends(call.operand(0), scope) instanceof List<SqlNode> outer)) {
      throw StatementErrors.at(
          call.operand(0),
          SqlState.UNDEFINED_OBJECT,
          "CONTAINS needs a period on its left",
          "name the period of a table in FROM, or write PERIOD (start, end)");
    }
    SqlNode right = call.operand(1);
    return ends(right, scope) instanceof List<SqlNode> inner
        ? Trees.and(
            Trees.atMost(outer.getFirst(), inner.getFirst()),
            Trees.atMost(inner.getLast(), outer.getLast()))
        : Trees.and(Trees.atMost(outer.getFirst(), right), Trees.less(right, outer.getLast()));
  }

  /** The start and the end of a period; null for any other expression. */
  @Nullable List<SqlNode> ends(SqlNode period, Scope scope) {
    if (period instanceof SqlCall row && row.getKind() == SqlKind.ROW && row.operandCount() == 2) {
      return row.getOperandList();
    }
    if (!(period instanceof SqlIdentifier name) || name.isStar()) {
      return null;
    }
    if (!name.isSimple()) {
      List<String> properties = scope.inPatterns(variables -> variables.period(name, scope));
      return properties != null
          ? Trees.columns(name.names.getFirst(), properties)
          : ends(scope.source(name.names.subList(0, name.names.size() - 1), name), name);
    }
    for (Scope level = scope; level != null; level = level.parent()) {
      if (level.names().columns().stream().anyMatch(each -> each.name().equals(name.getSimple()))) {
        return null;
      }
      List<SqlNode> found = null;
      for (Source source : level.names().sources()) {
        if (ends(source, name) instanceof List<SqlNode> ends) {
          if (found != null) {
            throw StatementErrors.at(
                name, SqlState.AMBIGUOUS_COLUMN, "period reference \"" + name + "\" is ambiguous");
          }
          found = ends;
        }
      }
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private @Nullable List<SqlNode> ends(@Nullable Source source, SqlIdentifier period) {
    if (source == null || !(tableOf(source) instanceof TableDefinition table)) {
      return null;
    }
    List<String> columns =
        table.periodColumns(period.names.getLast()).stream()
            .flatMap(stored ->
                source.columns().stream()
                    .filter(each -> each.origin() != null && each.origin().column().equals(stored))
                    .limit(1))
            .map(Column::name)
            .toList();
    return columns.size() == 2 ? Trees.columns(source.alias(), columns) : null;
  }

  /** The table of an item, or the one whose whole rows it shows, as FOR SYSTEM_TIME does. */
  private @Nullable TableDefinition tableOf(Source source) {
    List<Column> shown = source.visible();
    if (source.table() != null
        || shown.isEmpty()
        || !(shown.getFirst().origin() instanceof Origin first)
        || !(catalog.table(new QualifiedName(first.schema(), first.table()))
            instanceof TableDefinition table)) {
      return source.table();
    }
    List<Origin> whole =
        table.visibleColumns().stream()
            .map(column -> new Origin(first.schema(), first.table(), column.name()))
            .toList();
    return whole.equals(shown.stream().map(Column::origin).toList()) ? table : null;
  }
}
