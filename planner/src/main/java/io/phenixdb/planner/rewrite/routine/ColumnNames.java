package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The names in a statement that mean columns even if a variable has the same name: result columns
 * in ORDER BY and GROUP BY and, where columns come first, those of the tables around the name.
 */
final class ColumnNames {
  private final PlanningContext context;
  private final boolean columnsFirst;
  private final Set<SqlParserPos> found = new HashSet<>();

  ColumnNames(SqlNode statement, PlanningContext context, boolean columnsFirst) {
    this.context = context;
    this.columnsFirst = columnsFirst;
    visit(statement, Set.of());
  }

  /** Whether the name at this place of the text is a column. */
  boolean contains(SqlIdentifier name) {
    return found.contains(name.getParserPosition());
  }

  private void visit(@Nullable SqlNode node, Set<String> visible) {
    switch (node) {
      case SqlIdentifier name when name.isSimple() && visible.contains(name.getSimple()) ->
          found.add(name.getParserPosition());
      case SqlNodeList list -> list.forEach(each -> visit(each, visible));
      case SqlOrderBy ordered -> {
        visit(ordered.query, visible);
        if ((ordered.query instanceof SqlWith with ? with.body : ordered.query)
            instanceof SqlSelect select) {
          visit(ordered.orderList, with(visible, select.getFrom()));
          resultColumns(ordered.orderList, select);
        }
      }
      case SqlSelect select -> {
        operands(select, with(visible, select.getFrom()));
        resultColumns(Objects.requireNonNullElse(select.getGroup(), SqlNodeList.EMPTY), select);
      }
      case InsertStatement insert -> {
        visit(insert.getSource(), visible);
        visit(insert.conflict(), with(visible, insert.getTargetTable()));
        visit(insert.returning(), with(visible, insert.getTargetTable()));
      }
      case UpdateStatement update -> {
        Set<String> inner = with(with(visible, update.getTargetTable()), update.from());
        operands(update, inner);
        visit(update.from(), inner);
        visit(update.returning(), inner);
      }
      case DeleteStatement delete -> {
        Set<String> inner = with(with(visible, delete.getTargetTable()), delete.using());
        operands(delete, inner);
        visit(delete.using(), inner);
        visit(delete.returning(), inner);
      }
      case SqlCall call -> operands(call, visible);
      case null, default -> {}
    }
  }

  private void operands(SqlCall call, Set<String> visible) {
    call.getOperandList().forEach(operand -> visit(operand, visible));
  }

  /** Notes the keys that are nothing but the name of a column of the result. */
  private void resultColumns(SqlNodeList keys, SqlSelect select) {
    Set<String> labels = labels(select);
    for (SqlNode key : keys) {
      SqlNode bare = key;
      while (bare.isA(Set.of(SqlKind.DESCENDING, SqlKind.NULLS_FIRST, SqlKind.NULLS_LAST))) {
        bare = ((SqlCall) bare).operand(0);
      }
      if (bare instanceof SqlIdentifier) {
        visit(bare, labels);
      }
    }
  }

  private static Set<String> labels(SqlSelect select) {
    Set<String> labels = new HashSet<>();
    for (SqlNode item : select.getSelectList()) {
      if (item.getKind() == SqlKind.AS) {
        labels.add(((SqlCall) item).<SqlIdentifier>operand(1).getSimple());
      } else if (item instanceof SqlIdentifier name && !name.isSimple()) {
        labels.add(name.names.getLast());
      }
    }
    return labels;
  }

  /** Some names and those of the columns of a FROM clause. */
  private Set<String> with(Set<String> outer, @Nullable SqlNode from) {
    if (!columnsFirst) {
      return outer;
    }
    Set<String> names = new HashSet<>(outer);
    switch (from) {
      case SqlJoin join -> names.addAll(with(with(outer, join.getLeft()), join.getRight()));
      case SqlCall alias when alias.getKind() == SqlKind.AS ->
          names.addAll(with(outer, alias.operand(0)));
      case SqlSelect select -> names.addAll(labels(select));
      case SqlIdentifier name
          when context.find(name.names, context.catalog()::table)
              instanceof TableDefinition table ->
          table.columns().forEach(column -> names.add(column.name()));
      case null, default -> {}
    }
    return names;
  }
}
