package io.phenixdb.planner.logical.convention;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/** Traversals that replace parts of logical plans and of their expressions. Stateless. */
public final class Rewrites {
  private Rewrites() {}

  /** Replaces each reference to an input column. */
  public static RexShuttle columns(Function<RexInputRef, RexNode> replacement) {
    return new RexShuttle() {
      @Override
      public RexNode visitInputRef(RexInputRef column) {
        return replacement.apply(column);
      }
    };
  }

  /** Replaces each input column by the expression for its position. */
  public static RexShuttle substituted(IntFunction<RexNode> value) {
    return columns(column -> value.apply(column.getIndex()));
  }

  /** Gives input columns other positions. */
  public static RexShuttle moved(IntUnaryOperator position) {
    return columns(
        column -> new RexInputRef(position.applyAsInt(column.getIndex()), column.getType()));
  }

  /** Renumbers the columns of a join whose sides change places. */
  public static RexShuttle swapped(int leftWidth, int rightWidth) {
    return moved(field -> field < leftWidth ? field + rightWidth : field - leftWidth);
  }

  /** Replaces the outermost calls for which a function does not give null. */
  public static RexShuttle calls(Function<RexCall, @Nullable RexNode> replacement) {
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall call) {
        return replacement.apply(call) instanceof RexNode other ? other : super.visitCall(call);
      }
    };
  }

  /**
   * A condition as Calcite's filters demand it: without AND directly in AND or OR in OR, and not
   * within a cast that only changes its nullability.
   */
  public static RexNode forFilter(RexBuilder builder, RexNode original) {
    RexNode condition = RexUtil.removeNullabilityCast(builder.getTypeFactory(), original);
    return RexUtil.isFlat(condition)
        ? condition
        : condition.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall call) {
                return RexUtil.flatten(builder, super.visitCall(call));
              }
            });
  }

  /** Replaces the plans of the subqueries in an expression. */
  public static RexShuttle subqueryPlans(UnaryOperator<RelNode> replacement) {
    return new RexShuttle() {
      @Override
      public RexNode visitSubQuery(RexSubQuery subquery) {
        RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
        return visited.clone(replacement.apply(visited.rel));
      }
    };
  }

  /** The calls of window functions in some expressions. */
  public static List<RexOver> windows(List<RexNode> expressions) {
    List<RexOver> windows = new ArrayList<>();
    new RexShuttle() {
      @Override
      public RexNode visitOver(RexOver over) {
        windows.add(over);
        return over;
      }
    }.visitEach(expressions);
    return windows;
  }

  /** Whether all window functions of a projection are partitioned by an expression. */
  public static boolean isPartitionKey(Project project, RexNode value) {
    return windows(project.getProjects()).stream()
        .allMatch(over -> over.getWindow().partitionKeys.contains(value));
  }

  /** Rewrites each operator of a plan after its inputs. */
  public static RelNode bottomUp(RelNode plan, UnaryOperator<RelNode> rewrite) {
    return plan.accept(
        new RelHomogeneousShuttle() {
          @Override
          public RelNode visit(RelNode other) {
            return rewrite.apply(super.visit(other));
          }
        });
  }

  /** Rewrites the expressions of all operators of a plan. */
  public static RelNode everywhere(RelNode plan, RexShuttle expressions) {
    return bottomUp(plan, rel -> rel.accept(expressions));
  }
}
