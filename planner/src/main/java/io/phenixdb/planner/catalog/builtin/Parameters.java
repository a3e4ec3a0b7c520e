package io.phenixdb.planner.catalog.builtin;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The arguments that a function takes. They are converted to these types; string literals and
 * parameters are read as them. The constants are pseudo-types, which stand for several types.
 * Immutable.
 *
 * @param required how many arguments there must be
 * @param variadic whether the last one may be there any number of times
 */
public record Parameters(List<DataType> types, int required, boolean variadic) {
  /** An argument that is taken as it is. */
  public static final DataType ANY = DataType.NULL;

  /** An array of whatever elements. */
  public static final DataType ANY_ARRAY = DataType.array(DataType.NULL);

  /** An array of texts. */
  public static final DataType TEXTS = DataType.array(DataType.VARCHAR);

  /**
   * The type that all such arguments of a call, and the elements of its ELEMENTS, have in common.
   */
  public static final DataType ELEMENT = pseudoType(1);

  /** An array of {@link #ELEMENT}. */
  public static final DataType ELEMENTS = pseudoType(2);

  /** Any number, in its own type. */
  public static final DataType NUMBER = pseudoType(3);

  /** Any integer, in its own type. */
  public static final DataType WHOLE = pseudoType(4);

  /** A date or a timestamp, in its own type. */
  public static final DataType MOMENT = pseudoType(5);

  /** Any interval, in its own type. */
  public static final DataType ANY_INTERVAL = pseudoType(6);

  /** A vector with a dimension, which all such arguments of a call share. */
  public static final DataType ANY_VECTOR = pseudoType(7);

  private static final Map<DataType, String> NAMES =
      Map.of(
          ANY,
          "any",
          ANY_ARRAY,
          "array",
          ELEMENT,
          "element",
          ELEMENTS,
          "array",
          NUMBER,
          "number",
          WHOLE,
          "integer",
          MOMENT,
          "timestamp",
          ANY_INTERVAL,
          "interval",
          ANY_VECTOR,
          "vector");

  /** Copies the list. */
  public Parameters {
    types = List.copyOf(types);
  }

  private static DataType pseudoType(int number) {
    return new DataType(TypeKind.NULL, number, 0, null, null);
  }

  /** The type that an argument of another type is converted to for a parameter. */
  public static DataType concrete(DataType parameter) {
    if (parameter.equals(ANY_ARRAY) || parameter.equals(ELEMENTS)) {
      return TEXTS;
    }
    return parameter.kind() != TypeKind.NULL
        ? parameter
        : Map.of(
                NUMBER,
                DataType.DOUBLE,
                WHOLE,
                DataType.INTEGER,
                MOMENT,
                DataType.TIMESTAMP,
                ANY_INTERVAL,
                DataType.INTERVAL_MICROS)
            .getOrDefault(parameter, DataType.VARCHAR);
  }

  /** The name of a type or pseudo-type, for messages and the manual. */
  public static String nameOf(DataType parameter) {
    return NAMES.getOrDefault(parameter, parameter.toString().toLowerCase(Locale.ROOT));
  }

  /** Exactly these arguments. */
  public static Parameters takes(DataType... types) {
    return new Parameters(List.of(types), types.length, false);
  }

  /** The same with fewer arguments that must be there. */
  public Parameters requiring(int count) {
    return new Parameters(types, count, variadic);
  }

  /** The same with any number of the last argument, also none. */
  public Parameters repeating() {
    return new Parameters(types, types.size() - 1, true);
  }

  /** The declaration of a function that gives values of a type. */
  public Declaration gives(DataType type) {
    return gives(new ResultType.Fixed(type));
  }

  /** The declaration of a function whose result's type follows from its arguments. */
  public Declaration gives(ResultType result) {
    return Declaration.of(this, result);
  }

  /** Whether a call may have this many arguments. */
  public boolean accepts(int count) {
    return count >= required && (variadic || count <= types.size());
  }

  /** The type of an argument; those beyond the last have its type. */
  public DataType type(int index) {
    return types.get(Math.min(index, types.size() - 1));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("(");
    for (int i = 0; i < types.size(); i++) {
      text.append(i != required ? "" : i == 0 ? "[" : " [")
          .append(i == 0 ? "" : ", ")
          .append(nameOf(types.get(i)));
    }
    return text.append(variadic ? " ..." : "")
        .append(required < types.size() ? "])" : ")")
        .toString();
  }

  /** Whether a type is one of those that {@link #ANY_INTERVAL} stands for. */
  public static boolean isAnyInterval(DataType type) {
    return type.kind() == TypeKind.INTERVAL_MONTH
        || type.kind() == TypeKind.INTERVAL_MICROS
        || type.is(ExtendedKind.INTERVAL);
  }
}
