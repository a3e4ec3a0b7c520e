package io.phenixdb.planner.logical.convention;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/** Rewrites a plan and the plans of all subqueries in its expressions, the innermost first. */
public record NestedQueries(UnaryOperator<RelNode> rewrite) {

  /** Whether a plan has a lateral join, or a subquery in an expression. */
  public static boolean areIn(RelNode rel) {
    return areAt(rel) || rel.getInputs().stream().anyMatch(NestedQueries::areIn);
  }

  /** The same for one operator, without its inputs. */
  public static boolean areAt(RelNode rel) {
    boolean[] found = {rel instanceof Correlate};
    var unused =
        rel.accept(
            new RexShuttle() {
              @Override
              public RexNode visitSubQuery(RexSubQuery subquery) {
                found[0] = true;
                return subquery;
              }
            });
    return found[0];
  }

  /** Whether a call or a subquery anywhere in a plan passes a test. */
  public static boolean anyCall(RelNode operator, Predicate<RexCall> test) {
    RelNode rel = operator.stripped();
    boolean[] found = {false};
    var unused = rel.accept(finder(test, found));
    return found[0] || rel.getInputs().stream().anyMatch(input -> anyCall(input, test));
  }

  /** The same for an expression. */
  public static boolean anyCall(RexNode expression, Predicate<RexCall> test) {
    boolean[] found = {false};
    var unused = expression.accept(finder(test, found));
    return found[0];
  }

  private static RexShuttle finder(Predicate<RexCall> test, boolean[] found) {
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall call) {
        found[0] = found[0] || test.test(call);
        return super.visitCall(call);
      }

      @Override
      public RexNode visitSubQuery(RexSubQuery subquery) {
        found[0] = found[0] || test.test(subquery) || anyCall(subquery.rel, test);
        return super.visitSubQuery(subquery);
      }
    };
  }

  public RelNode rewritten(RelNode plan) {
    return rewrite.apply(Rewrites.everywhere(plan, Rewrites.subqueryPlans(this::rewritten)));
  }
}
