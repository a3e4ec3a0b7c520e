package io.phenixdb.planner.logical.lookup;

import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;

/** Drops a table's own name before its columns, so that a text survives a renaming. */
public final class UnqualifiedColumns extends SqlShuttle {
  private final String table;

  /** Drops the simple name of a table. */
  public UnqualifiedColumns(String table) {
    this.table = table;
  }

  @Override
  public SqlNode visit(SqlIdentifier id) {
    return id.names.size() == 2 && id.names.getFirst().equals(table) ? id.getComponent(1) : id;
  }
}
