package io.phenixdb.planner.function;

import io.phenixdb.planner.builtin.ScalarFunction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlOperator;

/** The operators of all functions that are declared with their parameters, under each name. */
final class NativeFunctions {
  private NativeFunctions() {}

  static List<SqlOperator> all() {
    Map<String, List<NativeFunction>> byName = new LinkedHashMap<>();
    for (ScalarFunction function : ScalarFunction.all()) {
      if (function.declaration().parameters() != null) {
        for (String name : function.declaration().names()) {
          byName
              .computeIfAbsent(name, _ -> new ArrayList<>())
              .add(new NativeFunction(name, function));
        }
      }
    }
    return byName.values().stream()
        .<SqlOperator>map(
            alike -> alike.size() == 1 ? alike.getFirst() : new OverloadedFunction(alike))
        .toList();
  }
}
