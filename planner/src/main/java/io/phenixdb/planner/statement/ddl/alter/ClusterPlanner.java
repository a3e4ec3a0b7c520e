package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.tier.ClusterTable;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.error.SqlState;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans CLUSTER. Stateless. */
public final class ClusterPlanner {
  private ClusterPlanner() {}

  /** The command. An index stands for its first column. */
  public static Command plan(ClusterTable statement, DdlScope scope) {
    TableDefinition table = scope.names().table(statement.table);
    CatalogNames.requireLocal(table, statement.table, "be clustered");
    ColumnDefinition column = table.columns().get(ordinal(statement, table, scope));
    Layout layout = column.type().layout();
    if (layout == Layout.ARRAY) {
      throw StatementErrors.unsupported(
          statement,
          "a table cannot be clustered by a column of type " + column.type(),
          "choose a column of numbers, times, texts or vectors");
    }
    return new Command.Cluster(table, column.id());
  }

  private static int ordinal(ClusterTable statement, TableDefinition table, DdlScope scope) {
    if (statement.column instanceof SqlIdentifier column) {
      return CatalogNames.column(table, column);
    }
    if (!(statement.index instanceof SqlIdentifier index)) {
      throw StatementErrors.unsupported(
          statement,
          "CLUSTER does not remember the key of table " + table.name(),
          "add BY (column) or USING index");
    }
    String name = CatalogNames.last(index);
    for (VectorIndexDefinition vectors : scope.catalog().vectorIndexesOf(table.id())) {
      if (vectors.name().name().equals(name)) {
        return vectors.column();
      }
    }
    return Stream.concat(
            table.keys().stream()
                .filter(key -> key.name().equals(name))
                .map(KeyDefinition::columns),
            scope.catalog().indexesOf(table.id()).stream()
                .filter(each -> each.name().name().equals(name))
                .map(IndexDefinition::columns))
        .findFirst()
        .orElseThrow(() ->
            StatementErrors.at(
                index,
                SqlState.UNDEFINED_OBJECT,
                "table " + table.name() + " has no ordered or vector index \"" + name + "\""))
        .getFirst();
  }
}
