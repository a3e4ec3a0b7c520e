package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.convention.TableFunctionRule;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Prunes the unused columns of a file scan, also through a filter above it.
 *
 * <pre>
 * Project(c)                    Project(c)
 *   File(f, a, b, c)     =&gt;      File(f, c)
 *
 * Aggregate(COUNT(*))           Aggregate(COUNT(*))
 *   File(f, a, b, c)     =&gt;      File(f)
 * </pre>
 */
public final class FileColumnsRule extends RelOptRule {
  private FileColumnsRule(Class<? extends RelNode> above, RelOptRuleOperand below, String name) {
    super(operand(above, below), "FileColumnsRule:" + name);
  }

  private static Rewrite direct(Class<? extends RelNode> above) {
    return new Rewrite(
        Rule.FILE_COLUMNS,
        new FileColumnsRule(above, operand(FileRel.class, none()), above.getSimpleName()));
  }

  private static Rewrite throughFilter(Class<? extends RelNode> above) {
    RelOptRuleOperand below = operand(Filter.class, operand(FileRel.class, none()));
    return new Rewrite(
        Rule.FILE_COLUMNS, new FileColumnsRule(above, below, above.getSimpleName() + "Filter"));
  }

  /** The rules for a file and for what may stand above it. */
  public static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            Rule.TABLE_FUNCTION,
            new TableFunctionRule<>(
                FileFunction.class,
                (cluster, row, read, _) ->
                    new FileRel(
                        cluster,
                        row,
                        read.file(),
                        ImmutableBitSet.range(row.getFieldCount()).asList()))),
        direct(Project.class),
        throughFilter(Project.class),
        direct(Aggregate.class),
        throughFilter(Aggregate.class));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    RelNode above = call.rel(0);
    FileRel scan = call.rel(call.rels.length - 1);
    Filter filter = call.rel(1) instanceof Filter between ? between : null;
    ImmutableBitSet used =
        (above instanceof Project project ? used(project) : used((Aggregate) above))
            .union(
                filter == null
                    ? ImmutableBitSet.of()
                    : RelOptUtil.InputFinder.bits(filter.getCondition()));
    if (used.cardinality() == scan.fields().size()) {
      return;
    }
    FileRel narrow = narrow(scan, used);
    RexShuttle moved =
        Rewrites.substituted(field -> RexInputRef.of(used.indexOf(field), narrow.getRowType()));
    RelNode input =
        filter == null
            ? narrow
            : filter.copy(filter.getTraitSet(), narrow, filter.getCondition().accept(moved));
    if (above instanceof Project project) {
      call.transformTo(
          project.copy(
              project.getTraitSet(),
              input,
              moved.visitList(project.getProjects()),
              project.getRowType()));
    } else if (used((Aggregate) above).isEmpty()) {
      call.transformTo(above.copy(above.getTraitSet(), List.of(input)));
    }
  }

  private static ImmutableBitSet used(Project project) {
    return RelOptUtil.InputFinder.bits(project.getProjects(), null);
  }

  private static ImmutableBitSet used(Aggregate aggregate) {
    ImmutableBitSet.Builder used = aggregate.getGroupSet().rebuild();
    aggregate.getAggCallList().forEach(each -> used.addAll(each.getArgList()));
    aggregate.getAggCallList().forEach(each -> used.addAll(each.getCollation().getKeys()));
    aggregate.getAggCallList().stream()
        .filter(each -> each.filterArg >= 0)
        .forEach(each -> used.set(each.filterArg));
    return used.build();
  }

  private static FileRel narrow(FileRel scan, ImmutableBitSet used) {
    RelDataTypeFactory.Builder type = scan.getCluster().getTypeFactory().builder();
    List<Integer> fields = new ArrayList<>();
    for (int column : used) {
      type.add(scan.getRowType().getFieldList().get(column));
      fields.add(scan.fields().get(column));
    }
    return new FileRel(scan.getCluster(), type.build(), scan.file(), fields);
  }
}
