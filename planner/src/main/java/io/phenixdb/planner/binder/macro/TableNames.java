package io.phenixdb.planner.binder.macro;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the table names in FROM for a call that is being expanded. Confined to one statement.
 */
public record TableNames(ExpressionBinder binder, Scope scope) {
  /** The base table that a name means, or of which it means a partition; else null. */
  public @Nullable TableDefinition table(SqlIdentifier name) {
    Catalog catalog = context().catalog();
    return scope.table(name) != null
        ? null
        : context()
            .find(
                name.names,
                full ->
                    catalog.view(full) instanceof ViewDefinition view
                        ? catalog.partitioned(view.id())
                        : catalog.table(full));
  }

  /**
   * The base table that a function is given by its name, and whose rows it names by their key.
   *
   * @throws DatabaseException 42P01 if there is none, 42P17 if it has no primary key
   */
  public TableDefinition keyedTable(String name, SqlNode place, String function) {
    List<String> parts = Identifiers.parts(name);
    TableDefinition table =
        scope.table(new SqlIdentifier(parts, place.getParserPosition())) != null
            ? null
            : context().find(parts, context().catalog()::table);
    if (table == null) {
      throw StatementErrors.at(
          place, SqlState.UNDEFINED_TABLE, "table \"" + name + "\" does not exist");
    }
    if (table.primaryKey() == null) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          function + " names rows by their primary key, which " + table.name() + " lacks",
          "add a PRIMARY KEY");
    }
    return table;
  }

  /** The names of the columns of a query or a table. */
  public List<String> columns(SqlNode rows) {
    return binder
        .relations()
        .describing(
            () -> binder.query(rows instanceof SqlIdentifier ? Selects.all(rows) : rows, scope))
        .names();
  }

  /** Where names are looked up. */
  public PlanningContext context() {
    return binder.relations().context();
  }
}
