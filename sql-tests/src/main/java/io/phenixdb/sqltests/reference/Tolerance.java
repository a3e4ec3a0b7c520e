package io.phenixdb.sqltests.reference;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares rows exactly, except for the last digits of floating-point columns, which depend on the
 * order of a sum. Stateless.
 */
public final class Tolerance {

  private static final double RELATIVE_ERROR = 1e-6;

  private Tolerance() {}

  /** Whether two lists have the same rows in any order. */
  public static boolean areSame(List<List<String>> first, List<List<String>> second) {
    return first.size() == second.size() && includes(first, second, List.of());
  }

  /** Whether each wanted row has a candidate of its own. */
  static boolean includes(
      List<List<String>> candidates, List<List<String>> wanted, List<DataType> types) {
    List<List<String>> unused = new ArrayList<>(candidates);
    List<List<String>> inexact = wanted.stream().filter(row -> !unused.remove(row)).toList();
    return inexact.stream()
        .allMatch(row ->
            unused.stream()
                .filter(candidate -> areClose(candidate, row, types))
                .findFirst()
                .map(unused::remove)
                .orElse(false));
  }

  private static boolean areClose(List<String> first, List<String> second, List<DataType> types) {
    return first.size() == second.size()
        && IntStream.range(0, first.size())
            .allMatch(i ->
                first.get(i).equals(second.get(i))
                    || (i < types.size()
                        && isFloatingPoint(types.get(i))
                        && areClose(first.get(i), second.get(i))));
  }

  private static boolean isFloatingPoint(DataType type) {
    return type.kind() == TypeKind.DOUBLE || type.kind() == TypeKind.REAL;
  }

  private static boolean areClose(String first, String second) {
    try {
      double number = Double.parseDouble(first);
      return Math.abs(number - Double.parseDouble(second))
          <= RELATIVE_ERROR * Math.max(1, Math.abs(number));
    } catch (NumberFormatException e) {
      return false;
    }
  }
}
