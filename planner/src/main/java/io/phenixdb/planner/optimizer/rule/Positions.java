package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.schema.TransientTable;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * Turns the order in which VALUES, set-returning functions and RETURNING give their rows into a
 * sort. Stateless.
 */
final class Positions {
  private Positions() {}

  /** A plan whose source is sorted by position, if the plan has the order of such a source. */
  static RelNode sorted(RelNode rel) {
    return switch (rel) {
      case Uncollect function ->
          byLastColumn(
              Uncollect.create(function.getTraitSet(), function.getInput(), true, List.of()),
              function);
      case Values values when values.getTuples().size() > 1 ->
          byLastColumn(numbered(values), values);
      case TableScan scan when scan.getTable().unwrap(TransientTable.class) != null ->
          byLastColumn(numbered(scan), scan);
      case RelNode _
          when RowOrder.isKeptBy(rel)
              && sorted(rel.getInput(0)) instanceof RelNode input
              && !input.equals(rel.getInput(0)) ->
          Plans.withInput(rel, 0, input);
      default -> rel;
    };
  }

  private static RelNode byLastColumn(RelNode numbered, RelNode original) {
    RelCollation order = RelCollations.of(numbered.getRowType().getFieldCount() - 1);
    return Plans.leadingColumns(LogicalSort.create(numbered, order, null, null), original);
  }

  private static RelNode numbered(TableScan rows) {
    List<RexNode> columns = Plans.columns(rows);
    columns.add(Plans.rowNumber(rows.getCluster().getRexBuilder(), List.of(), List.of()));
    return Plans.project(rows, columns, null);
  }

  private static RelNode numbered(Values values) {
    RexBuilder builder = values.getCluster().getRexBuilder();
    ImmutableList.Builder<ImmutableList<RexLiteral>> rows = ImmutableList.builder();
    int position = 0;
    for (List<RexLiteral> row : values.getTuples()) {
      rows.add(
          ImmutableList.<RexLiteral>builder()
              .addAll(row)
              .add(builder.makeExactLiteral(BigDecimal.valueOf(position++)))
              .build());
    }
    RelDataType type =
        builder
            .getTypeFactory()
            .builder()
            .addAll(values.getRowType().getFieldList())
            .add("$position", SqlTypeName.INTEGER)
            .build();
    return LogicalValues.create(values.getCluster(), type, rows.build());
  }
}
