package io.phenixdb.planner.logical.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The declarations of the built-in functions agree with each other and with the binder. */
class DeclarationsTest {
  @Test
  void noSignatureIsDeclaredTwice() {
    for (String name : Registry.SCALARS.names()) {
      // A vector of any dimension and the type VECTOR without one are written alike.
      List<List<?>> overloads =
          Registry.SCALARS.named(name).stream()
              .<List<?>>map(overload ->
                  List.of(overload.toString(), overload.parameters().types(), overload.result()))
              .toList();
      assertEquals(overloads.stream().distinct().toList(), overloads, name);
    }
  }

  @Test
  void theBinderKnowsEveryNameThatUsersWrite() {
    Set<String> withOwnSyntax =
        Set.of("EDGE_PROBABILITY", "JSON_EXISTS", "JSON_QUERY", "JSON_VALUE");
    assertEquals(
        withOwnSyntax,
        ScalarFunction.all().stream()
            .flatMap(function -> function.declaration().written().stream())
            .filter(name -> !Functions.has(name))
            .collect(Collectors.toSet()));
  }
}
