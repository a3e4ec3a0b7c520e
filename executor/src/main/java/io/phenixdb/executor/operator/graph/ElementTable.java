package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/** Finds a graph and its tables: in the transaction, or in the statement's {@link CopiedGraph}. */
final class ElementTable {
  private ElementTable() {}

  /** The definition of an element table; 42P01 when it is gone. */
  static TableDefinition of(long tableId, ExecutionContext context) {
    if (CopiedTable.isCopy(tableId)) {
      return CopiedTable.of(tableId, context).table();
    }
    TableDefinition table = context.transaction().catalog().table(tableId);
    if (table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "a table of the graph does not exist any more: " + tableId);
    }
    return table;
  }

  /** The rows of an element table. */
  static TableReader reader(TableDefinition table, ExecutionContext context) {
    return CopiedTable.isCopy(table.id())
        ? CopiedTable.of(table.id(), context)
        : context.transaction().read(table);
  }

  /** The adjacency of a graph. The tables of a copy can be found only after this call. */
  static GraphReader graph(PropertyGraphDefinition graph, ExecutionContext context) {
    return graph.copies() instanceof List<TableDefinition> tables
        ? CopiedGraph.read(graph, tables, context)
        : context.transaction().read(graph);
  }
}
