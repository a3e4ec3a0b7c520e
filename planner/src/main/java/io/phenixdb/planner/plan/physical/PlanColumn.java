package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A column of an operator's output. Its type has no collation: operators compare bytes. */
public record PlanColumn(String name, DataType type, boolean nullable) {
  public PlanColumn {
    type = type.uncollated();
  }

  /** Some columns, of which those at some positions may be NULL. */
  public static List<PlanColumn> orNull(List<PlanColumn> columns, IntPredicate positions) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> positions.test(i) ? columns.get(i).orNull() : columns.get(i))
        .toList();
  }

  /** The types of some columns. Short statements call this in each run, so it uses no stream. */
  public static List<DataType> types(List<PlanColumn> columns) {
    DataType[] types = new DataType[columns.size()];
    Arrays.setAll(types, i -> columns.get(i).type());
    return List.of(types);
  }

  /** The column as an outer join returns it. */
  public PlanColumn orNull() {
    return new PlanColumn(name, type, true);
  }
}
