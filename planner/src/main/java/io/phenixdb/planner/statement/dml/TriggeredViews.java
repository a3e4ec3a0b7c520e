package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/**
 * Views that INSTEAD OF triggers change. Such a view is planned as a table without constraints that
 * has the view's id, name and columns. Stateless.
 */
public final class TriggeredViews {
  private static final String ALIAS = "$view";

  private TriggeredViews() {}

  /** Whether a trigger runs instead of the change that needs a privilege. */
  static boolean isTriggered(ViewDefinition view, Privilege privilege, Catalog catalog) {

    return catalog.triggersOf(view.id()).stream()
        .anyMatch(trigger ->
            trigger.eachRow()
                && trigger.events().stream()
                    .anyMatch(event -> event.name().equals(privilege.name())));
  }

  /** The view of a name as a table, if a trigger runs instead of its INSERT; else null. */
  public static @Nullable TableDefinition forInsert(SqlIdentifier name, StatementScope scope) {
    CatalogNames names = new CatalogNames(scope.context());
    Catalog catalog = scope.context().catalog();
    return names.findTable(name) == null
            && names.find(name, catalog::view) instanceof ViewDefinition view
            && isTriggered(view, Privilege.INSERT, catalog)
        ? target(view, ALIAS, Privilege.INSERT, scope).definition()
        : null;
  }

  /** The view as the target of a statement; 42501 without the privilege on it. */
  static TargetTable target(
      ViewDefinition view, String alias, Privilege privilege, StatementScope scope) {
    new AccessCheck(scope.context()).require(privilege, view);
    ViewRows rows = rows(view, scope.context(), scope);
    return new TargetTable(rows.table(), alias, rows, view);
  }

  /** The rows of the view as those of its table. */
  static ViewRows rows(ViewDefinition view, PlanningContext user, StatementScope scope) {
    List<ResultColumn> columns = columns(view, scope);
    List<ColumnDefinition> stored = new ArrayList<>();
    Map<String, Integer> ordinals = new LinkedHashMap<>();
    List<SqlNode> items = new ArrayList<>();
    items.add(Trees.as(Trees.cast(Trees.number(0), DataType.BIGINT), ViewRows.ROW_ID));
    for (ResultColumn column : columns) {
      int ordinal = ordinals.size();
      ordinals.put(column.label(), ordinal);
      stored.add(new ColumnDefinition(ordinal + 1, column.label(), column.type(), true));
      items.add(Trees.as(Trees.name(ALIAS, column.label()), column.label()));
      items.add(Trees.as(Trees.name(ALIAS, column.label()), ViewRows.column(ordinal)));
    }
    SqlNode rows = Selects.of(items, Trees.as(Trees.name(view.name()), ALIAS), null);
    // RETURNING reads the rows that the triggers return, so only the columns of this matter.
    SqlWithItem item = Trees.withItem(ALIAS);
    SqlNode shown = scope.reading(item, scope.workingTable(item), columns).query;
    TableDefinition definition =
        new TableDefinition(
            view.id(), view.name(), stored, null, List.of(), List.of(), List.of(), null, null);
    return new ViewRows(definition, ordinals, rows, shown, shown, Map.of(), user.user());
  }

  /** The columns of the view, all nullable, found without the privilege to read it. */
  private static List<ResultColumn> columns(ViewDefinition view, StatementScope scope) {
    List<ResultColumn> columns = new ArrayList<>();
    for (ResultColumn column :
        scope.columns(
            Selects.all(scope.readingAs(view, StoredSql.query(view.sql()), false, false)))) {
      String name =
          columns.size() < view.columnNames().size()
              ? view.columnNames().get(columns.size())
              : column.label();
      columns.add(new ResultColumn(name, column.type(), true, "", "", "", false));
    }
    return columns;
  }
}
