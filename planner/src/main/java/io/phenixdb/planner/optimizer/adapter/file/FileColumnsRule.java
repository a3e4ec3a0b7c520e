package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.convention.TableFunctionRule;
import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Prunes the unused columns of a file scan.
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
  private final boolean counts;

  private FileColumnsRule(Class<? extends RelNode> above, String name, boolean counts) {
    super(operand(above, operand(FileRel.class, none())), name);
    this.counts = counts;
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
        new Rewrite(
            Rule.FILE_COLUMNS,
            new FileColumnsRule(Project.class, "FileColumnsRule:Project", false)),
        new Rewrite(
            Rule.FILE_COLUMNS,
            new FileColumnsRule(Aggregate.class, "FileColumnsRule:Aggregate", true)));
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    RelNode above = call.rel(0);
    FileRel scan = call.rel(1);
    ImmutableBitSet used = counts ? used((Aggregate) above) : used((Project) above);
    if (used.cardinality() == scan.fields().size() || (counts && !used.isEmpty())) {
      return;
    }
    FileRel narrow = narrow(scan, used);
    if (counts) {
      call.transformTo(above.copy(above.getTraitSet(), List.of(narrow)));
      return;
    }
    Project project = (Project) above;
    RexShuttle moved =
        Rewrites.substituted(field -> RexInputRef.of(used.indexOf(field), narrow.getRowType()));
    call.transformTo(
        project.copy(
            project.getTraitSet(),
            narrow,
            moved.visitList(project.getProjects()),
            project.getRowType()));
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
