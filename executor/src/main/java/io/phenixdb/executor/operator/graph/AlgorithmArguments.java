package io.phenixdb.executor.operator.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.plan.physical.Subgraph;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.Seeds;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The named arguments of a graph algorithm, evaluated. NULL means the default; 22023 for a wrong
 * value.
 */
final class AlgorithmArguments {
  private static final int MAX_COUNT = 1_000_000;

  private final Map<String, Evaluator> arguments;
  private final ExecutionContext context;

  AlgorithmArguments(Map<String, Evaluator> arguments, ExecutionContext context) {
    this.arguments = arguments;
    this.context = context;
  }

  double number(String name, double otherwise) {
    Object value = value(name, DataType.DOUBLE);
    return value == null ? otherwise : (Double) value;
  }

  long integer(String name, long otherwise) {
    Object value = value(name, DataType.BIGINT);
    return value == null ? otherwise : (Long) value;
  }

  /** A number of at least 0. */
  double amount(String name, double otherwise) {
    double amount = number(name, otherwise);
    if (!(amount >= 0)) {
      throw Errors.invalidArgument(name + " is " + amount + ", it must be at least 0");
    }
    return amount;
  }

  /** A number from 0 to 1. */
  double fraction(String name, double otherwise) {
    double fraction = number(name, otherwise);
    if (!(fraction >= 0 && fraction <= 1)) {
      throw Errors.invalidArgument(name + " is " + fraction + ", it must be between 0 and 1");
    }
    return fraction;
  }

  /** An integer from 1 to a million. */
  int count(String name, int otherwise) {
    long count = integer(name, otherwise);
    if (count < 1 || count > MAX_COUNT) {
      throw Errors.invalidArgument(
          name + " is " + count + ", it must be between 1 and " + MAX_COUNT);
    }
    return (int) count;
  }

  /** The constant that a text names, in any case. */
  <E extends Enum<E>> E choice(String name, E otherwise) {
    ColumnVector given = values(name);
    if (given == null) {
      return otherwise;
    }
    String text = ValueText.standard(given, 0, context.zone());
    Set<E> choices = EnumSet.allOf(otherwise.getDeclaringClass());
    return choices.stream()
        .filter(choice -> choice.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() ->
            Errors.invalidArgument(name + " is '" + text + "', it must be one of " + choices));
  }

  private @Nullable Object value(String name, DataType type) {
    Evaluator argument = arguments.get(name);
    return argument == null ? null : new CastEvaluator(argument, type, false).value(context);
  }

  /** Whether an argument was given. */
  boolean has(String name) {
    return arguments.containsKey(name);
  }

  /** The values of outer rows that conditions and weights read, as one row. */
  List<ColumnVector> outerValues(int count) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            requireNonNull(arguments.get(Subgraph.outerValue(i)))
                .evaluate(Evaluator.ONE_ROW, context))
        .toList();
  }

  /** The vertices that SEEDS names, with their STRENGTHS. A seed that names none is skipped. */
  Seeds seeds(AlgorithmGraph graph) {
    if (!has("SEEDS")) {
      throw Errors.invalidArgument("SEEDS is missing: write SEEDS => ARRAY[1, 7]");
    }
    ColumnVector keys = values("SEEDS");
    if (keys == null) {
      return Seeds.of();
    }
    List<NamedVertices.Found> found = new NamedVertices(graph, keys, context).find();
    double[] strengths = strengths(keys.size());
    return Seeds.of(
        found.stream().mapToInt(NamedVertices.Found::vertex).toArray(),
        found.stream().mapToDouble(seed -> strengths[seed.position()]).toArray());
  }

  /** The strength of each seed: STRENGTHS, else 1. */
  private double[] strengths(int seeds) {
    double[] strengths = new double[seeds];
    Arrays.fill(strengths, 1);
    ColumnVector given = values("STRENGTHS");
    if (given == null) {
      return strengths;
    }
    double[] numbers = ((DoubleColumn) given).values();
    if (given.size() != seeds) {
      throw Errors.invalidArgument(
          "STRENGTHS has " + given.size() + " numbers for " + seeds + " SEEDS; give one for each");
    }
    for (int i = 0; i < seeds; i++) {
      strengths[i] = given.isNull(i) ? 0 : numbers[i];
      if (!(strengths[i] >= 0 && strengths[i] < Double.POSITIVE_INFINITY)) {
        throw Errors.invalidArgument(
            "STRENGTHS has " + strengths[i] + "; each must be finite and not negative");
      }
    }
    return strengths;
  }

  /** The values of an array, or a single value as one; null when it is NULL or was not given. */
  private @Nullable ColumnVector values(String name) {
    Evaluator argument = arguments.get(name);
    ColumnVector column = argument == null ? null : argument.evaluate(Evaluator.ONE_ROW, context);
    if (column == null || column.isNull(0)) {
      return null;
    }
    return column instanceof ArrayColumn array ? array.elements() : column;
  }

  /** The vertex of SOURCE; 22023 unless there is exactly one. */
  int source(AlgorithmGraph graph) {
    ColumnVector key = values("SOURCE");
    List<NamedVertices.Found> found =
        key == null ? List.of() : new NamedVertices(graph, key, context).find();
    if (found.size() != 1) {
      throw Errors.invalidArgument(
          "SOURCE is %s, which names %s vertices of %s; it must name one%s"
              .formatted(
                  key == null ? "NULL" : ValueText.standard(key, 0, context.zone()),
                  found.size(),
                  graph.definition().name(),
                  found.isEmpty() ? "" : ": write its table too, as in 'person(1)'"));
    }
    return found.getFirst().vertex();
  }

  /** Whether an argument was given as NULL. */
  boolean isNull(String name) {
    return has(name) && values(name) == null;
  }
}
