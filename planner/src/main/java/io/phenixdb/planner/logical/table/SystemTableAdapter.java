package io.phenixdb.planner.logical.table;

import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.impl.AbstractTable;
import org.jspecify.annotations.Nullable;

/** A table of information_schema or sys. */
public final class SystemTableAdapter extends AbstractTable {
  private final SystemTable table;

  /** The adapter of a table. */
  public SystemTableAdapter(SystemTable table) {
    this.table = table;
  }

  @Override
  public RelDataType getRowType(RelDataTypeFactory factory) {
    PhenixTypeFactory types = (PhenixTypeFactory) factory;
    RelDataTypeFactory.Builder builder = types.builder();
    for (SystemTable.Column column : table.columns()) {
      PostgresType postgres = column.postgres();
      builder.add(
          column.name(),
          postgres != null && column.typeOid() == postgres.oid()
              ? types.of(postgres, true)
              : types.of(column.type(), true));
    }
    return builder.build();
  }

  @Override
  public <C> @Nullable C unwrap(Class<C> type) {
    return type.isInstance(table) ? type.cast(table) : super.unwrap(type);
  }
}
