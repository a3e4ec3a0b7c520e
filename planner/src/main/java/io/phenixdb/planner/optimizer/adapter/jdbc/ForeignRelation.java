package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.foreign.ForeignLogin;
import io.phenixdb.planner.catalog.foreign.SourceTable;
import io.phenixdb.planner.logical.table.BaseTable;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.plan.RelOptAbstractTable;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.jspecify.annotations.Nullable;

/**
 * A foreign table as one user reads it. It has the row type of a base table. The source is asked
 * only when a plan needs it, so that definitions work while it is unavailable. Confined to one
 * planning.
 */
public final class ForeignRelation extends RelOptAbstractTable {
  private final TableDefinition table;
  private final PlanningContext context;
  private @Nullable SourceTable source;

  private ForeignRelation(TableDefinition table, PlanningContext context, RelDataType rowType) {
    super(null, table.name().name(), rowType);
    this.table = table;
    this.context = context;
  }

  /** A scan of a foreign table for the user of a context. */
  public static LogicalTableScan scan(
      RelOptCluster cluster, TableDefinition table, PlanningContext context, List<RelHint> hints) {
    return LogicalTableScan.create(
        cluster,
        new ForeignRelation(table, context, rowType(table, cluster.getTypeFactory())),
        hints);
  }

  /**
   * How the user of a context reaches a server: 42501 without external access, 42704 without a
   * mapping.
   */
  public static ForeignLogin login(ForeignServer server, PlanningContext context) {
    if (!context.externalAccess()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: with enable_external_access = off this session may not use foreign servers");
    }
    return ForeignLogin.of(server, context.user(), context.catalog().access());
  }

  TableDefinition table() {
    return table;
  }

  ForeignLogin login() {
    return login(context.catalog().serverOf(table), context);
  }

  SourceTable source() {
    if (source == null) {
      source = context.statistics().foreignSources().describe(login(), table);
    }
    return source;
  }

  @Override
  public List<String> getQualifiedName() {
    return List.of(table.name().schema(), table.name().name());
  }

  @Override
  public double getRowCount() {
    return Math.max(1, source().rows());
  }

  private static RelDataType rowType(TableDefinition table, RelDataTypeFactory types) {
    RelDataTypeFactory.Builder row = types.builder();
    for (RelDataTypeField field : new BaseTable(table, _ -> 0).getRowType(types).getFieldList()) {
      boolean absent =
          field.getIndex() > table.columns().size(); // The tier and the times of a row.
      row.add(
          field.getName(),
          absent ? types.createTypeWithNullability(field.getType(), true) : field.getType());
    }
    return row.build();
  }
}
