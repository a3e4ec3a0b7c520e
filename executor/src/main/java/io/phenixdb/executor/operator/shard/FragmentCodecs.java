package io.phenixdb.executor.operator.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.lowering.distribute.ShardSafety;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.runtime.protocol.WireNames;
import io.phenixdb.storage.shard.wire.Codecs;
import io.phenixdb.storage.shard.wire.Surrogate;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The forms in which the parts of a fragment that are not plain records travel. */
final class FragmentCodecs {
  private static final Map<String, ScalarFunction> FUNCTIONS =
      Stream.concat(ScalarFunction.all().stream(), ExtendedFunction.all().stream())
          .filter(
              function -> function instanceof ShardFunction || ShardSafety.runsInShards(function))
          .collect(Collectors.toUnmodifiableMap(FragmentCodecs::nameOf, function -> function));

  /** The codecs of plans and of {@link TaskMessage}. */
  static final Codecs ALL =
      new Codecs(
          List.of(
              new Surrogate<>(
                  ScalarFunction.class,
                  String.class,
                  FragmentCodecs::nameOf,
                  FragmentCodecs::named),
              new Surrogate<>(
                  Expression.Constant.class,
                  TypedValue.class,
                  constant -> new TypedValue(Value.of(constant.value()), constant.type()),
                  typed -> new Expression.Constant(typed.value().boxed(), typed.type())),
              new Surrogate<>(
                  JoinFilter.class,
                  long[].class,
                  filter -> new long[] {filter.least(), filter.most()},
                  range -> new JoinFilter(range[0], range[1], null, false)),
              new Surrogate<>(ZoneId.class, String.class, ZoneId::getId, ZoneId::of),
              new Surrogate<>(
                  Instant.class,
                  long[].class,
                  instant -> new long[] {instant.getEpochSecond(), instant.getNano()},
                  parts -> Instant.ofEpochSecond(parts[0], parts[1]))));

  private FragmentCodecs() {}

  private record TypedValue(Value value, DataType type) {}

  /**
   * A constant or parameter in the layout of its type, the failure to compute one, rows, or a
   * query.
   */
  sealed interface Value
      permits Value.Null,
          Value.Whole,
          Value.Real,
          Value.Bytes,
          Value.Vector,
          Value.Elements,
          Value.Failure,
          BroadcastRows,
          WeightedQuery {
    @WireName("Null")
    record Null() implements Value {}

    @WireName("Whole")
    record Whole(long value) implements Value {}

    @WireName("Real")
    record Real(double value) implements Value {}

    @WireName("Bytes")
    record Bytes(byte[] value) implements Value {}

    @WireName("Vector")
    record Vector(float[] value) implements Value {}

    @WireName("Elements")
    record Elements(List<Value> values) implements Value {}

    @WireName("Failure")
    record Failure(SqlState state, String message) implements Value {}

    static Value of(@Nullable Object boxed) {
      return switch (boxed) {
        case null -> new Null();
        case Long whole -> new Whole(whole);
        case Double real -> new Real(real);
        case byte[] bytes -> new Bytes(bytes);
        case float[] vector -> new Vector(vector);
        case Object[] elements -> new Elements(allOf(elements));
        case DatabaseException failure ->
            new Failure(failure.state(), String.valueOf(failure.getMessage()));
        default -> throw new IllegalArgumentException("a value of " + boxed.getClass());
      };
    }

    static List<Value> allOf(@Nullable Object[] boxed) {
      return Arrays.stream(boxed).map(Value::of).toList();
    }

    static @Nullable Object[] boxed(List<Value> values) {
      return values.stream().map(Value::boxed).toArray();
    }

    default @Nullable Object boxed() {
      return switch (this) {
        case Null _ -> null;
        case BroadcastRows _, WeightedQuery _ -> this;
        case Whole whole -> whole.value();
        case Real real -> real.value();
        case Bytes bytes -> bytes.value();
        case Vector vector -> vector.value();
        case Elements elements -> boxed(elements.values());
        case Failure failure -> new DatabaseException(failure.state(), failure.message());
      };
    }
  }

  private static String nameOf(ScalarFunction function) {
    Enum<?> constant = (Enum<?>) function;
    return WireNames.of(constant.getDeclaringClass()) + "." + WireNames.of(constant);
  }

  private static ScalarFunction named(String name) {
    return requireNonNull(FUNCTIONS.get(name), name);
  }
}
