package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Rewrites a correlated table function inside a lateral query into its rows for all outer values,
 * and a filter for the current one. That filter can be decorrelated.
 *
 * <pre>
 * Correlate                                  Correlate
 *   t                                          t
 *   Aggregate                          =&gt;      Aggregate
 *     Join                                       Join
 *       UNNEST(f($0.a))                            Filter(a = $0.a)
 *       u                                            Correlate
 *                                                      DISTINCT a of t
 *                                                      UNNEST(f($1.a))
 *                                                  u
 * </pre>
 */
final class DependentFunctions extends RelHomogeneousShuttle {
  private final RelBuilder builder;

  DependentFunctions(RelBuilder builder) {
    this.builder = builder;
  }

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return rel instanceof Correlate correlate && !isChain(correlate.getRight())
        ? correlate.copy(
            correlate.getTraitSet(),
            List.of(correlate.getLeft(), correlate.getRight().accept(new Functions(correlate))))
        : rel;
  }

  /** Whether the rows of a function are what a lateral join adds to each row. */
  static boolean isChain(RelNode rel) {
    return switch (rel) {
      case Uncollect _ -> true;
      case Project project -> isChain(project.getInput());
      case Filter filter -> isChain(filter.getInput());
      case Correlate inner -> isChain(inner.getLeft()) && isChain(inner.getRight());
      default -> false;
    };
  }

  /** Replaces the functions that read the row of one join. */
  private final class Functions extends RelHomogeneousShuttle {
    private final Correlate outer;
    private final CorrelationId row;

    /** The columns that {@link OuterDomain} has added. */
    private final ImmutableBitSet unread;

    Functions(Correlate outer) {
      this.outer = outer;
      this.row = outer.getCorrelationId();
      this.unread =
          outer.getRequiredColumns().except(RelOptUtil.correlationColumns(row, outer.getRight()));
    }

    @Override
    public RelNode visit(RelNode other) {
      return other instanceof Uncollect function
              && RelOptUtil.getVariablesUsed(function).equals(Set.of(row))
          ? forAllRows(function)
          : super.visit(other);
    }

    private RelNode forAllRows(Uncollect function) {
      List<Integer> fields = ImmutableBitSet.of(read(function.getInput())).union(unread).asList();
      RelNode values =
          builder
              .push(outer.getLeft())
              .aggregate(builder.groupKey(ImmutableBitSet.of(fields)))
              .build();
      CorrelationId value = outer.getCluster().createCorrel();
      RelNode rows =
          LogicalCorrelate.create(
              values,
              function.copy(
                  function.getTraitSet(),
                  List.of(ofValue(function.getInput(), fields, values, value))),
              List.of(),
              value,
              ImmutableBitSet.range(fields.size()),
              JoinRelType.INNER);
      builder.push(rows);
      RexBuilder expressions = builder.getRexBuilder();
      RexNode outerRow = expressions.makeCorrel(outer.getLeft().getRowType(), row);
      List<RexNode> same = new ArrayList<>();
      for (int i = 0; i < fields.size(); i++) {
        same.add(
            builder.call(
                SqlStdOperatorTable.IS_NOT_DISTINCT_FROM,
                builder.field(i),
                expressions.makeFieldAccess(outerRow, fields.get(i))));
      }
      List<RexNode> own = builder.fields().subList(fields.size(), builder.fields().size());
      return builder.filter(same).project(own).build();
    }

    /** The columns of the outer row that a plan reads. */
    private Set<Integer> read(RelNode plan) {
      Set<Integer> fields = new TreeSet<>();
      rewritten(
          plan,
          access -> {
            fields.add(access.getField().getIndex());
            return access;
          });
      return fields;
    }

    private RelNode ofValue(
        RelNode plan, List<Integer> fields, RelNode values, CorrelationId value) {
      RexBuilder expressions = outer.getCluster().getRexBuilder();
      RexNode row = expressions.makeCorrel(values.getRowType(), value);
      return rewritten(
          plan,
          access -> expressions.makeFieldAccess(row, fields.indexOf(access.getField().getIndex())));
    }

    private RelNode rewritten(
        RelNode plan, java.util.function.Function<RexFieldAccess, RexNode> rewrite) {
      RexShuttle accesses =
          new RexShuttle() {
            @Override
            public RexNode visitFieldAccess(RexFieldAccess access) {
              return access.getReferenceExpr() instanceof RexCorrelVariable variable
                      && variable.id.equals(row)
                  ? rewrite.apply(access)
                  : super.visitFieldAccess(access);
            }
          };
      return Rewrites.everywhere(plan, accesses);
    }
  }
}
