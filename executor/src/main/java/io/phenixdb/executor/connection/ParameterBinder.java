package io.phenixdb.executor.connection;

import io.phenixdb.executor.conversion.JavaValueTypes;
import io.phenixdb.executor.value.DatetimeInput;
import io.phenixdb.planner.parameter.ParameterCasts;
import io.phenixdb.planner.parameter.ParameterUse;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.ExtendedKind;
import io.phenixdb.storage.type.Layout;
import io.phenixdb.storage.type.TypeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the plan of a prepared statement for the values of an execution. Confined to the session.
 *
 * <p>A statement infers the type of a parameter from what stands beside it: in {@code price * ?} it
 * is that of the column. Where converting a value to that type would change the result, the
 * statement is planned with a cast to the value's own type. All other values run the statement's
 * usual plan, with its keys and indexes.
 */
final class ParameterBinder {
  private final EmbeddedSession session;
  private final StatementPreparer preparer;
  private final Map<Integer, DataType> declared;
  private @Nullable Map<Integer, ParameterUse> uses;
  private @Nullable PreparedPlan latest;

  /** A plan and the values to run it with. */
  record Bound(PreparedPlan plan, List<? extends @Nullable Object> values) {}

  /**
   * A binder for one statement.
   *
   * @param declared types that the client has given parameters, by their indexes
   */
  ParameterBinder(
      EmbeddedSession session, StatementPreparer preparer, Map<Integer, DataType> declared) {
    this.session = session;
    this.preparer = preparer;
    this.declared = declared;
  }

  /**
   * Plans the statement with casts to those declared types that decide the type of a result.
   *
   * @param planner plans it with some casts
   */
  PreparedPlan plan(Function<ParameterCasts, PreparedPlan> planner) {
    PreparedPlan plan;
    try {
      plan = planner.apply(ParameterCasts.NONE);
    } catch (DatabaseException failure) {
      if (declared.isEmpty() || failure.state() != SqlState.UNDEFINED_FUNCTION) {
        throw failure;
      }
      // In UNNEST(?) and its like nothing but the declaration tells the type.
      return planner.apply(new ParameterCasts(declared));
    }
    return withDeclaredTypes(plan);
  }

  /** Where the statement does not take the casts, the plan stays as it is. */
  private PreparedPlan withDeclaredTypes(PreparedPlan plan) {
    Map<Integer, DataType> casts = new HashMap<>();
    declared.forEach((index, type) -> {
      if (index < plan.parameters().size() && needsCast(plan, index, type)) {
        casts.put(index, type);
      }
    });
    try {
      return casts.isEmpty() ? plan : withCasts(plan, casts);
    } catch (DatabaseException refused) {
      if (refused.state() == SqlState.QUERY_CANCELED) {
        throw refused;
      }
      return plan;
    }
  }

  private boolean needsCast(PreparedPlan plan, int index, DataType type) {
    DataType inferred = plan.parameters().get(index);
    if (type.isCharacter() || inferred.equals(type)) {
      return false;
    }
    if (inferred.kind() == TypeKind.NULL || inferred.isCharacter()) {
      return true;
    }
    if (type.is(ExtendedKind.INTERVAL) && use(plan, index).isOperand()) {
      return true;
    }
    return switch (use(plan, index)) {
      case ASSIGNED, COMPARED -> false;
      case ARGUMENT ->
          (isMoment(type) && isMoment(inferred))
              || (isInteger(inferred) && type.isNumeric() && !isInteger(type));
      case OPERAND, FACTOR ->
          type.kind() != inferred.kind()
              && (type.isNumeric() ? inferred.isNumeric() : isMoment(type) && isMoment(inferred));
    };
  }

  private static boolean isInteger(DataType type) {
    return type.isNumeric() && type.kind() != TypeKind.DECIMAL && type.layout() == Layout.LONG;
  }

  private static boolean isMoment(DataType type) {
    return switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> true;
      default -> false;
    };
  }

  /** The plan for some values. A wrong number of them is left for the execution to refuse. */
  Bound bind(PreparedPlan plan, List<? extends @Nullable Object> values) {
    List<DataType> types = plan.parameters();
    if (values.size() != types.size() || areOf(values, types)) {
      return new Bound(plan, values);
    }
    List<@Nullable Object> read = new ArrayList<>(values);
    Map<Integer, DataType> casts = new HashMap<>();
    for (int i = 0; i < types.size(); i++) {
      Object value = values.get(i);
      if (value != null && !JavaValueTypes.isOf(value, types.get(i))) {
        value = read(value, i, types.get(i));
        read.set(i, value);
        DataType own =
            JavaValueTypes.needed(
                value, types.get(i), isAnyDecimal(plan, i) ? ParameterUse.OPERAND : use(plan, i));
        if (own != null) {
          casts.put(i, own);
        }
      }
    }
    return new Bound(
        withWholeIntervals(casts.isEmpty() ? plan : withCasts(plan, casts), read), read);
  }

  /**
   * Keeps months, days and hours apart in operands that are given as text, so that {@code '25
   * hours'} does not become a day and an hour. The columns of the result must keep their types.
   */
  private PreparedPlan withWholeIntervals(PreparedPlan plan, List<@Nullable Object> values) {
    Map<Integer, DataType> casts = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) instanceof String text
          && plan.parameters().get(i).kind() == TypeKind.INTERVAL_MICROS
          && use(plan, i).isOperand()
          && !isDayTime(text, i)) {
        casts.put(i, DataType.INTERVAL);
      }
    }
    if (casts.isEmpty()) {
      return plan;
    }
    PreparedPlan whole = withCasts(plan, casts);
    return whole.columns().equals(plan.columns()) ? whole : plan;
  }

  private static boolean isDayTime(String interval, int index) {
    try {
      return DatetimeInput.intervalFields(interval).isDayTime();
    } catch (DatabaseException failure) {
      throw failed(index, failure);
    }
  }

  /** Whether a parameter is cast to a declared NUMERIC, which has the digits of each value. */
  private static boolean isAnyDecimal(PreparedPlan plan, int index) {
    DataType cast = plan.casts().types().get(index);
    return cast != null && element(cast).kind() == TypeKind.DECIMAL;
  }

  private static boolean areOf(List<? extends @Nullable Object> values, List<DataType> types) {
    for (int i = 0; i < types.size(); i++) {
      if (!JavaValueTypes.isOf(values.get(i), types.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Whether all values are converted to the inferred types as they are. */
  boolean assignsAll(PreparedPlan plan) {
    return declared.isEmpty()
        && IntStream.range(0, plan.parameters().size())
            .allMatch(index -> use(plan, index) == ParameterUse.ASSIGNED);
  }

  /** A value that is compared with a key of a type, or null where the key has no such value. */
  @Nullable Object asKey(Object value, int index, DataType type) {
    if (JavaValueTypes.isOf(value, type)) {
      return value;
    }
    Object read = read(value, index, type);
    return JavaValueTypes.needed(read, type, ParameterUse.COMPARED) == null ? read : null;
  }

  /** A text as the value that it stands for, where the inferred type would read less of it. */
  private Object read(Object value, int index, DataType inferred) {
    if (!(value instanceof String text)) {
      return value instanceof Collection<?> elements ? elements.toArray() : value;
    }
    DataType type = declared.get(index);
    boolean own = type != null && isAlike(type, inferred);
    if (!own && element(inferred).kind() != TypeKind.DECIMAL) {
      return text;
    }
    try {
      return session.values().fromText(text, own ? Objects.requireNonNull(type) : inferred);
    } catch (DatabaseException failure) {
      throw failed(index, failure);
    }
  }

  /** Whether both are numbers or both are moments, or arrays of such. */
  private static boolean isAlike(DataType one, DataType other) {
    if (one.component() != null && other.component() != null) {
      return isAlike(one.component(), other.component());
    }
    return one.isNumeric() ? other.isNumeric() : isMoment(one) && isMoment(other);
  }

  private static DataType element(DataType type) {
    return type.component() == null ? type : element(type.component());
  }

  /** The error of a value, with the number of its parameter. */
  static DatabaseException failed(int index, DatabaseException failure) {
    return new DatabaseException(
        failure.state(), "parameter " + (index + 1) + ": " + failure.getMessage(), failure);
  }

  private ParameterUse use(PreparedPlan plan, int index) {
    if (uses == null) {
      uses = preparer.parameterUses(plan);
    }
    return uses.getOrDefault(index, ParameterUse.ASSIGNED);
  }

  private PreparedPlan withCasts(PreparedPlan plan, Map<Integer, DataType> types) {
    ParameterCasts casts = plan.casts().with(types);
    PreparedPlan own = latest != null && latest.casts().equals(casts) ? latest : null;
    PreparedPlan cast = session.planWithCasts(plan, casts, own);
    latest = cast;
    return cast;
  }
}
