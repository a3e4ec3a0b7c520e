package io.phenixdb.planner.binder.value;

import io.phenixdb.storage.column.type.DataType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The types of a statement's parameters as they become known. Confined to one statement. */
public final class ParameterTypes {
  private final Map<Integer, DataType> byIndex = new HashMap<>();
  private int count;

  /** Notes that the statement has a parameter, whose type may stay unknown. */
  public void reserve(int index) {
    count = Math.max(count, index + 1);
  }

  /** Gives a parameter a type unless it has one; returns its type. */
  public DataType decide(int index, DataType type) {
    reserve(index);
    return byIndex.computeIfAbsent(index, _ -> type);
  }

  /** Takes over the types that another part of the statement has found. */
  public void addAll(ParameterTypes others) {
    others.byIndex.forEach(this::decide);
  }

  /** The types in order; a parameter without a context is text. */
  public List<DataType> list() {
    return IntStream.range(0, count)
        .mapToObj(index -> byIndex.getOrDefault(index, DataType.VARCHAR))
        .toList();
  }
}
