package io.phenixdb.planner.builtin;

import io.phenixdb.storage.type.DataType;
import java.util.List;

/**
 * The arguments that a function takes. They are converted to these types; texts and parameters are
 * read as them. Immutable.
 *
 * @param required how many arguments there must be
 * @param variadic whether the last one may be there any number of times
 * @param readsArrays whether a string literal may stand for {@link #ANY_ARRAY}, with the element
 *     type of the other arguments
 */
public record Parameters(
    List<DataType> types, int required, boolean variadic, boolean readsArrays) {
  /** The type of an argument that is taken as it is. */
  public static final DataType ANY = DataType.NULL;

  /** The type of an array of whatever elements. */
  public static final DataType ANY_ARRAY = DataType.array(DataType.NULL);

  /** An array of texts. */
  public static final DataType TEXTS = DataType.array(DataType.VARCHAR);

  /** Copies the list. */
  public Parameters {
    types = List.copyOf(types);
  }

  /** Exactly these arguments. */
  public static Parameters takes(DataType... types) {
    return new Parameters(List.of(types), types.length, false, false);
  }

  /** The same with fewer arguments that must be there. */
  public Parameters requiring(int count) {
    return new Parameters(types, count, variadic, readsArrays);
  }

  /** The same with any number of the last argument, also none. */
  public Parameters repeating() {
    return new Parameters(types, types.size() - 1, true, readsArrays);
  }

  /** The same with string literals in the place of arrays. */
  public Parameters readingArrays() {
    return new Parameters(types, required, variadic, true);
  }

  /** The declaration of a function that gives values of a type. */
  public Declaration gives(DataType type) {
    return gives(new ResultType.Fixed(type));
  }

  /** The declaration of a function whose result's type follows from its arguments. */
  public Declaration gives(ResultType result) {
    return Declaration.of(this, result);
  }

  /** The type of an argument; those beyond the last have its type. */
  public DataType type(int index) {
    return types.get(Math.min(index, types.size() - 1));
  }
}
