package io.phenixdb.planner.logical.rel;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.RowLockMode;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;

/**
 * The rows of its input, each of which is locked before it is returned. SKIP LOCKED leaves some
 * out. Like a volatile call, it is neither copied nor dropped. Immutable.
 */
public final class LockRows extends SingleRel implements PhenixRel {
  private final List<TableDefinition> tables;
  private final List<Integer> rowIds;
  private final RowLock.Mode mode;

  /**
   * A lock on the rows of some tables.
   *
   * @param rowIds for each table, the field that has its row id
   */
  public LockRows(
      RelNode input, List<TableDefinition> tables, List<Integer> rowIds, RowLock.Mode mode) {
    super(input.getCluster(), input.getCluster().traitSetOf(Convention.NONE), input);
    this.tables = tables;
    this.rowIds = rowIds;
    this.mode = mode;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new LockRows(inputs.getFirst(), tables, rowIds, mode);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("rowIds", rowIds).item("mode", mode);
  }

  @Override
  public RowFacts facts(Function<RelNode, RowFacts> ofInput) {
    return ofInput.apply(getInput());
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    return ModifyPlan.Lock.of(
        lowering.lower(getInput()),
        tables,
        rowIds,
        switch (mode.strength()) {
          case UPDATE -> RowLockMode.UPDATE;
          case NO_KEY_UPDATE -> RowLockMode.NO_KEY_UPDATE;
          case SHARE -> RowLockMode.SHARE;
          case KEY_SHARE -> RowLockMode.KEY_SHARE;
        },
        switch (mode.waiting()) {
          case WAIT -> ModifyPlan.Locked.WAIT;
          case NOWAIT -> ModifyPlan.Locked.FAIL;
          case SKIP_LOCKED -> ModifyPlan.Locked.SKIP;
        });
  }
}
