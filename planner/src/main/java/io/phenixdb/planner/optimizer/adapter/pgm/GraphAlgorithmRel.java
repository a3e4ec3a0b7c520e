package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.graph.GraphAlgorithmFunction;
import io.phenixdb.storage.column.type.Layout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/** A graph algorithm as a table. Its arguments may read outer rows. Immutable. */
public final class GraphAlgorithmRel extends AbstractRelNode implements PhenixRel {
  private static final double GUESSED_VERTICES = 10_000;
  private static final double GUESSED_NEIGHBORHOOD = 100;

  private final GraphAlgorithmFunction function;
  private final List<RexNode> arguments;

  /** An algorithm with its arguments in the order of their names in the function. */
  public GraphAlgorithmRel(
      RelOptCluster cluster,
      RelDataType rowType,
      GraphAlgorithmFunction function,
      List<RexNode> arguments) {
    super(cluster, cluster.traitSetOf(Convention.NONE));
    this.rowType = rowType;
    this.function = function;
    this.arguments = List.copyOf(arguments);
  }

  /** How many columns stand before the algorithm's results. */
  int keyColumnCount() {
    return getRowType().getFieldCount() - function.resultCount();
  }

  /** The same with some of its columns, the results among them. */
  GraphAlgorithmRel withColumns(List<Integer> columns) {
    List<RelDataTypeField> fields = getRowType().getFieldList();
    RelDataType kept =
        getCluster()
            .getTypeFactory()
            .builder()
            .addAll(columns.stream().map(fields::get).toList())
            .build();
    return new GraphAlgorithmRel(getCluster(), kept, function, arguments);
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return function.isLocal() ? GUESSED_NEIGHBORHOOD : GUESSED_VERTICES;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    List<RexNode> visited = shuttle.apply(arguments);
    return visited.equals(arguments)
        ? this
        : new GraphAlgorithmRel(getCluster(), getRowType(), function, visited);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("function", function.getName())
        .item("arguments", arguments);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    Map<String, Expression> lowered = new LinkedHashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      lowered.put(function.arguments().get(i), constant(lowering.expression(arguments.get(i))));
    }
    return new PhysicalPlan.GraphAlgorithm(
        function.graph(),
        function.function(),
        function.subgraph(),
        lowered,
        lowering.columns(getRowType()),
        lowering.notes(this));
  }

  /** Folds casts between numbers and arrays of constants, which an argument may still be. */
  private static Expression constant(Expression expression) {
    if (expression instanceof Expression.Cast cast
        && constant(cast.operand()) instanceof Expression.Constant constant
        && cast.type().layout() == constant.type().layout()
        && cast.type().kind() != io.phenixdb.storage.column.type.TypeKind.DECIMAL
        && constant.type().kind() != io.phenixdb.storage.column.type.TypeKind.DECIMAL) {
      return new Expression.Constant(constant.value(), cast.type());
    }
    if (expression instanceof Expression.Cast cast
        && constant(cast.operand()) instanceof Expression.Constant constant
        && cast.type().layout() == Layout.DOUBLE
        && constant.value() instanceof Long unscaled) {
      return new Expression.Constant(
          java.math.BigDecimal.valueOf(unscaled, constant.type().scale()).doubleValue(),
          cast.type());
    }
    if (expression instanceof Expression.Call call && call.function() == ArrayFunction.ARRAY) {
      List<Expression> elements =
          call.arguments().stream().map(GraphAlgorithmRel::constant).toList();
      if (elements.stream().allMatch(Expression.Constant.class::isInstance)) {
        Object[] values =
            elements.stream().map(element -> ((Expression.Constant) element).value()).toArray();
        return new Expression.Constant(values, call.type());
      }
    }
    return expression;
  }
}
