package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One aggregate of an aggregation.
 *
 * @param arguments positions of input columns
 * @param filter position of a BOOLEAN input column that must be true, or -1
 * @param ordering order within the group for LISTAGG and ARRAY_AGG
 * @param type of the result; SUM of integers is BIGINT or DECIMAL, AVG as the planner derived it
 * @param registered the function of {@link AggregateFunction#REGISTERED}; else null
 */
public record AggregateCall(
    AggregateFunction function,
    List<Integer> arguments,
    boolean distinct,
    int filter,
    List<SortKey> ordering,
    DataType type,
    String name,
    @NotSent @Nullable RegisteredFunction registered) {
  public AggregateCall {
    arguments = List.copyOf(arguments);
    ordering = List.copyOf(ordering);
    assert (function == AggregateFunction.REGISTERED) == (registered != null) : function;
  }

  /** A call of a built-in function. */
  public AggregateCall(
      AggregateFunction function,
      List<Integer> arguments,
      boolean distinct,
      int filter,
      List<SortKey> ordering,
      DataType type,
      String name) {
    this(function, arguments, distinct, filter, ordering, type, name, null);
  }

  /** The name of its function in plans. */
  public String functionName() {
    return registered == null ? function.name() : registered.name();
  }
}
