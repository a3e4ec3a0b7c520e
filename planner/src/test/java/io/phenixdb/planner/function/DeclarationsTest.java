package io.phenixdb.planner.function;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.planner.builtin.Declaration;
import io.phenixdb.planner.builtin.Parameters;
import io.phenixdb.planner.builtin.ScalarFunction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlNameMatchers;
import org.junit.jupiter.api.Test;

/** The declarations of the built-in functions agree with each other and with the validator. */
class DeclarationsTest {

  @Test
  void aNameBelongsToOneFunctionForEachListOfParameters() {
    Map<String, List<Declaration>> byName = new HashMap<>();
    for (ScalarFunction function : ScalarFunction.all()) {
      for (String name : function.declaration().names()) {
        byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(function.declaration());
      }
    }
    byName.values().removeIf(overloads -> overloads.size() == 1);
    byName.forEach((name, overloads) -> {
      long distinct =
          overloads.stream()
              .map(Declaration::parameters)
              .filter(Objects::nonNull)
              .map(Parameters::types)
              .distinct()
              .count();
      assertEquals(overloads.size(), distinct, name + " has two functions");
    });
  }

  @Test
  void theValidatorKnowsTheNamesThatItIsToKnow() {
    List<String> unknown = new ArrayList<>();
    for (ScalarFunction function : ScalarFunction.all()) {
      for (String name : function.declaration().written()) {
        if (function.declaration().names().contains(name) && operators(name).isEmpty()) {
          unknown.add(name);
        }
      }
    }
    assertEquals(List.of(), unknown);
  }

  private static List<SqlOperator> operators(String name) {
    List<SqlOperator> found = new ArrayList<>();
    for (SqlSyntax syntax : SqlSyntax.values()) {
      PhenixOperators.table()
          .lookupOperatorOverloads(
              new SqlIdentifier(name, SqlParserPos.ZERO),
              null,
              syntax,
              found,
              SqlNameMatchers.withCaseSensitive(false));
    }
    return found;
  }
}
