package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/**
 * Subqueries that read rows from further out than the one that they are computed for:
 *
 * <pre>
 * Project (SELECT ...)                          Project (SELECT ...)
 *   t                                             t
 *   where (SELECT ...) is              =&gt;       where (SELECT ...) is
 *     Filter (SELECT ... $0.a ...)                  Project(u's columns)
 *       u                                             Filter (SELECT ... $1.outer ...)
 *                                                       Project(u's columns, $0.a AS outer)
 *                                                         u
 * </pre>
 *
 * Each subquery then reads the row around it alone, by one variable; the joins that are made of
 * subqueries know no other rows.
 */
final class PassedValues extends RelHomogeneousShuttle {
  /** The variables of the rows around the plan. */
  private final Set<CorrelationId> outer;

  PassedValues() {
    this(Set.of());
  }

  private PassedValues(Set<CorrelationId> outer) {
    this.outer = outer;
  }

  private PassedValues within(Set<CorrelationId> variables) {
    return new PassedValues(Sets.union(outer, variables).immutableCopy());
  }

  @Override
  public RelNode visit(RelNode other) {
    if (other instanceof Correlate correlate) {
      PassedValues inner = within(correlate.getVariablesSet());
      return correlate.copy(
          correlate.getTraitSet(),
          List.of(correlate.getLeft().accept(this), correlate.getRight().accept(inner)));
    }
    RelNode rel = super.visit(other);
    return switch (rel) {
      case Project project -> project(project);
      case Filter filter -> filter(filter);
      default -> subqueries(rel);
    };
  }

  private RelNode subqueries(RelNode rel) {
    PassedValues inner = within(rel.getVariablesSet());
    return rel.accept(Rewrites.subqueryPlans(plan -> plan.accept(inner)));
  }

  private RelNode project(Project project) {
    Passing passing = new Passing(project);
    return passing.values.isEmpty()
        ? subqueries(project)
        : subqueries(
            LogicalProject.create(
                passing.extended,
                project.getHints(),
                project.getProjects().stream().map(passing::changed).toList(),
                project.getRowType(),
                Set.of(passing.own)));
  }

  private RelNode filter(Filter filter) {
    Passing passing = new Passing(filter);
    if (passing.values.isEmpty()) {
      return subqueries(filter);
    }
    RelNode filtered =
        subqueries(
            LogicalFilter.create(
                passing.extended,
                passing.changed(filter.getCondition()),
                ImmutableSet.of(passing.own)));
    List<RexNode> columns =
        passing.rex.identityProjects(filter.getRowType()).stream()
            .map(RexNode.class::cast)
            .toList();
    return Plans.projectAs(filtered, columns, filter);
  }

  /** The values from further out that the subqueries of one operator read. */
  private final class Passing {
    final RelNode input;
    final RexBuilder rex;
    final Set<CorrelationId> defined;
    final List<RexFieldAccess> values;
    final CorrelationId own;

    /** The operator's input with the values behind its columns. */
    final RelNode extended;

    Passing(RelNode rel) {
      this.input = rel.getInput(0);
      this.rex = rel.getCluster().getRexBuilder();
      this.defined = rel.getVariablesSet();
      Set<RexFieldAccess> read = new LinkedHashSet<>();
      var unused =
          rel.accept(
              inSubqueries(access -> {
                if (outer.contains(variable(access)) && !defined.contains(variable(access))) {
                  read.add(access);
                }
                return access;
              }));
      this.values = List.copyOf(read);
      this.own = rel.getCluster().createCorrel();
      this.extended = values.isEmpty() ? input : extended();
    }

    private RelNode extended() {
      List<RexNode> columns = new ArrayList<>(rex.identityProjects(input.getRowType()));
      List<String> names = new ArrayList<>(input.getRowType().getFieldNames());
      for (RexFieldAccess value : values) {
        columns.add(value);
        names.add("$outer" + names.size());
      }
      return Plans.project(input, columns, names);
    }

    RexNode changed(RexNode expression) {
      RexNode row = rex.makeCorrel(extended.getRowType(), own);
      int width = input.getRowType().getFieldCount();
      return expression.accept(
          inSubqueries(access -> {
            int passed = values.indexOf(access);
            if (passed >= 0) {
              return rex.makeFieldAccess(row, width + passed);
            }
            return defined.contains(variable(access))
                ? rex.makeFieldAccess(row, access.getField().getIndex())
                : access;
          }));
    }
  }

  static CorrelationId variable(RexFieldAccess access) {
    return ((RexCorrelVariable) access.getReferenceExpr()).id;
  }

  /** Changes what subqueries, at any depth, read of the rows around them. */
  static RexShuttle inSubqueries(Function<RexFieldAccess, RexNode> change) {
    return Rewrites.subqueryPlans(plan -> Rewrites.everywhere(plan, atAnyDepth(change)));
  }

  /** The same for an expression and its subqueries. */
  static RexShuttle atAnyDepth(Function<RexFieldAccess, RexNode> change) {
    return new RexShuttle() {
      @Override
      public RexNode visitFieldAccess(RexFieldAccess access) {
        return access.getReferenceExpr() instanceof RexCorrelVariable
            ? change.apply(access)
            : super.visitFieldAccess(access);
      }

      @Override
      public RexNode visitSubQuery(RexSubQuery subquery) {
        RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
        return visited.clone(Rewrites.everywhere(visited.rel, this));
      }
    };
  }
}
