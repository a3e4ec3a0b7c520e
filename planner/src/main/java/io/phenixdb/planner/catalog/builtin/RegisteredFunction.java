package io.phenixdb.planner.catalog.builtin;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One overload of a Java function that the program has registered. The value of a table function is
 * the array of its rows. Two are equal only if they have the same implementation. Immutable.
 *
 * @param name in lower case
 * @param signature its name and all of its types, as stored definitions remember it
 * @param type of a call's value
 * @param implementation what the executor runs; the planner does not look into it
 */
public record RegisteredFunction(
    String name,
    String signature,
    Kind kind,
    Parameters parameters,
    DataType type,
    boolean strict,
    Stability stability,
    Object implementation)
    implements ScalarFunction {

  /** How it is called. */
  public enum Kind {
    SCALAR,
    AGGREGATE,
    TABLE
  }

  @Override
  public Declaration declaration() {
    return new Declaration(
        List.of(name),
        List.of(name),
        List.of(new Declaration.Variant(parameters, new ResultType.Fixed(type))),
        Declaration.Nulls.POSSIBLE,
        strict,
        stability,
        List.of());
  }

  @Override
  public int hashCode() {
    return signature.hashCode();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RegisteredFunction that && implementation.equals(that.implementation);
  }

  @Override
  public String toString() {
    return signature;
  }
}
