package io.phenixdb.planner.binder.scope;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * References from a subquery to the columns of a query around it. Until the operator that has the
 * column is built, such a reference is a parameter with a negative index. Confined to one
 * statement.
 */
final class OuterReferences {
  private final RexBuilder builder;
  private final Map<Integer, RexInputRef> referenced = new HashMap<>();

  OuterReferences(RexBuilder builder) {
    this.builder = builder;
  }

  /** The placeholder of a column. */
  RexNode to(RexInputRef column) {
    referenced.put(column.getIndex(), column);
    return new RexDynamicParam(column.getType(), -1 - column.getIndex());
  }

  /** The column with an id, for which a placeholder was made. */
  RexInputRef column(int id) {
    return Objects.requireNonNull(referenced.get(id));
  }

  /** Whether a placeholder was made for any of some columns. */
  boolean mayRead(List<Integer> ids) {
    return !referenced.isEmpty() && ids.stream().anyMatch(referenced::containsKey);
  }

  /** The ids of the outer columns that an operator and its inputs read. */
  ImmutableBitSet in(RelNode rel) {
    ImmutableBitSet.Builder ids = ImmutableBitSet.builder();
    if (!referenced.isEmpty()) {
      replaced(
          rel,
          id -> {
            ids.set(id);
            return null;
          });
    }
    return ids.build();
  }

  /**
   * The operator with values in place of placeholders.
   *
   * @param values the value of a column by its id; null leaves the placeholder
   */
  RelNode replaced(RelNode rel, IntFunction<@Nullable RexNode> values) {
    RexShuttle expressions =
        new RexShuttle() {
          @Override
          public RexNode visitDynamicParam(RexDynamicParam parameter) {
            RexNode value =
                parameter.getIndex() < 0 ? values.apply(-1 - parameter.getIndex()) : null;
            if (value == null) {
              return parameter;
            }
            // The operators above were typed with the placeholder.
            return value.getType().equals(parameter.getType())
                ? value
                : builder.makeAbstractCast(parameter.getType(), value, false);
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subquery) {
            RexSubQuery visited = (RexSubQuery) super.visitSubQuery(subquery);
            return withRel(visited, replaced(visited.rel, values));
          }
        };
    return Rewrites.bottomUp(
        rel,
        each -> {
          CancelPoint.check();
          return each.accept(expressions);
        });
  }

  @SuppressWarnings("ReferenceEquality") // shuttles keep what they do not change
  static RexSubQuery withRel(RexSubQuery subquery, RelNode rel) {
    return rel == subquery.rel ? subquery : subquery.clone(rel);
  }
}
