package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.planner.catalog.system.PseudoType;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The polymorphic types of user-defined functions. In one call all of {@code anyelement}, {@code
 * anynonarray} and the elements of {@code anyarray} are the same type. Those of the {@code
 * anycompatible} family are the type that their arguments have in common. Stateless.
 */
public final class Polymorphism {

  private Polymorphism() {}

  /** PostgreSQL's OID of a polymorphic type; null for any other type. */
  public static @Nullable Long oid(String type) {
    return PseudoType.named(type) instanceof PseudoType known && known.isPolymorphic()
        ? known.oid()
        : null;
  }

  /** Whether the text of a type names a polymorphic one. */
  public static boolean is(String type) {
    return oid(type) != null;
  }

  /** Whether a polymorphic type stands for arrays. */
  public static boolean isArray(String type) {
    return type.equalsIgnoreCase("anyarray") || type.equalsIgnoreCase("anycompatiblearray");
  }

  private static boolean isRange(String type) {
    return type.toLowerCase(Locale.ROOT).endsWith("range");
  }

  /**
   * The range or multirange types that a polymorphic one stands for, by the types of their bounds.
   */
  private static Map<DataType, DataType> ranges(String declared) {
    boolean multiple = declared.toLowerCase(Locale.ROOT).endsWith("multirange");
    return Arrays.stream(ExtendedKind.values())
        .filter(kind -> kind.boundType() != null)
        .collect(
            Collectors.toMap(
                kind -> Objects.requireNonNull(kind.boundType()),
                kind ->
                    multiple ? Objects.requireNonNull(kind.multirangeType()) : DataType.of(kind)));
  }

  /**
   * What a polymorphic type makes of an argument's type: its elements, its bounds or itself; null
   * if it does not fit.
   */
  static @Nullable DataType elementOf(String declared, DataType given) {
    if (isRange(declared)) {
      return ranges(declared).entrySet().stream()
          .filter(each -> each.getValue().equals(given))
          .map(Map.Entry::getKey)
          .findAny()
          .orElse(null);
    }
    if (declared.equalsIgnoreCase("anyenum") && given.enumeration() == null) {
      return null;
    }
    return isArray(declared) ? given.component() : given;
  }

  private static boolean isCompatible(String type) {
    return type.toLowerCase(Locale.ROOT).startsWith("anycompatible");
  }

  /** Whether a function takes a polymorphic type. */
  public static boolean isOf(FunctionDefinition function) {
    return function.inputs().stream().anyMatch(input -> is(input.type()));
  }

  /** Whether the arguments of every call decide a function's result type. */
  public static boolean isDecidable(FunctionDefinition function) {
    return Stream.concat(
            Stream.ofNullable(function.result()),
            function.outputs().stream().map(FunctionDefinition.Parameter::type))
        .filter(Polymorphism::is)
        .allMatch(result ->
            function.inputs().stream()
                .anyMatch(input ->
                    is(input.type())
                        && isCompatible(input.type()) == isCompatible(result)
                        && (isRange(input.type()) || !isRange(result))));
  }

  /**
   * A function with the types of one call in place of the polymorphic ones.
   *
   * @param typeOf the type of an argument, or null where it has none of its own
   * @throws DatabaseException 42804 if the arguments disagree or decide nothing
   */
  static FunctionDefinition instance(
      FunctionDefinition function, SqlCall call, Function<SqlNode, @Nullable DataType> typeOf) {
    Map<Boolean, DataType> elements = new HashMap<>();
    List<SqlNode> arguments =
        Overloads.arguments(function, call, sql -> StoredExpression.defaultOf(function, sql));
    for (int i = 0; i < arguments.size(); i++) {
      String declared = function.inputs().get(i).type();
      DataType given = is(declared) ? typeOf.apply(arguments.get(i)) : null;
      if (given != null) {
        elements.merge(
            isCompatible(declared),
            element(declared, given, call),
            (one, other) -> common(one, other, isCompatible(declared), call));
      }
    }
    elements.putIfAbsent(true, DataType.VARCHAR);
    return function.withTypes(declared -> {
      if (!is(declared)) {
        return declared;
      }
      DataType element = elements.get(isCompatible(declared));
      if (isRange(declared)) {
        element = ranges(declared).get(element);
      }
      if (element == null) {
        throw mismatch(call, "no argument decides the type " + declared + "; cast one");
      }
      return (isArray(declared) ? DataType.array(element) : element).toString();
    });
  }

  /** Lengths and precisions are not part of a parameter's type. */
  private static DataType element(String declared, DataType given, SqlCall call) {
    DataType element = elementOf(declared, given);
    if (element == null
        || (element.component() != null
            && declared.toLowerCase(Locale.ROOT).endsWith("nonarray"))) {
      throw mismatch(call, "a value of type " + given + " is no " + declared);
    }
    return switch (element.kind()) {
      case CHAR, VARCHAR -> DataType.VARCHAR;
      case DECIMAL -> DataType.NUMERIC;
      default -> element;
    };
  }

  private static DataType common(DataType one, DataType other, boolean widens, SqlCall call) {
    DataType common = widens || one.kind() == other.kind() ? WiderTypes.of(one, other) : null;
    if (common == null) {
      throw mismatch(call, "its polymorphic arguments have the types " + one + " and " + other);
    }
    return common;
  }

  private static DatabaseException mismatch(SqlCall call, String why) {
    return StatementErrors.at(
        call,
        SqlState.DATATYPE_MISMATCH,
        call.getOperator().getName() + " cannot be called: " + why);
  }
}
