package io.phenixdb.planner.logical.convention;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;

/**
 * The services for lowering a relational expression to a physical plan. Confined to one planning.
 */
public interface PlanLowering {

  /** What the planning depends on: catalog, schema, statistics. */
  io.phenixdb.planner.catalog.context.PlanningContext context();

  /**
   * Recall that the statement asks its vector searches for: 0 for the index's own target, 100 for
   * exact.
   */
  int accuracyPercent();

  /** The physical plan of a part of the query that is not optimized yet. */
  PhysicalPlan plan(RelNode query);

  /** The physical plan of an input. */
  PhysicalPlan lower(RelNode rel);

  /**
   * A row expression as a physical expression; input references become column positions. 0A000 for
   * a function that has no native evaluator.
   */
  Expression expression(RexNode node);

  /** The expression of a limit or an offset. */
  Expression bigint(RexNode node);

  /** A join that reads both of its sides whole: by hashing, or by comparing all pairs. */
  PhysicalPlan wholeJoin(Join join);

  /**
   * A lateral join that runs its right side once for each left row.
   *
   * @param planning plans the right side, in which the columns of that row are parameters
   */
  PhysicalPlan.Apply apply(
      PhysicalPlan left, Correlate join, Function<RelNode, PhysicalPlan> planning);

  /** The right side of a lateral join if its left side has at most one row, or else a fallback. */
  PhysicalPlan forOneRow(Correlate join, PhysicalPlan fallback);

  /** The output columns of a row type. */
  List<PlanColumn> columns(RelDataType rowType);

  /** What the generated columns of a table hold: expressions over its columns, by ordinal. */
  Map<Integer, Expression> generated(TableDefinition table);

  /** The estimates of a relational expression with some remarks. */
  PlanNotes notes(RelNode rel, String... remarks);
}
