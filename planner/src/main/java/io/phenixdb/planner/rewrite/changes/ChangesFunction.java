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
  private final List<TableDefinition> tables;
  private final boolean asJson;
  private final boolean ofConsumer;

  ChangesFunction(List<TableDefinition> tables, boolean asJson, boolean ofConsumer) {
    super(
        "CHANGES("
            + (asJson
                ? tables.stream().map(TableDefinition::name).toList()
                : tables.getFirst().name() + (tables.size() == 1 ? "" : " *"))
            + ")");
    this.tables = List.copyOf(tables);
    this.asJson = asJson;
    this.ofConsumer = ofConsumer;
  }

  TableDefinition table() {
    return tables.getFirst();
  }

  List<TableDefinition> others() {
    return tables.subList(1, tables.size());
  }

  /** Whether the rows are JSON objects, so that the tables need no common columns. */
  boolean isJson() {
    return asJson;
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
    if (asJson) {
      builder.add("schema_name", types.of(DataType.VARCHAR, false));
      builder.add("table_name", types.of(DataType.VARCHAR, false));
      builder.add("old_row", types.of(DataType.JSON, true));
      builder.add("new_row", types.of(DataType.JSON, true));
      return builder.build();
    }
    for (ColumnDefinition column : table().columns()) {
      builder.add(column.name(), types.of(column.type(), true));
    }
    // A table may have a column of one of these names; it gets a number behind it.
    return builder.uniquify().build();
  }
}
