package io.phenixdb.planner.logical.operator;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_INTERVAL;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_VECTOR;
import static io.phenixdb.planner.catalog.builtin.Parameters.ELEMENT;
import static io.phenixdb.planner.catalog.builtin.Parameters.MOMENT;
import static io.phenixdb.planner.catalog.builtin.Parameters.NUMBER;
import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.INTERVAL_MICROS;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.ResultType.Derived;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The signatures of all built-in scalar, aggregate and window functions by name. Thread-safe. */
public final class Registry {
  /**
   * Declared with the constants of {@code planner.catalog.builtin}. Operators are named by their
   * symbols.
   */
  public static final Overloads<ScalarFunction> SCALARS = scalars();

  /** The aggregate functions. */
  public static final Overloads<AggregateFunction> AGGREGATES = aggregates();

  /** The functions that need OVER. */
  public static final Overloads<WindowFunction> WINDOWS = windows();

  private Registry() {}

  /** The functions of one kind. */
  public static final class Overloads<F> {
    private final Map<String, List<Overload<F>>> byName = new HashMap<>();

    private Overloads() {}

    /** The overloads of a name in upper case, in the order of their declarations. */
    public List<Overload<F>> named(String name) {
      return Collections.unmodifiableList(byName.getOrDefault(name, List.of()));
    }

    /** All names. */
    Set<String> names() {
      return byName.keySet();
    }

    /** Whether a function has this name in upper case. */
    public boolean has(String name) {
      return byName.containsKey(name);
    }

    private void add(F function, Declaration declaration) {
      add(function, declaration, declaration.names().toArray(String[]::new));
    }

    private void add(F function, Declaration declaration, String... names) {
      for (String name : names) {
        for (Declaration.Variant variant : declaration.variants()) {
          byName
              .computeIfAbsent(name, _ -> new ArrayList<>())
              .add(
                  new Overload<>(
                      name, function, variant.parameters(), variant.result(), declaration.nulls()));
        }
      }
    }
  }

  private static Overloads<ScalarFunction> scalars() {
    Overloads<ScalarFunction> all = new Overloads<>();
    ScalarFunction.all().forEach(function -> all.add(function, function.declaration()));
    for (ScalarFunction function : ExtendedFunction.all()) {
      ((ExtendedFunction) function)
          .overloads()
          .forEach(declaration -> all.add(function, declaration));
    }
    return all;
  }

  private static Overloads<AggregateFunction> aggregates() {
    Overloads<AggregateFunction> all = new Overloads<>();
    BiConsumer<AggregateFunction, Declaration> own =
        (function, declaration) -> all.add(function, declaration, function.name());
    Declaration ofOthers =
        takes(ANY_INTERVAL)
            .gives(typeOf(0))
            .or(takes(ANY_VECTOR).gives(Derived.COMPUTED_VECTOR))
            .or(takes(DataType.OPEN_VECTOR).gives(DataType.OPEN_VECTOR))
            .or(takes(DataType.OPEN_HALFVEC).gives(DataType.OPEN_HALFVEC));
    Declaration any = takes(ANY).gives(typeOf(0));
    Declaration moment = takes(NUMBER).gives(Derived.AVERAGE);
    own.accept(AggregateFunction.COUNT, takes(ANY).gives(BIGINT));
    own.accept(AggregateFunction.SUM, takes(NUMBER).gives(Derived.SUM).or(ofOthers));
    own.accept(AggregateFunction.AVG, moment.or(ofOthers));
    EnumSet.of(
            AggregateFunction.MIN,
            AggregateFunction.MAX,
            AggregateFunction.ANY_VALUE,
            AggregateFunction.SINGLE_VALUE,
            AggregateFunction.MODE)
        .forEach(function -> own.accept(function, any));
    all.add(AggregateFunction.EVERY, takes(BOOLEAN).gives(BOOLEAN), "EVERY", "BOOL_AND");
    all.add(AggregateFunction.ANY_TRUE, takes(BOOLEAN).gives(BOOLEAN), "SOME", "BOOL_OR");
    all.add(
        AggregateFunction.MIN_BY, takes(ANY, ANY).gives(typeOf(0)), "MIN_BY", "ARG_MIN", "FIRST");
    all.add(
        AggregateFunction.MAX_BY, takes(ANY, ANY).gives(typeOf(0)), "MAX_BY", "ARG_MAX", "LAST");
    own.accept(AggregateFunction.STDDEV_POP, moment);
    own.accept(AggregateFunction.VAR_POP, moment);
    all.add(AggregateFunction.STDDEV_SAMP, moment, "STDDEV_SAMP", "STDDEV");
    all.add(AggregateFunction.VAR_SAMP, moment, "VAR_SAMP", "VARIANCE");
    EnumSet.range(AggregateFunction.COVAR_POP, AggregateFunction.REGR_SXY)
        .forEach(function -> own.accept(function, takes(NUMBER, NUMBER).gives(DOUBLE)));
    own.accept(AggregateFunction.REGR_COUNT, takes(NUMBER, NUMBER).gives(BIGINT));
    EnumSet.range(AggregateFunction.BIT_AND, AggregateFunction.BIT_XOR)
        .forEach(function -> own.accept(function, takes(WHOLE).gives(typeOf(0))));
    all.add(
        AggregateFunction.LISTAGG,
        takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR),
        "LISTAGG",
        "STRING_AGG");
    all.add(
        AggregateFunction.LISTAGG,
        takes(DataType.VARBINARY, DataType.VARBINARY).requiring(1).gives(DataType.VARBINARY),
        "STRING_AGG");
    own.accept(AggregateFunction.ARRAY_AGG, takes(ANY).gives(Derived.ARRAY_OF_FIRST));
    own.accept(AggregateFunction.PAILLIER_SUM, takes(DataType.VARBINARY).gives(DataType.VARBINARY));
    own.accept(AggregateFunction.MEDIAN, takes(NUMBER).gives(DOUBLE));
    // The value that WITHIN GROUP orders by is the last argument here.
    own.accept(
        AggregateFunction.PERCENTILE_CONT,
        takes(DOUBLE, NUMBER)
            .gives(DOUBLE)
            .or(takes(DOUBLE, ANY_INTERVAL).gives(typeOf(1)))
            .or(takes(DOUBLE, MOMENT).gives(typeOf(1))));
    own.accept(AggregateFunction.PERCENTILE_DISC, takes(DOUBLE, ANY).gives(typeOf(1)));
    own.accept(AggregateFunction.PERCENTILE_AGG, takes(NUMBER).gives(VARBINARY));
    own.accept(AggregateFunction.APPROX_QUANTILE, takes(NUMBER, NUMBER).gives(DOUBLE));
    own.accept(
        AggregateFunction.HYPERLOGLOG,
        takes(ANY).gives(VARBINARY).or(takes(INTEGER, ANY).gives(VARBINARY)));
    own.accept(AggregateFunction.APPROX_COUNT_DISTINCT, takes(ANY, ANY).repeating().gives(BIGINT));
    own.accept(AggregateFunction.TIME_WEIGHT, takes(VARCHAR, MOMENT, NUMBER).gives(VARBINARY));
    own.accept(AggregateFunction.COUNTER_AGG, takes(MOMENT, NUMBER).gives(VARBINARY));
    own.accept(AggregateFunction.STATE_AGG, takes(MOMENT, VARCHAR).gives(VARBINARY));
    own.accept(
        AggregateFunction.HISTOGRAM,
        takes(DOUBLE, DOUBLE, DOUBLE, INTEGER).gives(DataType.array(DataType.INTEGER)));
    own.accept(AggregateFunction.LTTB, takes(MOMENT, NUMBER, INTEGER).gives(Derived.POINTS));
    own.accept(AggregateFunction.ROLLUP, takes(VARBINARY).gives(VARBINARY));
    all.add(
        AggregateFunction.GROUPING,
        takes(ANY, ANY).repeating().gives(BIGINT),
        "GROUPING",
        "GROUPING_ID");
    return all;
  }

  private static Overloads<WindowFunction> windows() {
    Overloads<WindowFunction> all = new Overloads<>();
    BiConsumer<WindowFunction, Declaration> own =
        (function, declaration) -> all.add(function, declaration, function.name());
    EnumSet.of(WindowFunction.ROW_NUMBER, WindowFunction.RANK, WindowFunction.DENSE_RANK)
        .forEach(function -> own.accept(function, takes().gives(BIGINT)));
    EnumSet.of(WindowFunction.PERCENT_RANK, WindowFunction.CUME_DIST)
        .forEach(function -> own.accept(function, takes().gives(DOUBLE)));
    EnumSet.of(WindowFunction.LAG, WindowFunction.LEAD)
        .forEach(function ->
            own.accept(
                function,
                takes(ELEMENT, BIGINT, ELEMENT).requiring(1).gives(typeOf(0)).nullable()));
    EnumSet.of(WindowFunction.FIRST_VALUE, WindowFunction.LAST_VALUE)
        .forEach(function -> own.accept(function, takes(ANY).gives(typeOf(0)).nullable()));
    own.accept(WindowFunction.NTILE, takes(BIGINT).gives(BIGINT));
    own.accept(WindowFunction.NTH_VALUE, takes(ANY, BIGINT).gives(typeOf(0)).nullable());
    own.accept(
        WindowFunction.ANOMALY_SCORE,
        takes(DOUBLE, INTERVAL_MICROS).requiring(1).gives(DOUBLE).nullable());
    return all;
  }
}
