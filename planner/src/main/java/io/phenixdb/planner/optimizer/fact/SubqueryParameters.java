package io.phenixdb.planner.optimizer.fact;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.plan.physical.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Takes uncorrelated scalar and EXISTS subqueries out of a plan: each becomes a parameter whose
 * value the executor computes once a statement. So a search for the nearest rows to {@code (SELECT
 * embedding ...)} is one with a constant vector.
 */
public final class SubqueryParameters {
  /** Parameters from this index on stand for subqueries. */
  private static final int FIRST = 1 << 20;

  private final List<RexSubQuery> subqueries = new ArrayList<>();

  private final Map<Integer, Expression> lowered = new HashMap<>();

  /** Whether a parameter stands for a subquery. */
  public static boolean isSubquery(int parameterIndex) {
    return parameterIndex >= FIRST;
  }

  /** A parameter for an uncorrelated scalar or EXISTS subquery. */
  public RexNode add(RexSubQuery subquery, RelDataType type) {
    subqueries.add(subquery);
    return new RexDynamicParam(type, FIRST + subqueries.size() - 1);
  }

  /** The subquery that a parameter stands for. All uses get one plan, so that it runs once. */
  public Expression lowered(int parameterIndex, Function<RexSubQuery, Expression> planning) {
    Expression known = lowered.get(parameterIndex);
    if (known == null) {
      known = planning.apply(subqueries.get(parameterIndex - FIRST));
      lowered.put(parameterIndex, known);
    }
    return known;
  }

  /** Whether an expression holds a subquery that no parameter can stand for. */
  public static boolean hasOtherSubqueries(RexNode expression) {
    boolean[] found = {false};
    expression.accept(
        new RexVisitorImpl<@Nullable Void>(true) {
          @Override
          public @Nullable Void visitSubQuery(RexSubQuery subquery) {
            found[0] |= !isSingle(subquery);
            return super.visitSubQuery(subquery);
          }
        });
    return found[0];
  }

  private static boolean isSingle(RexSubQuery subquery) {
    return (subquery.getKind() == SqlKind.SCALAR_QUERY || subquery.getKind() == SqlKind.EXISTS)
        && !Dependence.readsOuterRow(subquery.rel);
  }

  /** The plan with parameters in place of its uncorrelated scalar and EXISTS subqueries. */
  public RelNode extract(RelNode plan) {

    if (!NestedQueries.areIn(plan)) {
      return plan;
    }

    // A sort can only be seen to have the order of a window if both read the same parameter.
    Set<RexSubQuery> ordering = inWindowOrders(plan);
    Map<RexSubQuery, RexNode> shared = new HashMap<>();
    RexShuttle extractor =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            if (!isSingle(subquery)) {
              // Those in its operands and in its plan may be.
              return ((RexSubQuery) super.visitSubQuery(subquery)).clone(extract(subquery.rel));
            }
            return ordering.contains(subquery)
                ? shared.computeIfAbsent(subquery, _ -> add(subquery, subquery.getType()))
                : add(subquery, subquery.getType());
          }
        };
    return Rewrites.everywhere(plan, extractor);
  }

  /** The subqueries without volatile calls by which the windows of a plan are ordered. */
  private static Set<RexSubQuery> inWindowOrders(RelNode plan) {
    Set<RexSubQuery> found = new HashSet<>();
    var _ =
        Rewrites.everywhere(
            plan,
            new RexShuttle() {
              @Override
              public RexNode visitOver(RexOver over) {
                for (RexFieldCollation key : over.getWindow().orderKeys) {
                  if (RexUtil.SubQueryFinder.find(key.left) instanceof RexSubQuery subquery
                      && !Dependence.isVolatile(subquery.rel)) {
                    found.add(subquery);
                  }
                }
                return over;
              }
            });
    return found;
  }
}
