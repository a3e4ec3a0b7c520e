package io.phenixdb.executor.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs extended-functions.txt. A line has a function's name, its arguments as {@code type:text},
 * and the result that PostgreSQL 15 gives, between tabs. A name such as {@code ::numeric} casts.
 */
class ExtendedFunctionsTest {
  private static final ZoneId ZONE = ExpressionTester.context().zone();

  @TestFactory
  Stream<DynamicTest> resultsAreThoseOfPostgres() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("extended-functions.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .map(line -> List.of(line.split("\t", -1)))
              .collect(Collectors.groupingBy(List::getFirst, TreeMap::new, Collectors.toList()))
              .entrySet()
              .stream()
              .map(calls -> DynamicTest.dynamicTest(calls.getKey(), () -> check(calls.getValue())));
    }
  }

  private static void check(List<List<String>> calls) {
    List<String> wrong = new ArrayList<>();
    for (List<String> call : calls) {
      String result = result(call.getFirst(), call.subList(1, call.size() - 1));
      if (!result.equals(call.getLast())) {
        wrong.add(call + " gave " + result + "\n");
      }
    }
    assertEquals(List.of(), wrong);
  }

  private static String result(String name, List<String> written) {
    try {
      List<Expression> arguments = written.stream().map(ExtendedFunctionsTest::constant).toList();
      Expression call =
          name.startsWith("::")
              ? new Expression.Cast(arguments.getFirst(), type(name.substring(2)), false)
              : call(name, arguments);
      ColumnVector value =
          ExpressionTester.compile(call).evaluate(Evaluator.ONE_ROW, ExpressionTester.context());
      return Objects.requireNonNullElse(ValueText.of(value, 0, TextOutput.postgres(ZONE)), "NULL");
    } catch (DatabaseException e) {
      return "error " + e.state().code();
    }
  }

  private static Expression constant(String written) {
    int colon = written.indexOf(':');
    DataType type = type(written.substring(0, colon));
    return new Expression.Constant(CastText.parse(written.substring(colon + 1), type, ZONE), type);
  }

  private static DataType type(String name) {
    if (name.endsWith("[]")) {
      return DataType.array(type(name.substring(0, name.length() - 2)));
    }
    return Arrays.stream(ExtendedKind.values())
        .filter(kind -> kind.typeName().equals(name))
        .map(DataType::of)
        .findFirst()
        .orElseGet(() -> PostgresType.named(name).columnType());
  }

  private static Expression call(String name, List<Expression> arguments) {
    List<DataType> types = arguments.stream().map(Expression::type).toList();
    for (ScalarFunction function : ExtendedFunction.all()) {
      for (Declaration declaration : ((ExtendedFunction) function).overloads()) {
        if (declaration.names().contains(name.toUpperCase(Locale.ROOT))
            && !declaration.variants().isEmpty()
            && takes(declaration.variants().getFirst().parameters(), types)) {
          DataType result =
              declaration.variants().getFirst().result() instanceof ResultType.Fixed fixed
                  ? fixed.type()
                  : types.getFirst();
          return new Expression.Call(function, arguments, result);
        }
      }
    }
    throw new AssertionError("no function " + name + types);
  }

  private static boolean takes(Parameters parameters, List<DataType> types) {
    return types.size() >= parameters.required()
        && types.size() <= parameters.types().size()
        && parameters.types().subList(0, types.size()).equals(types);
  }
}
