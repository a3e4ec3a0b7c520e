package io.phenixdb.planner.rewrite.changes;

import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.rewrite.graph.TableOperator;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;

/**
 * The changes of a table as a table: what was done, when and by which commit, then the table's
 * columns. Its operands are those of {@link
 * io.phenixdb.planner.plan.physical.PhysicalPlan.Changes}. Immutable.
 */
final class ChangesFunction extends TableOperator {
  private final TableDefinition table;
  private final List<TableDefinition> descendants;
  private final boolean ofConsumer;

  ChangesFunction(TableDefinition table, List<TableDefinition> descendants, boolean ofConsumer) {
    super("CHANGES(" + table.name() + (descendants.isEmpty() ? ")" : " *)"));
    this.descendants = descendants;
    this.table = table;
    this.ofConsumer = ofConsumer;
  }

  TableDefinition table() {
    return table;
  }

  List<TableDefinition> descendants() {
    return descendants;
  }

  boolean isOfConsumer() {
    return ofConsumer;
  }

  @Override
  public RelDataType rowType(PhenixTypeFactory types) {
    RelDataTypeFactory.Builder builder = types.builder();
    builder.add("change", types.of(DataType.VARCHAR, false));
    builder.add("committed_at", types.of(DataType.TIMESTAMP, false));
    builder.add("commit_id", types.of(DataType.BIGINT, false));
    for (ColumnDefinition column : table.columns()) {
      builder.add(column.name(), types.of(column.type(), true));
    }
    // A table may have a column of one of these names; it gets a number behind it.
    return builder.uniquify().build();
  }
}
