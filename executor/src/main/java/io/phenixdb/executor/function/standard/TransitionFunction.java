package io.phenixdb.executor.function.standard;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The steps of PostgreSQL's statistical aggregates, from which users build their own. A state holds
 * the count, and for each variable the sum and the sum of squared deviations. That of a regression
 * ends with the sum of the products of deviations. States are merged by the formulas of Chan, Golub
 * and LeVeque (1979).
 */
public enum TransitionFunction implements ComputedFunction {
  FLOAT8_ACCUM(takes(array(DOUBLE), DOUBLE).gives(array(DOUBLE))),
  FLOAT8_COMBINE(takes(array(DOUBLE), array(DOUBLE)).gives(array(DOUBLE))),
  /** Arguments: state, y, x. */
  FLOAT8_REGR_ACCUM(takes(array(DOUBLE), DOUBLE, DOUBLE).gives(array(DOUBLE))),
  FLOAT8_REGR_COMBINE(takes(array(DOUBLE), array(DOUBLE)).gives(array(DOUBLE))),
  FLOAT8_AVG(takes(array(DOUBLE)).gives(DOUBLE).nullable()),
  BOOLAND_STATEFUNC(takes(BOOLEAN, BOOLEAN).gives(BOOLEAN)),
  BOOLOR_STATEFUNC(takes(BOOLEAN, BOOLEAN).gives(BOOLEAN));

  private static final int ONE_VARIABLE = 3;
  private static final int TWO_VARIABLES = 6;

  private final Declaration declaration;

  TransitionFunction(Declaration declaration) {
    this.declaration = declaration.hidden().of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        (args, row) ->
            switch (this) {
              case FLOAT8_ACCUM -> merged(state(args, 0, row), 1, args.doubleAt(1, row), 0);
              case FLOAT8_REGR_ACCUM ->
                  merged(
                      state(args, 0, row),
                      1,
                      args.doubleAt(2, row),
                      0,
                      args.doubleAt(1, row),
                      0,
                      0);
              case FLOAT8_COMBINE, FLOAT8_REGR_COMBINE ->
                  merged(state(args, 0, row), state(args, 1, row));
              case FLOAT8_AVG -> mean(state(args, 0, row));
              case BOOLAND_STATEFUNC -> args.longAt(0, row) != 0 && args.longAt(1, row) != 0;
              case BOOLOR_STATEFUNC -> args.longAt(0, row) != 0 || args.longAt(1, row) != 0;
            };
    return function.appending();
  }

  private double[] state(Arguments args, int argument, int row) {
    int length =
        this == FLOAT8_REGR_ACCUM || this == FLOAT8_REGR_COMBINE ? TWO_VARIABLES : ONE_VARIABLE;
    ArrayColumn arrays = args.arrays(argument);
    int start = arrays.offsets()[args.position(argument, row)];
    int end = arrays.offsets()[args.position(argument, row) + 1];
    if (end - start != length || IntStream.range(start, end).anyMatch(arrays.elements()::isNull)) {
      throw Errors.invalidArgument("the state of " + this + " must have " + length + " numbers");
    }
    return IntStream.range(start, end)
        .mapToDouble(((DoubleColumn) arrays.elements())::get)
        .toArray();
  }

  private static @Nullable Double mean(double[] state) {
    return state[0] == 0 ? null : state[1] / state[0];
  }

  private static List<Double> merged(double[] left, double... right) {
    double[] state = new double[left.length];
    Arrays.setAll(state, i -> left[i] + right[i]);
    if (left[0] != 0 && right[0] != 0) {
      double weight = left[0] * right[0];
      double x = left[1] / left[0] - right[1] / right[0];
      state[2] += weight * x * x / state[0];
      if (state.length == TWO_VARIABLES) {
        double y = left[3] / left[0] - right[3] / right[0];
        state[4] += weight * y * y / state[0];
        state[5] += weight * x * y / state[0];
      }
    }
    return Arrays.stream(state).boxed().toList();
  }
}
