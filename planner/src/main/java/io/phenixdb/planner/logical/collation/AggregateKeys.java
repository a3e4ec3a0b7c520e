package io.phenixdb.planner.logical.collation;

import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which arguments an aggregate function compares, in a group or in a window. */
record AggregateKeys(AggregateFunction function, boolean distinct) {
  /** The collations under which an argument is replaced by its key. */
  Derivation of(int position, Derivation argument) {
    return switch (function) {
      case MIN, MAX, MODE, MEDIAN -> argument.forOrder();
      case MIN_BY, MAX_BY -> position == 1 ? argument.forOrder() : Derivation.DEFAULT;
      case APPROX_COUNT_DISTINCT -> argument.forEquality();
      case COUNT -> distinct ? argument.forEquality() : Derivation.DEFAULT;
      default -> {
        if (distinct && !argument.forEquality().isDefault()) {
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "only COUNT supports DISTINCT with a nondeterministic collation; use SELECT DISTINCT in a subquery");
        }
        yield Derivation.DEFAULT;
      }
    };
  }

  /** Of the arguments and sort keys, the one whose value is the result; null if it is computed. */
  <T> @Nullable T returned(List<T> arguments, List<T> order) {
    return switch (function) {
      case MIN, MAX, MODE, MEDIAN, MIN_BY, MAX_BY -> arguments.getFirst();
      case PERCENTILE_DISC -> order.isEmpty() ? null : order.getFirst();
      default -> null;
    };
  }
}
