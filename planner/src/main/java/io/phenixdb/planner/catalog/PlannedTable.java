package io.phenixdb.planner.catalog;

import io.phenixdb.planner.type.PhenixTypeFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.TranslatableTable;
import org.apache.calcite.schema.impl.AbstractTable;

/** A query that the statement itself has put in the place of a table, parameters included. */
public final class PlannedTable extends AbstractTable implements TranslatableTable {
  private final Function<PhenixTypeFactory, RelDataType> rowType;
  private final Function<RelDataType, RelNode> rows;

  /**
   * A query.
   *
   * @param rowType names and types of its columns, which may be hidden ones
   * @param rows plans it, each time that it is read
   */
  public PlannedTable(Function<PhenixTypeFactory, RelDataType> rowType, Supplier<RelNode> rows) {
    this(rowType, ignored -> rows.get());
  }

  /** The same for a query that is planned with its row type at hand. */
  public PlannedTable(
      Function<PhenixTypeFactory, RelDataType> rowType, Function<RelDataType, RelNode> rows) {
    this.rowType = rowType;
    this.rows = rows;
  }

  @Override
  public RelDataType getRowType(RelDataTypeFactory factory) {
    return rowType.apply((PhenixTypeFactory) factory);
  }

  @Override
  public RelNode toRel(RelOptTable.ToRelContext context, RelOptTable table) {
    return RelOptUtil.createCastRel(rows.apply(table.getRowType()), table.getRowType(), true);
  }
}
