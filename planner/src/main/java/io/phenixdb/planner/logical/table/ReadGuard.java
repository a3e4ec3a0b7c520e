package io.phenixdb.planner.logical.table;

import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalTableScan;

/**
 * Is asked before a relation becomes part of a plan, which is the one way to read it; each method
 * raises 42501 to refuse. Confined to the statement.
 */
public interface ReadGuard {
  /** Before rows of a base table are read. */
  void read(TableDefinition table);

  /** The rows of a scan that row policies let be seen. */
  RelNode visible(TableDefinition table, LogicalTableScan scan);

  /** Before a view is planned in place of its name. */
  void read(ViewDefinition view);

  /** Before a system table is read. */
  void read(SystemTable table);
}
