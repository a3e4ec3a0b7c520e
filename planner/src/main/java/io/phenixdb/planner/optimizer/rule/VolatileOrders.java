package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.Dependence;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Lets volatile calls see the rows of a sorted input in order, although subqueries beside or below
 * them become joins.
 *
 * <pre>
 * Project(nextval(), subquery)        Project(nextval(), x)
 *   Sort(a)                     =&gt;      Sort(a)
 *                                         Project(a, subquery AS x)
 * </pre>
 *
 * <p>Stateless.
 */
final class VolatileOrders {
  private VolatileOrders() {}

  /** An operator with such a sort, or the same one if it needs none. */
  static RelNode of(RelNode rel) {
    return switch (rel) {
      case Project project when !project.containsOver() && isSeparable(project.getProjects()) ->
          projected(project);
      case Filter filter when isSeparable(RelOptUtil.conjunctions(filter.getCondition())) ->
          filtered(filter);
      default -> rel;
    };
  }

  private static boolean isSeparable(List<RexNode> expressions) {
    List<RexNode> calls = expressions.stream().filter(Dependence::isVolatile).toList();
    return !calls.isEmpty() && calls.stream().noneMatch(VolatileOrders::hasSubquery);
  }

  private static RelNode projected(Project project) {
    List<RexNode> below = Plans.columns(project.getInput());
    List<RexNode> above = new ArrayList<>();
    for (RexNode value : project.getProjects()) {
      if (hasSubquery(value)) {
        above.add(project.getCluster().getRexBuilder().makeInputRef(value.getType(), below.size()));
        below.add(value);
      } else {
        above.add(value);
      }
    }
    RelNode joins =
        LogicalProject.create(
            project.getInput(), List.of(), below, (List<String>) null, project.getVariablesSet());
    RelNode sorted = ExplicitOrders.inOrder(joins);
    return sorted.equals(joins) ? project : Plans.projectAs(sorted, above, project);
  }

  private static RelNode filtered(Filter filter) {
    List<RexNode> terms = RelOptUtil.conjunctions(filter.getCondition());
    List<RexNode> stable = terms.stream().filter(term -> !Dependence.isVolatile(term)).toList();
    RelNode joins =
        stable.isEmpty()
            ? filter.getInput()
            : filter.copy(filter.getTraitSet(), filter.getInput(), all(filter, stable));
    RelNode sorted = ExplicitOrders.inOrder(joins);
    return sorted.equals(joins)
        ? filter
        : LogicalFilter.create(
            sorted, all(filter, terms.stream().filter(Dependence::isVolatile).toList()));
  }

  private static RexNode all(Filter filter, List<RexNode> terms) {
    return RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), terms);
  }

  private static boolean hasSubquery(RexNode expression) {
    return RexUtil.SubQueryFinder.find(expression) != null;
  }
}
