package io.phenixdb.executor.function.array;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_ARRAY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Functions that reorder the first dimension of an array. */
public enum ArrayOrderFunction implements ComputedFunction {
  /** Arguments: array [, descending [, NULLs first]]. */
  ARRAY_SORT(takes(ANY_ARRAY, BOOLEAN, BOOLEAN).requiring(1).gives(typeOf(0))),

  ARRAY_REVERSE(takes(ANY_ARRAY).gives(typeOf(0))),
  ARRAY_SHUFFLE(takes(ANY_ARRAY).gives(typeOf(0)).varying(Stability.CALL)),
  ARRAY_SAMPLE(takes(ANY_ARRAY, INTEGER).gives(typeOf(0)).varying(Stability.CALL));

  private final Declaration declaration;

  ArrayOrderFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public boolean sortsFirstArgument() {
    return this == ARRAY_SORT;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case ARRAY_SORT -> (args, row) -> sorted(args, row);

          case ARRAY_REVERSE -> (args, row) -> elements(args, row).reversed();
          case ARRAY_SHUFFLE -> (args, row) -> sample(args, row);
          case ARRAY_SAMPLE -> (args, row) -> sample(args, row);
        };
    return function.appending();
  }

  private static List<Object> elements(Arguments args, int row) {
    return Arrays.asList((Object[]) Objects.requireNonNull(args.boxed(0, row)));
  }

  private static List<Object> sorted(Arguments args, int row) {
    boolean descending = args.count() > 1 && args.longAt(1, row) != 0;
    boolean nullsFirst = args.count() > 2 ? args.longAt(2, row) != 0 : descending;

    ColumnVector keys = args.arrays(0).elements();
    int first = args.arrays(0).offsets()[args.position(0, row)];
    ValueOrder order = ValueOrder.of(keys.type());
    Comparator<Integer> values = (a, b) -> keys.isNull(a) ? 0 : order.compare(keys, a, keys, b);
    List<Object> elements = elements(args, row);
    return IntStream.range(first, first + elements.size())
        .boxed()
        .sorted(
            Comparator.<Integer, Boolean>comparing(i -> keys.isNull(i) != nullsFirst)
                .thenComparing(descending ? values.reversed() : values))
        .map(i -> elements.get(i - first))
        .toList();
  }

  private static List<Object> sample(Arguments args, int row) {
    List<Object> elements = elements(args, row);
    int size = args.count() > 1 ? args.intAt(1, row) : elements.size();
    if (size < 0 || size > elements.size()) {
      throw Errors.invalidArgument("the sample size must be between 0 and " + elements.size());
    }
    Collections.shuffle(elements, ThreadLocalRandom.current());
    return elements.subList(0, size);
  }
}
