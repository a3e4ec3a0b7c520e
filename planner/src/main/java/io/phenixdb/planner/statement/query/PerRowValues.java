package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Plans a select-list expression with subqueries that are correlated with the current row of a
 * modification. Stateless.
 */
final class PerRowValues {
  private PerRowValues() {}

  /**
   * One column of some projections, as an expression over the rows below them.
   *
   * @param table a name for the working table that holds the row
   */
  static Expression of(
      RelNode projections, int column, String table, Function<RelNode, PhysicalPlan> planning) {
    RelNode source = projections;
    while (source instanceof Project project) {
      source = project.getInput();
    }
    RelDataType row = source.getRowType();
    RelNode all =
        over(
            projections,
            ImmutableBitSet.of(column),
            WorkingTable.scan(
                source.getCluster(), table, RelOptUtil.getFieldTypeList(row), row.getFieldNames()));
    PhysicalPlan plan =
        planning.apply(
            Plans.project(
                all, List.of(RexInputRef.of(column, all.getRowType())), List.of("value")));
    DataType type = plan.columns().getFirst().type();
    List<Expression> arguments =
        new ArrayList<>(
            List.of(
                new Expression.ScalarSubquery(plan, type),
                new Expression.Constant(table.getBytes(StandardCharsets.UTF_8), DataType.VARCHAR)));
    for (RelDataTypeField field : row.getFieldList()) {
      DataType own = TypeMapping.dataType(field.getType());
      // A row that is being written has no pseudo-columns yet.
      boolean pseudo = HiddenColumns.PSEUDO_COLUMNS.stream().anyMatch(field.getName()::startsWith);
      arguments.add(
          pseudo
              ? new Expression.Constant(field.getType().isNullable() ? null : placeholder(own), own)
              : new Expression.Column(field.getIndex(), own));
    }
    return new Expression.Call(ValueFunction.PER_ROW, arguments, type);
  }

  /** The tier of a new row, or a row id that no row has. */
  private static Object placeholder(DataType type) {
    return type.isCharacter()
        ? Tier.HOT.name().getBytes(StandardCharsets.UTF_8)
        : (Object) Long.MIN_VALUE;
  }

  /**
   * The projections over other rows. The columns that are not needed are NULL, and have no effect.
   */
  private static RelNode over(RelNode projections, ImmutableBitSet needed, RelNode rows) {
    if (!(projections instanceof Project project)) {
      return rows;
    }
    List<RexNode> values = new ArrayList<>();
    for (RexNode value : project.getProjects()) {
      values.add(
          needed.get(values.size())
              ? value
              : rows.getCluster().getRexBuilder().makeNullLiteral(value.getType()));
    }
    ImmutableBitSet read =
        values.stream().anyMatch(value -> RexUtil.SubQueryFinder.find(value) != null)
            ? ImmutableBitSet.range(project.getInput().getRowType().getFieldCount())
            : RelOptUtil.InputFinder.bits(values, null);
    return LogicalProject.create(
        over(project.getInput(), read, rows),
        List.of(),
        values,
        project.getRowType().getFieldNames(),
        project.getVariablesSet());
  }
}
