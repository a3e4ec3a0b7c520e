package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.conversion.JavaValueTypes;
import io.phenixdb.executor.session.conversion.OwnTypes;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.cache.parameter.ParameterUse;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the plan of a prepared statement for the values of an execution. Confined to the session.
 *
 * <p>A statement infers the type of a parameter from what stands beside it, and guesses one where
 * nothing does. Binding corrects that in two steps, each of which plans the statement with casts:
 *
 * <ol>
 *   <li>A parameter whose type decides a result gets its own type: the declared one, or that of its
 *       value ({@link OwnTypes}).
 *   <li>A parameter whose type would round its value gets a wider one ({@link JavaValueTypes}).
 * </ol>
 *
 * <p>All other values run the statement's usual plan, with its keys and indexes.
 */
final class ParameterBinder {
  private static final int KEPT_VARIANTS = 16;

  private final SessionEnvironment environment;
  private final StatementPreparer preparer;
  private final Map<Integer, DataType> declared;
  private @Nullable Map<Integer, ParameterUse> uses;
  private @Nullable PreparedPlan latest;

  /** The plans of {@link #variantsOf} by the own types that were asked for. */
  private final Map<Map<Integer, DataType>, PreparedPlan> variants = new HashMap<>();

  private @Nullable PreparedPlan variantsOf;

  /** A plan and the values to run it with. */
  record Bound(PreparedPlan plan, List<? extends @Nullable Object> values) {}

  /**
   * A binder for one statement.
   *
   * @param declared types that the client has given parameters, by their indexes
   */
  ParameterBinder(
      SessionEnvironment environment, StatementPreparer preparer, Map<Integer, DataType> declared) {
    this.environment = environment;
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
      if (declared.isEmpty() || !DeferredStatement.mayLackTypes(failure)) {
        throw failure;
      }
      // In ? / ? and its like nothing but the declaration tells the type.
      return planner.apply(new ParameterCasts(declared));
    }
    return withDeclaredTypes(plan);
  }

  private PreparedPlan withDeclaredTypes(PreparedPlan plan) {
    Map<Integer, DataType> casts = new HashMap<>();
    declared.forEach((index, type) -> {
      if (index < plan.parameters().size() && needsCast(plan, index, type)) {
        casts.put(index, type);
      }
    });
    PreparedPlan typed = withOwnTypes(plan, casts);
    // The casts may have changed what is inferred for other parameters.
    return typed.casts().equals(plan.casts()) ? typed : withDeclaredTypes(typed);
  }

  /**
   * Clients declare text for strings of any type, so it counts only where it chooses an overload.
   * Any other declared type replaces text.
   */
  private boolean needsCast(PreparedPlan plan, int index, DataType type) {
    DataType inferred = plan.parameters().get(index);
    if (Casts.isText(type)) {
      return inferred.isNumeric() && use(plan, index) == ParameterUse.NUMBER_OR_STRING;
    }
    return !inferred.equals(type)
        && ((inferred.isCharacter() && !type.isCharacter())
            || (Casts.isText(inferred) && type.equals(DataType.JSONB))
            || OwnTypes.replaces(type, inferred, use(plan, index)));
  }

  /** The types of those values that are not converted to the inferred types. */
  private Map<Integer, DataType> ownTypes(
      PreparedPlan plan, List<? extends @Nullable Object> values) {
    Map<Integer, DataType> types = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      DataType inferred = plan.parameters().get(i);
      boolean adapts =
          JavaValueTypes.isOf(value, inferred)
              || (value instanceof BigInteger && Casts.isInteger(inferred));
      if (!adapts
          && !declared.containsKey(i)
          && OwnTypes.of(value) instanceof DataType own
          && (OwnTypes.replaces(own, inferred, use(plan, i))
              || (use(plan, i) == ParameterUse.ASSIGNED
                  && OwnTypes.castDiffers(value, inferred)))) {
        types.put(i, own);
      } else if ((isElement(value, inferred) && use(plan, i) != ParameterUse.ASSIGNED)
          || isPattern(value, plan, i)) {
        types.put(i, DataType.VARCHAR);
      }
    }
    return types;
  }

  /** Whether a string chooses the overload for strings. */
  private boolean isPattern(@Nullable Object value, PreparedPlan plan, int index) {
    return value instanceof String
        && plan.parameters().get(index).isNumeric()
        && !declared.containsKey(index)
        && use(plan, index) == ParameterUse.NUMBER_OR_STRING;
  }

  /** Whether a string cannot be the array of texts that was inferred, as in {@code tags || ?}. */
  private static boolean isElement(@Nullable Object value, DataType inferred) {
    return value instanceof String text
        && inferred.component() instanceof DataType component
        && Casts.isText(component)
        && !text.stripLeading().startsWith("{")
        && !text.stripLeading().startsWith("[");
  }

  @SuppressWarnings("ReferenceEquality")
  private PreparedPlan withOwnTypes(PreparedPlan plan, Map<Integer, DataType> types) {
    if (types.isEmpty()) {
      return plan;
    }
    if (variantsOf != plan || variants.size() > KEPT_VARIANTS) {
      variants.clear();
      variantsOf = plan;
    }
    PreparedPlan known = variants.get(types);
    PreparedPlan typed =
        known == null
            ? withAcceptedCasts(plan, types)
            : environment.planWithCasts(plan, known.casts(), known);
    if (typed != known) {
      variants.put(types, typed);
    }
    return typed;
  }

  /**
   * Casts as many parameters as the statement accepts, by halving a set that it refuses. The others
   * keep the inferred types, as does an integer that is bound as a condition.
   */
  private PreparedPlan withAcceptedCasts(PreparedPlan plan, Map<Integer, DataType> types) {
    try {
      return withCasts(plan, types);
    } catch (DatabaseException refused) {
      if (refused.state() == SqlState.QUERY_CANCELED
          || refused.state() == SqlState.STATEMENT_TOO_COMPLEX) {
        throw refused;
      }
      if (types.size() == 1) {
        return plan;
      }
      TreeMap<Integer, DataType> sorted = new TreeMap<>(types);
      int middle = (sorted.firstKey() + sorted.lastKey() + 1) / 2;
      return withAcceptedCasts(
          withAcceptedCasts(plan, sorted.headMap(middle)), sorted.tailMap(middle));
    }
  }

  /** A string stays text if it is no value of the type that other values have given its place. */
  private Map<Integer, DataType> remainingTexts(
      PreparedPlan inferred, PreparedPlan typed, List<? extends @Nullable Object> values) {
    Map<Integer, DataType> texts = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      DataType type = typed.parameters().get(i);
      if (values.get(i) instanceof String text
          && Casts.isText(inferred.parameters().get(i))
          && !Casts.isText(type)) {
        try {
          var unused = environment.values().fromText(text, type);
        } catch (DatabaseException invalid) {
          texts.put(i, DataType.VARCHAR);
        }
      }
    }
    return texts;
  }

  /** The plan for some values. A wrong number of them is left for the execution to refuse. */
  Bound bind(PreparedPlan plan, List<? extends @Nullable Object> values) {
    List<DataType> types = plan.parameters();
    if (values.size() != types.size() || arePlain(plan, values)) {
      return new Bound(plan, values);
    }
    Map<Integer, DataType> own = ownTypes(plan, values);
    PreparedPlan typed = withOwnTypes(plan, own);
    Map<Integer, DataType> texts = own.isEmpty() ? Map.of() : remainingTexts(plan, typed, values);
    return withoutLoss(texts.isEmpty() ? typed : withCasts(typed, texts), values);
  }

  private Bound withoutLoss(PreparedPlan plan, List<? extends @Nullable Object> values) {
    List<DataType> types = plan.parameters();
    List<@Nullable Object> read = new ArrayList<>(values);
    Map<Integer, DataType> casts = new HashMap<>();
    for (int i = 0; i < types.size(); i++) {
      Object value = values.get(i);
      if (value != null && !JavaValueTypes.isOf(value, types.get(i))) {
        Object given = read(value, i, types.get(i));
        read.set(i, given);
        DataType own =
            JavaValueTypes.needed(
                given, types.get(i), isAnyDecimal(plan, i) ? ParameterUse.OPERAND : use(plan, i));
        if (own != null) {
          // NaN and the infinities are read as doubles, also where they stand for exact numbers.
          boolean exact =
              value instanceof String
                  && declared.getOrDefault(i, types.get(i)).kind() == TypeKind.DECIMAL;
          casts.put(i, exact && own.equals(DataType.DOUBLE) ? DataType.NUMERIC : own);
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

  /** Whether the usual plan takes all values as they are. Quick, and may miss some. */
  private boolean arePlain(PreparedPlan plan, List<? extends @Nullable Object> values) {
    List<DataType> types = plan.parameters();
    for (int i = 0; i < types.size(); i++) {
      Object value = values.get(i);
      if (!JavaValueTypes.isOf(value, types.get(i)) && !isStoredAsItIs(plan, i, value)) {
        return false;
      }
    }
    return true;
  }

  /** Whether a value of a common class is only assigned to a column, which converts it. */
  private boolean isStoredAsItIs(PreparedPlan plan, int index, @Nullable Object value) {
    boolean common =
        value instanceof BigDecimal
            || value instanceof LocalDate
            || value instanceof LocalDateTime
            || (value instanceof String && plan.parameters().get(index).isCharacter());
    return common
        && declared.isEmpty()
        && plan.casts().types().isEmpty()
        && use(plan, index) == ParameterUse.ASSIGNED;
  }

  /** Whether all values are converted to the inferred types as they are. */
  boolean assignsAll(PreparedPlan plan, List<? extends List<? extends @Nullable Object>> sets) {
    List<DataType> types = plan.parameters();
    return declared.isEmpty()
        && IntStream.range(0, types.size())
            .allMatch(index ->
                use(plan, index) == ParameterUse.ASSIGNED
                    && !isAnyCast(sets, index, types.get(index)));
  }

  private boolean isAnyCast(
      List<? extends List<? extends @Nullable Object>> sets, int index, DataType column) {
    return sets.stream()
        .anyMatch(set -> index < set.size() && OwnTypes.castDiffers(set.get(index), column));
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
      return environment.values().fromText(text, own ? Objects.requireNonNull(type) : inferred);
    } catch (DatabaseException failure) {
      throw failed(index, failure);
    }
  }

  /** Whether both are numbers or both are moments, or arrays of such. */
  private static boolean isAlike(DataType one, DataType other) {
    if (one.component() != null && other.component() != null) {
      return isAlike(one.component(), other.component());
    }
    return one.isNumeric() ? other.isNumeric() : Casts.isMoment(one) && Casts.isMoment(other);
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
    PreparedPlan cast = environment.planWithCasts(plan, casts, own);
    latest = cast;
    return cast;
  }
}
